package dev.minos.scenario.internal.describe.state;

import dev.minos.history.History;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Sends;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One send of a repeated write. The history keeps it in the field {@code resent} of the operation during which it was made,
 * which is a later one if the copy is late.
 *
 * @param during the index of that operation
 * @param value the value of the write, which no other write has
 * @param response {@link #OK}, {@code mismatch}, {@link #REFUSED} or {@link #UNKNOWN}
 * @param version the version in the response; -1 without one
 */
public record Copy(
        int during, String value, String node, long sentNanos, long endedNanos, String response, long version) {
    public static final String OK = "ok";
    public static final String UNKNOWN = "unknown";

    /** Every node kept refusing the copies of a decided write, and the store accepted new writes in between. */
    public static final String REFUSED = "refused";

    private static final Pattern TEXT =
            Pattern.compile("(\\S+) sent at (\\S+) ms, (\\w+)(?: with version (\\d+))? at (\\S+) ms from (.+)");

    /** A send as its client saw it, with the {@link System#nanoTime} of its request and of its response. */
    public record Send(String node, long sentNanos, long endedNanos, Reply reply) {}

    /** Adds a write's sends to the operation that this thread has been recording since this {@link System#nanoTime}. */
    public static void record(String value, List<Send> sends, long sinceNanos) {
        for (Send send : sends) {
            Reply reply = send.reply();
            if (send.sentNanos() >= sinceNanos) {
                String response = switch (reply.outcome()) {
                    case OK -> OK;
                    case FAIL -> reply.decided() ? Reply.MISMATCH : REFUSED;
                    default -> UNKNOWN;
                };
                Sends.again(
                        String.format(
                                Locale.ROOT,
                                "%s sent at %.2f ms, %s%s at %.2f ms",
                                value,
                                (send.sentNanos() - sinceNanos) / 1e6,
                                response,
                                reply.version() < 0 ? "" : " with version " + reply.version(),
                                (send.endedNanos() - sinceNanos) / 1e6),
                        send.node());
            }
        }
    }

    /** Returns the copies of each write by its value, in the order of their sends, with the times of the history. */
    public static Map<String, List<Copy>> in(History history) {
        return IntStream.range(0, history.size())
                .filter(i -> history.resent(i) != null)
                .boxed()
                .flatMap(i -> Stream.of(String.valueOf(history.resent(i)).split(Sends.SEPARATOR, -1))
                        .map(TEXT::matcher)
                        .filter(Matcher::matches)
                        .map(text -> parsed(text, history.index(i), history.invokedNanos(i))))
                .sorted(Comparator.comparingLong(Copy::sentNanos))
                .collect(Collectors.groupingBy(Copy::value));
    }

    private static Copy parsed(Matcher text, int during, long invokedNanos) {
        return new Copy(
                during,
                text.group(1),
                text.group(6),
                invokedNanos + Math.round(Double.parseDouble(text.group(2)) * 1e6),
                invokedNanos + Math.round(Double.parseDouble(text.group(5)) * 1e6),
                text.group(3),
                text.group(4) == null ? -1 : Long.parseLong(text.group(4)));
    }

    public boolean isDecided() {
        return !response.equals(UNKNOWN);
    }

    /** Returns whether the copy can have taken effect after this moment. */
    public boolean mayFollow(long nanos) {
        return !isDecided() || endedNanos > nanos;
    }

    /** Returns whether the store has decided two copies of one write differently. */
    public boolean contradicts(Copy other) {
        boolean hasVersions = response.equals(OK) && version >= 0 && other.version >= 0;
        return isDecided()
                && other.isDecided()
                && (!response.equals(other.response) || (hasVersions && version != other.version));
    }
}
