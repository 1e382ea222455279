package dev.firedrill.eks.simulated;

/** An error response. The codes are those of AWS; the messages are not. */
final class ServiceError extends RuntimeException {
  private static final long serialVersionUID = 1L;

  final int status;
  final String code;

  ServiceError(int status, String code, String message) {
    super(message);
    this.status = status;
    this.code = code;
  }

  static ServiceError invalid(String form, Object... values) {
    return new ServiceError(400, "InvalidParameterException", form.formatted(values));
  }

  static ServiceError inUse(String message) {
    return new ServiceError(409, "ResourceInUseException", message);
  }

  static ServiceError notFound(String what) {
    return new ServiceError(404, "ResourceNotFoundException", what + " does not exist");
  }
}
