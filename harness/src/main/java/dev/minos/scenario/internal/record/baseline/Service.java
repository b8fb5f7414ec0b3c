package dev.minos.scenario.internal.record.baseline;

import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Sends;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a healthy cluster treats one kind of request.
 *
 * @param servers the largest set of nodes that served it at the same time
 * @param refusals the {@linkplain #kindOf kinds} of the responses with which nodes declined it
 */
public record Service(Set<String> servers, Set<String> refusals) {
    static final Service UNSEEN = new Service(Set.of(), Set.of());

    /** An error code names the kind of an error, whatever text surrounds it. An HTTP status is too coarse for that. */
    private static final Pattern CODE = Pattern.compile(
            "^error \\d+ \\([a-z-]+\\)|(?<=\\()SQLSTATE \\w{5}(?:, code \\d+)?|^(?!HTTP )[A-Z]{4,}(?= )");

    /** The HTTP status, if there is one, and the first words, because a long text is cut off at a varying word. */
    private static final Pattern START =
            Pattern.compile("(?:" + Sends.notSent("") + ")*(HTTP \\d+|)((?:[\\s\"]*[^\\s\"]+){0,12})");

    public Service {
        servers = Collections.unmodifiableSet(new TreeSet<>(servers));
        refusals = Collections.unmodifiableSet(new TreeSet<>(refusals));
    }

    /**
     * Returns whether a node has responded without serving the request. A timeout or a lost connection is no refusal.
     */
    static boolean isRefusal(Reply reply) {
        return !reply.decided() && reply.node() != null;
    }

    /** Returns what the errors of two refusals have in common if they differ only in keys, nodes and addresses. */
    static String kindOf(Reply refusal, Collection<String> nodes) {
        String error = String.valueOf(refusal.error());
        Matcher start = START.matcher(error);
        Matcher code = CODE.matcher(error);
        if (start.lookingAt() && start.group(1).isEmpty() && code.find()) {
            return code.group();
        }
        String words = UnexplainedResponses.withoutVaryingWords(start.group(2));
        for (String node : nodes) {
            if (words.contains(node)) {
                words = words.replaceAll("\\b" + Pattern.quote(node) + "\\b", "#");
            }
        }
        return start.group(1) + words;
    }

    /** Returns whether the healthy cluster gave a response of this kind. */
    boolean hasRefusal(Reply reply, Collection<String> nodes) {
        return isRefusal(reply) && refusals.contains(kindOf(reply, nodes));
    }

    /** Returns whether some of these nodes left the request to others. */
    boolean isLeftToSome(Collection<String> nodes) {
        return !servers.isEmpty() && !servers.containsAll(nodes) && !refusals.isEmpty();
    }

    String text(List<String> nodes) {
        if (servers.containsAll(nodes)) {
            return "served by every node";
        }
        String served = servers.isEmpty() ? "served by no node" : "served by " + String.join(", ", servers) + " only";
        return served + (refusals.isEmpty() ? "" : "; refused with " + String.join(" or ", refusals));
    }
}
