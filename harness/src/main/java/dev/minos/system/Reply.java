package dev.minos.system;

import dev.minos.history.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client knows after a request.
 *
 * @param value what a read returned; null for an absent key, and for everything that is no read
 * @param version the key's version, or the log index of the response, if the system reported one; otherwise -1
 * @param error why it is not ok; {@code mismatch} for a conditional write that failed because of the current value
 * @param refusal the actual value that such a mismatch reported; null where it reported none
 * @param node the node that responded; null if none did
 * @param page what a page showed; null for everything else
 * @param data the structured result of a request that is not one of the standard ones, such as the values of several
 *     keys; otherwise null
 */
public record Reply(
        Outcome outcome,
        @Nullable String value,
        long version,
        @Nullable String error,
        @Nullable Actual refusal,
        @Nullable String node,
        @Nullable Page page,
        @Nullable Object data) {
    /** The error of a conditional write that observed another value or version. */
    public static final String MISMATCH = "mismatch";

    private static final String UNSUPPORTED = "unsupported request: ";

    /**
     * Keys in the order in which they came.
     *
     * @param more whether others follow the last one
     */
    public record Page(List<Item> items, boolean more) {
        public Page {
            items = List.copyOf(items);
        }
    }

    /** One key of a page. */
    public record Item(String key, String value, long version) {}

    /** The value that the key really had; null where it was absent. */
    public record Actual(@Nullable String value) {}

    public static Reply ok(@Nullable String value, long version, @Nullable String node) {
        return new Reply(Outcome.OK, value, version, null, null, node, null, null);
    }

    /** @param index the log index that the page reflects; -1 without one */
    public static Reply page(Page page, long index, @Nullable String node) {
        return new Reply(Outcome.OK, null, index, null, null, node, page, null);
    }

    /** A success with a structured result. A history can hold it if it is a JSON value, such as a list or a map. */
    public static Reply data(Object data, @Nullable String node) {
        return new Reply(Outcome.OK, null, -1, null, null, node, null, data);
    }

    /**
     * The definite failure with which a client responds to a request that it does not know, without sending anything.
     */
    public static Reply unsupported(Request request) {
        return fail(UNSUPPORTED + request.f(), null);
    }

    /** Definitely failed: it had no effect. */
    public static Reply fail(String error, @Nullable String node) {
        return new Reply(Outcome.FAIL, null, -1, error, null, node, null, null);
    }

    /** Indeterminate: it may have taken effect, or may still. */
    public static Reply info(String error, @Nullable String node) {
        return new Reply(Outcome.INFO, null, -1, error, null, node, null, null);
    }

    public static Reply mismatch(@Nullable Actual actual, long version, @Nullable String node) {
        return new Reply(Outcome.FAIL, null, version, MISMATCH, actual, node, null, null);
    }

    /** What was returned: {@link #data} if there is any, otherwise {@link #value}. */
    public @Nullable Object result() {
        return data != null ? data : value;
    }

    /** Whether this reply was made by {@link #unsupported}. */
    public boolean isUnsupported() {
        return outcome == Outcome.FAIL && error != null && error.startsWith(UNSUPPORTED);
    }

    /** Whether the store decided the request: it took effect, or its condition did not hold. */
    public boolean decided() {
        return outcome == Outcome.OK || MISMATCH.equals(error);
    }
}
