package dev.minos.cli.internal.check;

import dev.minos.checker.CheckOptions;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.internal.column.EqualTimes;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.format.HistoryFile;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history to check if its events were sorted by time, and what a verdict about it must admit. {@link EqualTimes}
 * explains why one history cannot always hold the order of every client.
 *
 * @param doubt why a pass may not hold with the order of every client; null if it does
 */
record JoinedOrder(History history, @Nullable String doubt, Sources sources) {
    private static final String COARSE = "several clients completed an operation and invoked the next at the same time,"
            + " and no order was found that keeps the order of them all; a violation may be hidden, so record finer times";
    private static final String UNTRIED =
            "the order of a client among equal times was left undecided; raise --timeout, or record finer times";

    /** If clients compete, short trials look for a pass with the order of all, and then for a violation by that of one. */
    static JoinedOrder of(HistoryJudge judge, HistoryFile.Report report, Format format) {
        Sources sources = report.sources();
        if (!report.isSorted()) {
            return new JoinedOrder(report.history(), null, sources);
        }
        Trials trials = new Trials(judge, report, format, System.nanoTime());
        boolean perKey = trials.isPerKey();
        EqualTimes.Order first = report.order(perKey, EqualTimes.ANY_CLIENT);
        if (first.dropped().isEmpty()) {
            return new JoinedOrder(first.history(), null, sources);
        }
        History strict = report.order(perKey, EqualTimes.EVERY_CLIENT).history();
        if (trials.passes(strict)) {
            return new JoinedOrder(strict, null, sources);
        }
        for (long client : Stream.concat(Stream.of(EqualTimes.ANY_CLIENT), first.dropped().stream())
                .toList()) {
            History history = report.order(perKey, client).history();
            if (!trials.passes(history) || trials.left().isNegative()) {
                return new JoinedOrder(history, UNTRIED, sources);
            }
        }
        return new JoinedOrder(first.history(), COARSE, sources);
    }

    private record Trials(HistoryJudge judge, HistoryFile.Report report, Format format, long startNanos) {
        boolean isPerKey() {
            var keys = judge.reading().forFile(report.source().file()).keys();
            return judge.transactions().model(judge.models(), report.history()) == null
                    && judge.models()
                            .forHistory(report.history(), format, keys)
                            .model()
                            .perKey();
        }

        /** All trials share the time of one verdict. */
        Duration left() {
            return judge.options().timeout().minusNanos(System.nanoTime() - startNanos);
        }

        boolean passes(History history) {
            Duration limit = Collections.max(List.of(left(), Duration.ofMillis(1)));
            CheckOptions brief = judge.options().withTimeout(limit).withGracePeriod(Duration.ZERO);
            HistoryJudge silent = judge.silent(brief, HistoryJudge.Depth.TRIAL);
            ModelJudge trial = new ModelJudge(silent, report.source().file(), format, null);
            return trial.of(history).modes().stream().noneMatch(mode -> mode.violated() || mode.unknown());
        }
    }

    /** Adds what the files leave in doubt: a pass by equal times, and a violation by torn lines. */
    JudgedMode qualify(JudgedMode mode) {
        List<Sources.Tear> hiding =
                sources.tears().stream().filter(Sources.Tear::hidesUpdate).toList();
        if (mode.violated() && !hiding.isEmpty() && mayExplain(hiding, mode)) {
            return mode.unknown(hiding.stream().map(Sources.Tear::warning).collect(Collectors.joining("; "))
                    + ". The complete line may explain this; complete or delete it: " + mode.reason());
        }
        JudgedMode qualified = mode;
        if (doubt != null && !mode.violated() && !mode.unknown()) {
            qualified = doubt.equals(UNTRIED) ? mode.unknown(doubt) : mode.withWarning(doubt);
        }
        for (Sources.Tear tear : sources.tears()) {
            qualified = qualified.withWarning(tear.warning());
        }
        return qualified;
    }

    private boolean mayExplain(List<Sources.Tear> tears, JudgedMode mode) {
        Set<Integer> later = tears.stream().flatMap(this::notBefore).collect(Collectors.toSet());
        return mode.check().anomalies().stream()
                .allMatch(one -> one.operations().isEmpty() || !Collections.disjoint(one.operations(), later));
    }

    /** The indexes of the operation on the torn line and of the completed ones that need not precede it. */
    private Stream<Integer> notBefore(Sources.Tear tear) {
        IntPredicate isTorn = op -> history.invokedLine(op) == tear.line();
        IntPredicate isOfFile = op -> sources.start(history.invokedLine(op)) == sources.start(tear.line());
        Map<Integer, Integer> lastInvoked = new HashMap<>();
        IntStream.range(0, history.size())
                .filter(isOfFile.and(isTorn.negate()))
                .forEach(op -> lastInvoked.put(history.process(op), history.invoked(op)));
        int earliest = lastInvoked.isEmpty() ? 0 : Collections.min(lastInvoked.values());
        IntPredicate endsLater = op -> history.completed(op) > earliest && history.completed(op) != History.NEVER;
        IntPredicate mayFollow = lastInvoked.size() == 1 ? endsLater.and(isOfFile.negate()) : endsLater;
        return IntStream.range(0, history.size()).filter(isTorn.or(mayFollow)).mapToObj(history::index);
    }
}
