package dev.firedrill.verdict.check;

import static dev.firedrill.verdict.check.Judged.judged;
import static dev.firedrill.verdict.timeline.UpgradeStory.WORKER_2;
import static dev.firedrill.verdict.timeline.UpgradeStory.goodHistory;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.ComponentSeen;
import dev.firedrill.model.Component;
import dev.firedrill.verdict.timeline.Interval;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceProxiesRanTest {

  private static final String CHECKER = "service proxies";

  @Test
  void node_without_kube_proxy_fails() {
    List<ComponentSeen> looks = looks(goodHistory());
    History history = awayBetween(looks.get(10).at(), looks.get(16).at());
    judged(history).fails(CHECKER, "kube-proxy on worker-2: did not run for").onlyFailing(CHECKER);
  }

  @Test
  void normal_replacement_passes() {
    List<ComponentSeen> looks = looks(goodHistory());
    judged(awayBetween(looks.get(10).at(), looks.get(10).at())).passes();
    judged(awayBetween(looks.get(10).at(), looks.get(13).at())).passes();
  }

  @Test
  void a_cluster_whose_pod_network_replaces_kube_proxy_passes() {
    judged(
            Mutants.changed(
                goodHistory(),
                ComponentSeen.class,
                seen -> seen.component().equals(Component.KUBE_PROXY),
                seen -> new ComponentSeen(seen.at(), seen.node(), seen.component(), "")))
        .passes();
  }

  private static History awayBetween(Instant from, Instant to) {
    return Mutants.changed(
        goodHistory(),
        ComponentSeen.class,
        seen -> isProxy(seen) && new Interval(from, to).contains(seen.at()),
        seen -> new ComponentSeen(seen.at(), seen.node(), seen.component(), ""));
  }

  private static List<ComponentSeen> looks(History history) {
    return history.of(ComponentSeen.class).filter(ServiceProxiesRanTest::isProxy).toList();
  }

  private static boolean isProxy(ComponentSeen seen) {
    return seen.component().equals(Component.KUBE_PROXY) && seen.node().equals(WORKER_2);
  }
}
