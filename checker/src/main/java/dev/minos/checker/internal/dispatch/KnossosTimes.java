package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.internal.knossos.Knossos;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.history.History;
import dev.minos.history.internal.column.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Times Knossos on register histories, for comparison with Minos' engines. */
public final class KnossosTimes {
    private KnossosTimes() {}

    /**
     * The median of {@code repetitions} for each history, in milliseconds, without parsing and start-up; NaN for a
     * history that is not decided within {@code limit}, which covers all of them together. Null if Knossos is not
     * installed.
     */
    public static double @Nullable [] medians(
            List<History> histories, CheckOptions options, int repetitions, Duration limit) {
        Knossos knossos = Knossos.find(options.memoryBytes());
        return knossos == null ? null : medians(normalForms(histories, options), knossos, repetitions, limit);
    }

    private static double[] medians(
            List<List<KeyHistory>> histories, Knossos knossos, int repetitions, Duration limit) {
        List<KeyHistory> all = new ArrayList<>();
        for (int i = 0; i < repetitions; i++) {
            histories.forEach(all::addAll);
        }
        Map<Integer, Knossos.Judged> answers = knossos.judge(all, limit);
        double[][] millis = new double[histories.size()][repetitions];
        int number = 0;
        for (int i = 0; i < repetitions; i++) {
            for (int k = 0; k < millis.length; k++) {
                for (int part = 0; part < histories.get(k).size(); part++) {
                    Knossos.Judged judged = answers.get(number++);
                    millis[k][i] += judged == null || judged.answer() == Finding.Answer.UNKNOWN
                            ? Double.NaN
                            : judged.nanos() / 1e6;
                }
            }
        }
        return Arrays.stream(millis).mapToDouble(KnossosTimes::median).toArray();
    }

    /** Of the repetitions that came to an end. */
    private static double median(double[] times) {
        double[] known = Arrays.stream(times)
                .filter(time -> !Double.isNaN(time))
                .sorted()
                .toArray();
        return known.length == 0 ? Double.NaN : known[known.length / 2];
    }

    private static List<List<KeyHistory>> normalForms(List<History> histories, CheckOptions options) {
        List<List<KeyHistory>> out = new ArrayList<>();
        for (History history : histories) {
            Partition partition = history.byKey();
            KeyHistories keys = new KeyHistories(history, partition, options.failedCas(), options.model());
            List<KeyHistory> parts = new ArrayList<>();
            for (int part = 0; part < partition.size(); part++) {
                parts.add(keys.of(part));
            }
            out.add(parts);
        }
        return out;
    }
}
