package dev.minos.scenario.internal.describe.workload.access;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A set as the value of one key, for a system without range scans: a stamp, then the elements. Every change is a
 * compare-and-set with a new stamp, so no value recurs. An instance belongs to one thread.
 */
public final class OneKeySet {
    /** The value of a set that nothing has changed. */
    public static final String EMPTY = "empty";

    /** Keeps the value short enough for a URL. */
    public static final int LARGEST = 200;

    private static final String SEPARATOR = "_";
    private static final Pattern STAMP = Pattern.compile(EMPTY + "|v\\d+-\\d+");
    private static final int MOST_CONFLICTS = 50;

    private final WorkloadRun run;
    private final Retries store;
    private final int client;
    private int stamps;

    public OneKeySet(WorkloadRun run, ClientSession session, Retries store) {
        this.run = run;
        this.store = store;
        this.client = session.number();
    }

    /** Returns the elements that a read of a set's key returned. */
    public static List<String> elements(Reply read) {
        return elements(read.value());
    }

    private static List<String> elements(@Nullable String value) {
        if (value == null) {
            return List.of();
        }
        List<String> parts = List.of(value.split(SEPARATOR, -1));
        // A garbled stamp counts as an element, so that the check reports it.
        return STAMP.matcher(parts.get(0)).matches() ? parts.subList(1, parts.size()) : parts;
    }

    public Reply add(String set, String element) {
        return change(set, element, elements -> Stream.concat(elements, Stream.of(element)));
    }

    /**
     * Removes an element. It writes even if the element is missing, because only the compare-and-set proves that the
     * read was current.
     */
    public Reply remove(String set, String element) {
        return change(set, null, elements -> elements.filter(other -> !other.equals(element)));
    }

    private Reply change(String set, @Nullable String added, UnaryOperator<Stream<String>> change) {
        Reply.Actual known = null;
        for (int conflicts = 1; ; conflicts++) {
            if (known == null) {
                Reply read = store.read(new Request.Read(set, run.workload().strongestMode()), OneKeySet::elements);
                if (read.outcome() != Outcome.OK) {
                    return Reply.fail("nothing was sent: " + read.error(), read.node());
                }
                known = new Reply.Actual(read.value());
            }
            String before = Objects.requireNonNullElse(known.value(), EMPTY);
            if (added != null && elements(before).contains(added)) {
                // Trying again would hide that. The check finds the element of this failed add.
                return Reply.fail("a refused attempt took effect", null);
            }
            String after = Stream.concat(
                            Stream.of("v" + client + "-" + ++stamps), change.apply(elements(before).stream()))
                    .collect(Collectors.joining(SEPARATOR));
            Reply reply = store.once(new Request.Cas(set, before, after));
            if (!Reply.MISMATCH.equals(reply.error()) || conflicts == MOST_CONFLICTS || run.isStopping()) {
                return reply;
            }
            known = reply.refusal();
        }
    }
}
