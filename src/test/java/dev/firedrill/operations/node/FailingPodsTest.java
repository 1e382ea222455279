package dev.firedrill.operations.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailingPodsTest {

  @Test
  void only_a_pod_that_fails_after_the_preflight_is_added(@TempDir Path folder) {
    DrainGround ground = DrainGround.in(folder);
    assertThat(FailingPods.added(ground.context())).isEmpty();
    ground.create(
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: edge, namespace: default}
        spec: {containers: [{name: edge, image: "corp.local/edge:1"}]}
        """);
    assertThat(FailingPods.added(ground.context())).containsExactly("default/edge");
    FailingPods.record(ground.context(), ground.client().pods().inAnyNamespace().list().getItems());
    assertThat(FailingPods.added(ground.context())).isEmpty();
  }
}
