package dev.minos.testbed.maelstrom;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.MaelstromTasks;
import dev.minos.system.internal.spi.Sends;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How many requests of a history were served. A cas that finds another value was; an aborted transaction was not. */
public final class Availability {
    /** The name of the guarantee. */
    public static final String NAME = MaelstromTasks.AVAILABILITY;

    private static final int EXAMPLES = 3;

    private final History history;
    private final int[] unserved;

    /** Requests that Minos withheld because the run had already failed do not count. */
    public Availability(History all) {
        this.history =
                all.select(i -> !Sends.notSent(MaelstromTasks.NODE_FAILED).equals(all.error(i)));
        this.unserved = IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) != Outcome.OK)
                .filter(i -> !(history.f(i).equals(Operation.CAS) && Reply.MISMATCH.equals(history.error(i))))
                .toArray();
    }

    public CheckResult check(double share) {
        int served = history.size() - unserved.length;
        if (history.size() == 0 || (double) served / history.size() >= share) {
            return CheckResult.of(history.size(), List.of());
        }
        List<Anomaly.Evidence> examples = IntStream.of(unserved)
                .limit(EXAMPLES)
                .mapToObj(i -> Anomaly.Evidence.of("not served: " + error(i), history.operation(i)))
                .toList();
        String description = unserved.length + " of " + history.size() + " requests failed or were indeterminate";
        return CheckResult.of(history.size(), List.of(new Anomaly("unavailable", description, examples)));
    }

    /** A sentence with the most frequent error, which is what a program that hardly serves has to fix. */
    String text() {
        Map<String, List<String>> errors = IntStream.of(unserved)
                .mapToObj(this::error)
                .collect(Collectors.groupingBy(Availability::withoutText, TreeMap::new, Collectors.toList()));
        String share = (history.size() - unserved.length) + " of " + history.size() + " requests were served";
        return errors.values().stream()
                .max(Comparator.comparingInt(List::size))
                .map(most -> share + "; " + most.size() + " ended with '" + common(most) + "'.")
                .orElse(share + ".");
    }

    /** The text that a program gives with an error code often has the values of one request. */
    private static String withoutText(String error) {
        return error.replaceFirst("(?s)^(error \\d+[^:]*): .*", "$1");
    }

    private static String common(List<String> errors) {
        return errors.stream().distinct().count() == 1 ? errors.get(0) : withoutText(errors.get(0));
    }

    private String error(int operation) {
        String error = history.error(operation);
        return error == null ? "no response" : error.equals(Reply.MISMATCH) ? "conflict" : error;
    }
}
