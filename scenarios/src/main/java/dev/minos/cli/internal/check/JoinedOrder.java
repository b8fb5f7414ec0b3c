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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The history to check if its events were sorted by time, and what a verdict about it must admit. {@link EqualTimes}
 * explains why one history cannot always hold the order of every client.
 *
 * @param isExact whether a pass also holds with the order of every client
 */
record JoinedOrder(History history, boolean isExact, Sources sources) {
    private static final String COARSE = "several clients completed an operation and invoked the next at the same time,"
            + " and no order was found that keeps the order of them all; a violation may be hidden, so record finer times";

    /** If clients compete, short trials look for a pass with the order of all, and then for a violation by that of one. */
    static JoinedOrder of(HistoryJudge judge, HistoryFile.Report report, Format format) {
        Sources sources = report.sources();
        if (!report.isSorted()) {
            return new JoinedOrder(report.history(), true, sources);
        }
        Trials trials = new Trials(judge, report, format);
        boolean perKey = trials.isPerKey();
        EqualTimes.Order first = report.order(perKey, EqualTimes.ANY_CLIENT);
        if (first.dropped().isEmpty()) {
            return new JoinedOrder(first.history(), true, sources);
        }
        History strict = report.order(perKey, EqualTimes.EVERY_CLIENT).history();
        if (trials.of(strict).stream().noneMatch(mode -> mode.violated() || mode.unknown())) {
            return new JoinedOrder(strict, true, sources);
        }
        History history = first.history();
        var clients = first.dropped().iterator();
        while (trials.of(history).stream().noneMatch(JudgedMode::violated)) {
            if (!clients.hasNext() || trials.left().isZero()) {
                return new JoinedOrder(first.history(), false, sources);
            }
            history = report.order(perKey, clients.next()).history();
        }
        return new JoinedOrder(history, false, sources);
    }

    private record Trials(HistoryJudge judge, HistoryFile.Report report, Format format, long startNanos) {
        Trials(HistoryJudge judge, HistoryFile.Report report, Format format) {
            this(judge, report, format, System.nanoTime());
        }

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
            Duration left = judge.options().timeout().minusNanos(System.nanoTime() - startNanos);
            return left.isNegative() ? Duration.ZERO : left;
        }

        List<JudgedMode> of(History history) {
            Duration limit = Collections.max(List.of(left(), Duration.ofMillis(1)));
            CheckOptions brief = judge.options().withTimeout(limit).withGracePeriod(Duration.ZERO);
            HistoryJudge silent = judge.silent(brief, HistoryJudge.Depth.TRIAL);
            return new ModelJudge(silent, report.source().file(), format, null)
                    .of(history)
                    .modes();
        }
    }

    /** Adds what the files leave in doubt: a pass by equal times, and a violation by torn lines. */
    JudgedMode qualify(JudgedMode mode) {
        if (!mode.violated()) {
            return isExact || mode.unknown() ? mode : mode.withWarning(COARSE);
        }
        JudgedMode qualified = mode;
        for (Sources.Tear tear : sources.tears()) {
            Set<Integer> later = notBefore(tear);
            if (mode.check().anomalies().stream()
                    .map(anomaly -> anomaly.operations())
                    .anyMatch(cited -> !cited.isEmpty() && Collections.disjoint(cited, later))) {
                continue;
            }
            String place = sources.place(tear.line()).toString();
            if (tear.hidesUpdate()) {
                return mode.unknown("the torn line " + place + " may be an update that explains this; delete the line"
                        + " to check without it: " + mode.reason());
            }
            qualified = qualified.withWarning("if the client buffered its output, it may have sent updates after the"
                    + " torn line " + place + " that explain this");
        }
        return qualified;
    }

    /** The indexes of the completed operations that need not precede the one on the torn line. */
    private Set<Integer> notBefore(Sources.Tear tear) {
        long file = sources.start(tear.line());
        Map<Integer, Integer> lastInvoked = new HashMap<>();
        IntStream.range(0, history.size())
                .filter(op -> sources.start(history.invokedLine(op)) == file)
                .forEach(op -> lastInvoked.put(history.process(op), history.invoked(op)));
        int earliest = lastInvoked.isEmpty() ? 0 : Collections.min(lastInvoked.values());
        Set<Integer> later = new HashSet<>();
        for (int op = 0; op < history.size(); op++) {
            boolean isOwn = lastInvoked.size() == 1 && sources.start(history.invokedLine(op)) == file;
            if (!isOwn && history.completed(op) > earliest && history.completed(op) != History.NEVER) {
                later.add(history.index(op));
            }
        }
        return later;
    }
}
