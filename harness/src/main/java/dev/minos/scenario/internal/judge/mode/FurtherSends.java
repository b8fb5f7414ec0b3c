package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Counterexample.Role;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.state.Copy;
import dev.minos.system.internal.spi.Sends;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adds to a violation the operations that Minos sent more than once, since they may explain it. It works for any
 * checker.
 */
public final class FurtherSends {
    public static final String DETAIL = "sent more than once";
    private static final int MOST = 3;

    private FurtherSends() {}

    static CheckResult noted(CheckResult check, History history) {
        if (check.anomalies().isEmpty() || !Copy.in(history).isEmpty()) {
            // A workload that records its copies sends them on purpose.
            return check;
        }
        Set<Integer> indexes = Set.copyOf(check.anomalies().get(0).operations());
        List<Integer> cited = IntStream.range(0, history.size())
                .filter(i -> indexes.contains(history.index(i)))
                .boxed()
                .toList();
        Set<Integer> keys = cited.stream().map(history::key).collect(Collectors.toSet());
        int end = cited.stream().mapToInt(history::ended).max().orElse(0);
        IntPredicate matters = mayExplain(check, history, cited);
        // A counterexample need not contain the change that took effect twice, for example with a counter.
        List<Integer> others = IntStream.range(0, history.size())
                .filter(i -> history.resent(i) != null && !indexes.contains(history.index(i)))
                .filter(i -> keys.contains(history.key(i)) && history.invoked(i) < end)
                .filter(matters)
                .boxed()
                .toList();
        List<Integer> resent = cited.stream()
                .filter(i -> history.resent(i) != null && matters.test(i))
                .toList();
        List<String> lines = Stream.concat(
                        resent.stream()
                                .limit(MOST)
                                .map(i -> name(history, i) + " after " + causes(history, List.of(i))),
                        Stream.of(others)
                                .filter(rows -> !rows.isEmpty())
                                .map(rows -> Plural.count(rows.size(), "earlier change") + " of the same data after "
                                        + causes(history, rows)))
                .toList();
        CheckResult noted = lines.isEmpty() ? check : check.withDetail(DETAIL, lines);
        return resent.stream()
                .filter(i -> history.outcome(i) == Outcome.FAIL)
                // Other anomalies cite a CAS mismatch only for the value that it observed.
                .filter(i ->
                        !history.refused(i) || check.anomalies().get(0).name().equals("unwritten-value"))
                .findFirst()
                .map(i -> noted.withWarning("Minos sent the failed " + name(history, i) + " more than once, after "
                        + causes(history, List.of(i)) + ", so an earlier send may have taken effect"))
                .orElse(noted);
    }

    /**
     * Returns a test of whether a second effect of an operation could explain the first anomaly. A read has no effect,
     * and a stale read of a register can only be explained by a second write of the value that it returned.
     */
    private static IntPredicate mayExplain(CheckResult check, History history, List<Integer> cited) {
        Optional<Integer> staleValue = cited.stream()
                .filter(i -> history.f(i).equals(Operation.READ)
                        && check.verdict() instanceof Verdict.Violated found
                        && found.counterexamples().get(0).roleOf(history.index(i)) == Role.STALE_OBSERVATION)
                .map(history::result)
                .findFirst();
        return i -> switch (history.f(i)) {
            case Operation.READ -> false;
            case Operation.WRITE, Operation.CAS -> staleValue.isEmpty() || staleValue.get() == history.argument(i);
            case Operation.DELETE -> staleValue.isEmpty() || staleValue.get() == Values.NULL;
            default -> true;
        };
    }

    private static String name(History history, int row) {
        return history.f(row) + " #" + history.index(row);
    }

    /**
     * Returns why the operations were sent again. Redirects come first, or the errors of a workload's ordinary
     * conflicts would crowd them out.
     */
    private static String causes(History history, List<Integer> rows) {
        return AnomalyText.first(
                rows.stream()
                        .flatMap(i ->
                                Arrays.stream(String.valueOf(history.resent(i)).split(Sends.SEPARATOR, -1)))
                        .distinct()
                        .sorted(Comparator.reverseOrder()),
                MOST);
    }
}
