// Command addons has what a rehearsal of hardening needs on a machine. It is not for production.
//
//	addons network-policies KUBECONFIG NODE SERVICE_SUBNET   kube-router's engine, as k3s runs it
//	addons kms SOCKET FILE                                   a KMS v2 plugin whose key is the digest of FILE
package main

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"log"
	"os"
	"sync"
	"time"

	"github.com/cloudnativelabs/kube-router/v2/pkg/controllers/netpol"
	"github.com/cloudnativelabs/kube-router/v2/pkg/healthcheck"
	"github.com/cloudnativelabs/kube-router/v2/pkg/options"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/kms/pkg/service"
)

func main() {
	switch args := os.Args[1:]; {
	case len(args) == 4 && args[0] == "network-policies":
		enforce(args[1], args[2], args[3])
	case len(args) == 3 && args[0] == "kms":
		key := sha256.Sum256(must(os.ReadFile(args[2])))
		sealer := must(cipher.NewGCMWithRandomNonce(must(aes.NewCipher(key[:]))))
		_ = os.Remove(args[1]) // the socket of an earlier process
		log.Fatal(service.NewGRPCService(args[1], time.Minute, plugin{sealer}).ListenAndServe())
	default:
		log.Fatal("usage: addons network-policies KUBECONFIG NODE SERVICE_SUBNET | addons kms SOCKET FILE")
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func enforce(kubeconfig, node, services string) {
	client := must(kubernetes.NewForConfig(must(clientcmd.BuildConfigFromFlags("", kubeconfig))))
	config := options.NewKubeRouterConfig()
	config.EnableIPv4, config.HostnameOverride, config.ClusterIPCIDRs = true, node, []string{services}
	factory := informers.NewSharedInformerFactory(client, 0)
	pods := factory.Core().V1().Pods().Informer()
	namespaces := factory.Core().V1().Namespaces().Informer()
	policies := factory.Networking().V1().NetworkPolicies().Informer()
	never := make(chan struct{})
	factory.Start(never)
	factory.WaitForCacheSync(never)
	tables, sets, err := netpol.NewIPTablesHandlers(config)
	controller := must(netpol.NewNetworkPolicyController(client, config, pods, policies, namespaces, &sync.Mutex{}, must(tables, err), sets))
	must(pods.AddEventHandler(controller.PodEventHandler))
	must(namespaces.AddEventHandler(controller.NamespaceEventHandler))
	must(policies.AddEventHandler(controller.NetworkPolicyEventHandler))
	heartbeats := make(chan *healthcheck.ControllerHeartbeat)
	var running sync.WaitGroup
	running.Add(1)
	go controller.Run(heartbeats, never, &running)
	for range heartbeats {
	}
}

const keyID = "rehearsal"

type plugin struct{ sealer cipher.AEAD }

func (p plugin) Status(context.Context) (*service.StatusResponse, error) {
	return &service.StatusResponse{Version: "v2", Healthz: "ok", KeyID: keyID}, nil
}

func (p plugin) Encrypt(_ context.Context, _ string, data []byte) (*service.EncryptResponse, error) {
	return &service.EncryptResponse{Ciphertext: p.sealer.Seal(nil, nil, data, nil), KeyID: keyID}, nil
}

func (p plugin) Decrypt(_ context.Context, _ string, request *service.DecryptRequest) ([]byte, error) {
	return p.sealer.Open(nil, nil, request.Ciphertext, nil)
}
