package dev.minos.scenario.internal.client;

import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What each node has itself, page by page; once nobody writes any more all must come to hold the same. One thread. */
public record NodeStates(ClientContext shift) {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int PAGE = 500;

    /** Where two nodes differ, in a sentence; null when none do. */
    public @Nullable String difference() {
        return Stream.concat(Stream.ofNullable(shift.workload().nodeLocalMode()), shift.replicaModes().stream())
                .distinct()
                .map(this::difference)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable String difference(String mode) {
        Map<String, String> first = null;
        String firstNode = "";
        for (String node : shift.system().members()) {
            Map<String, String> own = own(node, mode);
            if (own == null) {
                return "the state of " + node + " cannot be read";
            }
            String difference = first == null ? null : difference(first, own);
            if (difference != null) {
                return shift.replicasDiffer(
                        difference + " on " + node + " (the first value is from " + firstNode + ")");
            }
            if (first == null) {
                first = own;
                firstNode = node;
            }
        }
        return null;
    }

    private static @Nullable String difference(Map<String, String> first, Map<String, String> other) {
        TreeSet<String> keys = new TreeSet<>(first.keySet());
        keys.addAll(other.keySet());
        for (String key : keys) {
            if (!Objects.equals(first.get(key), other.get(key))) {
                return key + " is " + text(first.get(key)) + ", and " + text(other.get(key));
            }
        }
        return null;
    }

    static String text(@Nullable String value) {
        return value == null ? "absent" : "\"" + value + "\"";
    }

    private @Nullable Map<String, String> own(String node, String mode) {
        Map<String, String> all = new TreeMap<>();
        try (SystemClient client = shift.system().client(node, PATIENCE)) {
            String after = null;
            while (true) {
                Reply reply = client.execute(new Request.Page("", after, PAGE, mode));
                Reply.Page page = reply.page();
                if (reply.outcome() != Outcome.OK || page == null) {
                    return null;
                }
                page.items().forEach(item -> all.put(item.key(), item.value()));
                if (!page.more() || page.items().isEmpty()) {
                    return all;
                }
                after = page.items().get(page.items().size() - 1).key();
            }
        }
    }
}
