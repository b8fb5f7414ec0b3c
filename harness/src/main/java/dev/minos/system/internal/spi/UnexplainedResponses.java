package dev.minos.system.internal.spi;

/**
 * Responses of one status code to one kind of request that no rule of a system file explains. Such a write counts as
 * indeterminate, such a read as failed.
 *
 * @param request {@code write}, {@code delete}, {@code cas}, or a read such as {@code stale read}
 * @param status -1 in a protocol without status codes
 * @param example the start of the first such body, printable
 */
public record UnexplainedResponses(String request, int status, long count, String example) {
    /** For example {@code 12 x HTTP 503 to write: no leader}. */
    public String text() {
        return count + " x " + (status < 0 ? "error" : "HTTP " + status) + " to " + request
                + (example.isEmpty() ? "" : ": " + example);
    }
}
