package dev.firedrill.explore;

import dev.firedrill.ports.TimeSource;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.DisplayText;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.phase.StopSignal;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Spreads runs over an Indexed Job. Each pod prints one line for each run of its part. The same
 * input gives the same name, so a new process continues with the Job of a killed one.
 *
 * @param client the cluster; the Job is in its default namespace
 * @param image an image of this build of Firedrill
 * @param pods how many pods run at once
 * @param scenario the text of the scenario
 * @param command the command of Firedrill, with its options
 * @param runs the number of runs
 */
public record IndexedJob(
    KubernetesClient client,
    String image,
    int pods,
    String scenario,
    List<String> command,
    long runs) {

  /** A new JVM is slow for its first minute, so a pod gets many runs. */
  private static final long MOST_RUNS = 2000;

  private static final Duration PERIOD = Duration.ofSeconds(2);

  private static final String MANIFEST =
      """
    apiVersion: batch/v1
    kind: Job
    metadata: {name: %s}
    spec:
      completionMode: Indexed
      completions: %d
      parallelism: %d
      backoffLimit: %d
      ttlSecondsAfterFinished: 604800
      podFailurePolicy:
        rules:
          - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}
          - {action: FailJob, onExitCodes: {operator: In, values: [64, 70]}}
      template:
        metadata: {annotations: {scenario: %s}}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
          volumes:
            - name: input
              downwardAPI: {items: [{path: scenario.yaml, fieldRef: {fieldPath: "metadata.annotations['scenario']"}}]}
          containers:
            - name: firedrill
              image: %s
              args: [%s, /input/scenario.yaml, "--part=$(JOB_COMPLETION_INDEX)/%2$d"]
              volumeMounts: [{name: input, mountPath: /input}]
              resources: {requests: {cpu: 900m, memory: 1Gi}}
              securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    """;

  /**
   * Waits for the Job, then deletes it. After a stop request, the Job continues without this
   * process.
   *
   * @param parser reads a line of a log
   * @return one result for each run, except those whose pod was deleted before its log was read
   * @throws CommandRefused if the Job fails
   */
  public <T> List<T> run(
      Function<String, Optional<T>> parser,
      TimeSource clock,
      StopSignal stop,
      Consumer<String> progress) {
    Resource<Job> job = client.resource(manifest());
    Job state = Objects.requireNonNullElseGet(job.get(), job::create);
    String name =
        "Job %s/%s".formatted(state.getMetadata().getNamespace(), state.getMetadata().getName());
    Set<T> results = new LinkedHashSet<>();
    Set<String> read = new HashSet<>();
    String said = "";
    while (!stop.requested()) {
      List<Pod> all =
          client
              .pods()
              .withLabels(state.getSpec().getSelector().getMatchLabels())
              .list()
              .getItems();
      all.stream()
          .filter(pod -> is(pod, "Succeeded") && read.add(pod.getMetadata().getUid()))
          .flatMap(pod -> log(pod).lines())
          .flatMap(line -> parser.apply(line).stream())
          .forEach(results::add);
      String line =
          "%s: %d of %d runs; pods: %s"
              .formatted(
                  name,
                  results.size(),
                  runs,
                  all.stream()
                      .collect(
                          Collectors.groupingBy(
                              IndexedJob::status, TreeMap::new, Collectors.counting())));
      if (!line.equals(said)) {
        progress.accept(line);
      }
      said = line;
      if (has(state, "Complete")) {
        job.delete();
        return List.copyOf(results);
      }
      state = job.get();
      if (state == null || has(state, "Failed")) {
        throw new CommandRefused(
            List.of(
                name
                    + " failed or was deleted. Next: read the logs of its pods, delete it, and run this command again"
                    + all.stream()
                        .filter(pod -> is(pod, "Failed"))
                        .findFirst()
                        .map(pod -> ". One log starts with: " + DisplayText.cut(log(pod), 500))
                        .orElse("")),
            ExitCode.HARNESS_ERROR);
      }
      clock.sleep(PERIOD);
    }
    progress.accept(
        name + " continues. The same command waits for it again; kubectl delete ends it");
    return List.copyOf(results);
  }

  Job manifest() {
    long parts = Math.min(runs, Math.max(pods, (runs + MOST_RUNS - 1) / MOST_RUNS));
    String name =
        "firedrill-"
            + RunDescription.sha256(List.of(image, scenario, command).toString()).substring(0, 12);
    KubernetesSerialization json = client.getKubernetesSerialization();
    return json.unmarshal(
        MANIFEST.formatted(
            name,
            parts,
            pods,
            parts + 6,
            json.asJson(scenario),
            json.asJson(image),
            command.stream().map(json::asJson).collect(Collectors.joining(", "))),
        Job.class);
  }

  /** The log of a pod is lost with its node. */
  private String log(Pod pod) {
    try {
      return client.pods().resource(pod).getLog();
    } catch (KubernetesClientException lost) {
      if (lost.getCode() == 403) {
        throw lost;
      }
      return "";
    }
  }

  private static boolean is(Pod pod, String phase) {
    return phase.equals(pod.getStatus().getPhase());
  }

  private static String status(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .map(each -> each.getState().getWaiting())
        .filter(Objects::nonNull)
        .map(waiting -> String.valueOf(waiting.getReason()))
        .findFirst()
        .orElse(pod.getStatus().getPhase());
  }

  private static boolean has(Job job, String condition) {
    return job.getStatus().getConditions().stream()
        .anyMatch(each -> each.getType().equals(condition) && each.getStatus().equals("True"));
  }
}
