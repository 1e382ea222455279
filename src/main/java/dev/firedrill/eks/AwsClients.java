package dev.firedrill.eks;

import dev.firedrill.model.Sha256;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.wait.Await;
import dev.firedrill.wait.Condition;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.eks.EksClient;

/**
 * The clients of the AWS SDK. They repeat throttled and interrupted calls, with the clock of the
 * run.
 */
public final class AwsClients implements AutoCloseable {
  private static final int ATTEMPTS = 8;

  private final EksClient eks;
  private final Ec2Client ec2;
  private final TimeSource time;
  private BiConsumer<String, Boolean> listener = (call, succeeded) -> {};

  /**
   * Creates the clients, and sends nothing.
   *
   * @param region null for the default region of the SDK
   * @param endpoint null for the endpoints of AWS
   * @param credentials null for the default credentials of the SDK
   */
  public AwsClients(
      @Nullable String region,
      @Nullable URI endpoint,
      @Nullable AwsCredentialsProvider credentials,
      TimeSource time) {
    this.time = time;
    Region chosen = region == null ? null : Region.of(region);
    eks =
        build(
            EksClient.builder()
                .region(chosen)
                .endpointOverride(endpoint)
                .credentialsProvider(credentials));
    ec2 =
        build(
            Ec2Client.builder()
                .region(chosen)
                .endpointOverride(endpoint)
                .credentialsProvider(credentials));
  }

  private <B extends AwsClientBuilder<B, C>, C> C build(B builder) {
    BackoffStrategy backoff =
        attempt -> {
          time.sleep(Duration.ofMillis(50L << attempt));
          return Duration.ZERO;
        };
    RetryStrategy retries =
        AwsRetryStrategy.standardRetryStrategy().toBuilder()
            // The SDK does not recognize an incomplete response of EC2 as a lost connection.
            .retryOnException(
                failure -> String.valueOf(failure.getMessage()).contains("Could not parse XML"))
            .maxAttempts(ATTEMPTS)
            .circuitBreakerEnabled(false)
            .backoffStrategy(backoff)
            .throttlingBackoffStrategy(backoff)
            .build();
    return builder
        .overrideConfiguration(
            it -> it.retryStrategy(retries).addExecutionInterceptor(new CallLog()))
        .build();
  }

  /** From now on, passes each call to the listener, with true if it succeeded. */
  public void onCall(BiConsumer<String, Boolean> next) {
    listener = next;
  }

  /** The client of EKS. */
  public EksClient eks() {
    return eks;
  }

  Ec2Client ec2() {
    return ec2;
  }

  /** The clock of all waits. */
  public TimeSource time() {
    return time;
  }

  <T> T await(Condition<T> condition, Duration limit) {
    return new Await(time, Duration.ofSeconds(15)).until(condition, limit);
  }

  /** The operation with its parameters, as plans and reports show it. */
  static String text(SdkRequest request) {
    return request
        .toString()
        .replaceFirst("Request\\(", "(")
        .replaceFirst(", ClientRequestToken=[\\w-]+", "");
  }

  /** A token that makes a request idempotent, also if another process repeats it. */
  static String token(Object... identity) {
    return Sha256.hex(Arrays.toString(identity).getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    eks.close();
    ec2.close();
  }

  private final class CallLog implements ExecutionInterceptor {
    @Override
    public void afterExecution(Context.AfterExecution call, ExecutionAttributes attributes) {
      listener.accept(text(call.request()), true);
    }

    @Override
    public void onExecutionFailure(Context.FailedExecution call, ExecutionAttributes attributes) {
      listener.accept(text(call.request()), false);
    }
  }
}
