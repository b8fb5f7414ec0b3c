package dev.minos.system.internal.spi;

import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What Minos' own clients did with an operation, other than to send it once: they sent it again, or they withheld it.
 * Neither may count against the store unseen.
 *
 * <p>An instance collects the further sends of the operation that its thread is recording. It is found through the
 * thread, because a {@link Reply} is released, and the wrappers and workloads in between make new ones.
 */
public final class Sends implements AutoCloseable {
    /** Stands between the causes in the field {@code resent} of a history. */
    public static final String SEPARATOR = "; ";

    /** With this, every driver begins the error of a request that never left its client. */
    public static final String NOT_SENT = "not sent";

    /** Marks the error of a withheld request, as {@link Reply#MISMATCH} marks a mismatch. Histories store it. */
    private static final String WITHHELD = NOT_SENT + " by Minos: ";

    /** Marks the error of a request or a status that one of the testbed's own programs is holding up. */
    private static final String OWN_WAIT = " (the testbed's own wait)";

    private static final int LONGEST_CAUSE = 80;
    private static final ThreadLocal<Sends> CURRENT = new ThreadLocal<>();

    private final @Nullable Sends outer = CURRENT.get();
    private final List<String> causes = new ArrayList<>();

    /** The reply to the operation's latest change, if a further change would repeat that one. */
    private @Nullable Reply unsuccessful;

    private Sends() {}

    /** Begins an operation on this thread. Another may be open, and continues when this one is closed. */
    public static Sends open() {
        Sends sends = new Sends();
        CURRENT.set(sends);
        return sends;
    }

    /** A client sends its request again, because a node has redirected it with this status or error. */
    public static void redirected(String response, String node) {
        again("the redirect " + response, node);
    }

    /** A client sends its request again after this response. Does nothing outside a recorded operation. */
    public static void again(String response, @Nullable String node) {
        Sends sends = CURRENT.get();
        if (sends != null) {
            String cause = response.substring(0, Math.min(response.length(), LONGEST_CAUSE));
            sends.causes.add(cause.replace(SEPARATOR, ", ") + (node == null ? "" : " from " + node));
        }
    }

    /** A workload's change has ended. It was a further send if the operation's change before it did not succeed. */
    public static void changed(Reply reply) {
        Sends sends = CURRENT.get();
        if (sends != null && !hasError(reply.outcome(), reply.error(), NOT_SENT)) {
            Reply earlier = sends.unsuccessful;
            if (earlier != null) {
                again("'" + earlier.error() + "'", earlier.node());
            }
            sends.unsuccessful = reply.outcome() == Outcome.OK ? null : reply;
        }
    }

    /** What caused each further send; null if there was none. */
    public @Nullable String causes() {
        return causes.isEmpty() ? null : String.join(SEPARATOR, causes);
    }

    /** The error of a request that never left its client. */
    public static String notSent(String why) {
        return NOT_SENT + ": " + why;
    }

    /** The error of a request that a client did not even try to send, for a reason of its own. */
    public static String withheld(String why) {
        return WITHHELD + why;
    }

    /** A workload may have put its own words before the error. */
    public static boolean isWithheld(Outcome outcome, @Nullable String error) {
        return hasError(outcome, error, WITHHELD);
    }

    /** The error that a program of the testbed causes, such as a client that is slow to start. It says nothing of the store. */
    public static String ownWait(String error) {
        return error + OWN_WAIT;
    }

    /** Whether the sentence quotes such an error. */
    public static boolean quotesOwnWait(String sentence) {
        return sentence.contains(OWN_WAIT);
    }

    private static boolean hasError(Outcome outcome, @Nullable String error, String mark) {
        return outcome == Outcome.FAIL && error != null && error.contains(mark);
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
