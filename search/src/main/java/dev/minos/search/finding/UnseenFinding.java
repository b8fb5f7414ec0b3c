package dev.minos.search.finding;

/**
 * An earlier or known finding that the latest invocations did not see.
 *
 * @param retried whether its scenario ran and passed
 */
public record UnseenFinding(String id, String description, boolean retried) {
    public String text() {
        return (retried ? "Not seen again, and its scenario passed: " : "Not retried: ") + description + " (" + id
                + ").";
    }
}
