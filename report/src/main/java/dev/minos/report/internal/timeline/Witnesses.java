package dev.minos.report.internal.timeline;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Linearizability;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.report.internal.data.Run;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The checker's results for the keys of one mode, with their linearizations.
 *
 * @param history the selection of operations that was checked
 */
public record Witnesses(String mode, History history, List<KeyResult> keys) {
    private static final CheckOptions RECHECK =
            CheckOptions.defaults().ignoringDoubts().withTimeout(Duration.ofSeconds(5));

    public Witnesses {
        keys = List.copyOf(keys);
    }

    /**
     * Checks the linearizable modes again, because a run stores no linearization. It does so only for registers, whose
     * history is checked as recorded.
     */
    public static List<Witnesses> of(Run run) throws IOException {
        List<Witnesses> all = new ArrayList<>();
        for (ModeResult mode : isOfRegisters(run) ? run.verdicts() : List.<ModeResult>of()) {
            if (mode.verdict() == ModeResult.Word.LINEARIZABLE) {
                History checked = run.history().withReadsOf(mode.mode());
                all.add(new Witnesses(
                        mode.mode(),
                        checked,
                        Linearizability.check(checked, RECHECK).keys()));
            }
        }
        return all;
    }

    private static boolean isOfRegisters(Run run) {
        RecordedRun recorded = run.recorded();
        try {
            return recorded != null
                    && run.history().size() > 0
                    && recorded.workload().kind().isOfRegisters();
        } catch (HistoryFormatException workloadIsMissing) {
            return false;
        }
    }

    /**
     * Returns, for each of these key numbers that has a linearization, the positions of its invocations in that order.
     */
    Map<Integer, int[]> orders(Set<Integer> wanted) {
        Map<Integer, int[]> orders = new HashMap<>();
        for (KeyResult result : keys) {
            List<Integer> order = result.decision() == KeyResult.Decision.LINEARIZABLE
                    ? result.witness().operations()
                    : List.of();
            List<Integer> touched = order.stream().map(history::key).distinct().toList();
            if (touched.size() == 1 && wanted.contains(touched.get(0))) {
                orders.put(
                        touched.get(0),
                        order.stream().mapToInt(history::invoked).toArray());
            }
        }
        return orders;
    }
}
