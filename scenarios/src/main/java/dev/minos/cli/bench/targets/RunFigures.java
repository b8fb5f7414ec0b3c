package dev.minos.cli.bench.targets;

import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the histories and fault logs of one or more runs show, warm-up included.
 *
 * @param writeMillis the latency of each acknowledged write, delete and compare-and-set
 * @param readMillis the latency of each successful consistent read
 * @param restartSeconds for each restart of a killed node, the time until it first completed a consistent read; infinite
 *     if the run ended before
 */
record RunFigures(List<Double> writeMillis, List<Double> readMillis, List<Double> restartSeconds) {
    private static final Set<String> WRITES = Set.of(Operation.WRITE, Operation.DELETE, Operation.CAS);

    /** Returns the figures of all run directories below a directory. */
    static RunFigures below(Path directory) throws IOException {
        RunFigures figures = new RunFigures(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<Path> histories;
        try (Stream<Path> files = Files.walk(directory)) {
            histories = files.filter(file -> file.endsWith("history.jsonl")).toList();
        }
        for (Path file : histories) {
            RecordedRun run = new RecordedRun(file.resolveSibling(""));
            figures.addLatencies(run.history());
            figures.addRestarts(run.history(), run.faults());
        }
        return figures;
    }

    private void addLatencies(History history) {
        for (int i = 0; i < history.size(); i++) {
            if (history.outcome(i) == Outcome.OK && WRITES.contains(history.f(i))) {
                writeMillis.add(millis(history, i));
            } else if (isServedRead(history, i)) {
                readMillis.add(millis(history, i));
            }
        }
    }

    private void addRestarts(History history, List<FaultSpan> faults) {
        for (FaultSpan fault : faults) {
            if (fault.kind() == FaultKind.KILL && fault.log().phase() == FaultLog.Phase.HEALED) {
                fault.nodes()
                        .forEach(node -> restartSeconds.add(
                                secondsUntilRead(history, node, fault.certain().toNanos())));
            }
        }
    }

    /**
     * Returns the time until a node first served a consistent read. A node serves consistent reads itself, and only
     * when it has caught up with the leader.
     */
    private static double secondsUntilRead(History history, String node, long sinceNanos) {
        return IntStream.range(0, history.size())
                .filter(i -> isServedRead(history, i) && node.equals(history.node(i)))
                .filter(i -> history.completedNanos(i) > sinceNanos)
                .mapToDouble(i -> (history.completedNanos(i) - sinceNanos) / 1e9)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
    }

    private static boolean isServedRead(History history, int i) {
        return history.outcome(i) == Outcome.OK && "consistent".equals(history.mode(i));
    }

    private static double millis(History history, int i) {
        return (history.completedNanos(i) - history.invokedNanos(i)) / 1e6;
    }

    /** Returns the median, which is the upper middle value of an even number of values, or NaN if there are none. */
    static double median(List<Double> values) {
        return values.stream().sorted().skip(values.size() / 2).findFirst().orElse(Double.NaN);
    }
}
