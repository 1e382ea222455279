package dev.firedrill.review;

/**
 * A problem that the rehearsal found.
 *
 * @param severity how much it matters
 * @param object the object that has to change, for example {@code PodDisruptionBudget shop/web}
 * @param problem what happens, and why
 * @param seen the step of the rehearsal that showed it
 * @param cure what to change
 */
public record Finding(Severity severity, String object, String problem, String seen, String cure) {

  /** How much a finding matters. */
  public enum Severity {
    /** The upgrade cannot be completed, or a workload is not available during it. */
    BLOCKER,
    /** The upgrade can be completed; something does not work as well as before, or later. */
    WARNING,
    /** What the copy could not show, or what is good to know. */
    NOTE
  }

  /** The key that makes two findings the same problem: seen on two nodes, it is reported once. */
  public String key() {
    return object + " " + cure;
  }
}
