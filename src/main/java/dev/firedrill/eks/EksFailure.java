package dev.firedrill.eks;

import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.ports.ApiProblem;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Translates the errors of AWS and of Kubernetes for the operator. */
public final class EksFailure {
  static final String AGAIN = "run the same command again; it continues where it stopped";

  private EksFailure() {}

  /**
   * Returns the result of the action.
   *
   * @throws OperationFailed after a refusal, a missing answer or a timeout
   */
  public static <T> T explained(String doing, Supplier<T> action) {
    try {
      return action.get();
    } catch (AwsServiceException refused) {
      String next =
          switch (refused.statusCode()) {
            case 401, 403 -> "check your credentials and their IAM permissions";
            case 404 -> "check the name and the region";
            default -> "remove the cause";
          };
      throw new OperationFailed(
          doing,
          "AWS to accept the request",
          refused.awsErrorDetails().errorCode() + ": " + refused.awsErrorDetails().errorMessage(),
          next + ", then " + AGAIN);
    } catch (SdkException failed) {
      // The SDK lists all providers that it has tried, in a thousand characters.
      String why =
          String.valueOf(failed.getMessage()).replaceFirst("(?s) from any of the providers.*", "");
      throw new OperationFailed(
          doing,
          "an answer from AWS",
          why,
          "check the credentials, the region and the endpoint, then " + AGAIN);
    } catch (KubernetesClientException failed) {
      throw new OperationFailed(
          doing,
          "an answer from the API server",
          ApiProblem.of(failed).toString(),
          "check the kubeconfig, then " + AGAIN);
    } catch (WaitTimeout late) {
      throw new OperationFailed(
          doing, "an end before the deadline", "that it " + late.getMessage(), AGAIN);
    }
  }
}
