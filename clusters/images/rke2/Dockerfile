# A machine for RKE2, as after its installation from a tarball. Not tested with a real release: see docs/rke2.md.
ARG MACHINE
FROM $MACHINE
ADD rke2.linux-amd64.tar.gz /usr/local/
COPY rke2-images.linux-amd64.tar.zst /usr/lib/firedrill/rke2/images.tar.zst
COPY etcd take-release link-images prepare /usr/lib/firedrill/
COPY machine.yaml /etc/rancher/rke2/config.yaml.d/machine.yaml
COPY config.toml.tmpl /var/lib/rancher/rke2/agent/etc/containerd/config.toml.tmpl
RUN sh -e /usr/lib/firedrill/prepare && rm /usr/lib/firedrill/prepare
