package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Engine;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.KeyResult.Opinion;
import dev.minos.checker.Limit;
import dev.minos.checker.internal.knossos.Knossos;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.normal.KeyHistory;
import dev.minos.history.History;
import dev.minos.history.internal.column.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lets Knossos judge the keys of a register history, alone or after our own engines. */
public final class KnossosCheck {
    private static final String ENGINE = "knossos";

    private final History history;
    private final Partition partition;
    private final CheckOptions options;

    private KnossosCheck(History history, CheckOptions options) {
        this.history = history;
        this.partition = history.byKey();
        this.options = options;
    }

    /** Knossos' verdicts with our witnesses and counterexamples; for {@link Engine#BOTH}, ours unless it disagrees. */
    public static List<KeyResult> check(History history, CheckRun run) {
        CheckOptions options = run.options();
        KnossosCheck check = new KnossosCheck(history, options);
        Knossos knossos = Knossos.find(options.memoryBytes());
        List<KeyResult> ours = RegisterCheck.check(history, run.withEngine(Engine.AUTO));
        return knossos == null
                ? check.unknown(Limit.NO_KNOSSOS)
                : check.judged(ours, knossos, run.startNanos(), options.engine() == Engine.KNOSSOS);
    }

    /** {@code ours}, with every key unknown on which Knossos, if it is here, disagrees. */
    public static List<KeyResult> compare(History history, CheckOptions options, long start, List<KeyResult> ours) {
        Knossos knossos = Knossos.find(options.memoryBytes());
        return knossos == null ? ours : new KnossosCheck(history, options).judged(ours, knossos, start, false);
    }

    private List<KeyResult> unknown(Limit limit) {
        List<KeyResult> results = new ArrayList<>();
        for (int part = 0; part < partition.size(); part++) {
            Object key = PartCheck.key(history, partition, part);
            results.add(unknown(key, partition.operations(part), limit.reason(), limit));
        }
        return results;
    }

    private List<KeyResult> judged(List<KeyResult> ours, Knossos knossos, long start, boolean alone) {
        KeyHistories normalForms = new KeyHistories(history, partition, options.failedCas(), options.model());
        List<KeyHistory> histories = new ArrayList<>();
        for (int part = 0; part < partition.size(); part++) {
            histories.add(normalForms.of(part));
        }
        Duration left = options.timeout().minusNanos(System.nanoTime() - start);
        Map<Integer, Knossos.Judged> answers = left.isNegative() ? Map.of() : knossos.judge(histories, left);
        List<KeyResult> results = new ArrayList<>();
        for (int part = 0; part < ours.size(); part++) {
            Knossos.Judged judged = answers.get(part);
            results.add(judged(
                    ours.get(part),
                    judged == null ? null : judged.answer(),
                    histories.get(part).hasNegatives() || normalForms.contradictoryRefusal(part) >= 0,
                    alone));
        }
        return results;
    }

    /** @param answer null if Knossos ran out of time */
    static KeyResult judged(KeyResult ours, @Nullable Answer answer, boolean refusals, boolean alone) {
        Opinion opinion = compared(ours.decision(), answer, refusals);
        KeyResult result = ours;
        if (opinion == Opinion.DISAGREED) {
            String reason = "Knossos says that it is " + (answer == Answer.YES ? "linearizable" : "violated") + " and "
                    + ours.engine() + " that it is not; one of them is wrong, please report this history";
            result = unknown(ours.key(), ours.operations(), reason, null);
        } else if (alone && !(opinion == Opinion.INCOMPARABLE && answer == Answer.YES && refusals)) {
            result = alone(ours, answer == null ? Answer.UNKNOWN : answer);
        }
        return new KeyResult(
                result.key(),
                result.decision(),
                result.operations(),
                result.engine() + (!alone && opinion == Opinion.AGREED ? "+" + ENGINE : ""),
                result.nanos(),
                result.explainNanos(),
                result.reason(),
                result.witness(),
                result.counterexample(),
                result.limit(),
                opinion);
    }

    /** Knossos does not look at refusals, so what it accepts may be violated by one. */
    private static Opinion compared(Decision ours, @Nullable Answer answer, boolean refusals) {
        if (answer == null || answer == Answer.UNKNOWN) {
            return answer == null ? Opinion.OUT_OF_TIME : Opinion.GAVE_UP;
        }
        if (ours == (answer == Answer.YES ? Decision.LINEARIZABLE : Decision.VIOLATED)) {
            return Opinion.AGREED;
        }
        return ours == Decision.UNKNOWN || answer == Answer.YES && refusals ? Opinion.INCOMPARABLE : Opinion.DISAGREED;
    }

    /** A violation counts only with a counterexample, which is ours. */
    private static KeyResult alone(KeyResult ours, Answer answer) {
        if (answer == Answer.UNKNOWN) {
            String reason = "Knossos could not decide it within the time and memory limits";
            return result(ours.key(), Decision.UNKNOWN, ours.operations(), ENGINE, reason, null);
        }
        if (answer == Answer.YES) {
            // Knossos reports no order; ours is there if our engines decided the key.
            return new KeyResult(
                    ours.key(), Decision.LINEARIZABLE, ours.operations(), ENGINE, 0, 0, "", ours.witness(), null);
        }
        return ours.decision() == Decision.VIOLATED
                ? result(ours.key(), Decision.VIOLATED, ours.operations(), ENGINE, ours.reason(), ours.counterexample())
                : unknown(
                        ours.key(),
                        ours.operations(),
                        "Knossos reports a violation, but Minos found no counterexample: " + ours.reason(),
                        ours.limit());
    }

    private static KeyResult result(
            @Nullable Object key,
            Decision decision,
            int operations,
            String engine,
            String reason,
            @Nullable Counterexample counterexample) {
        return new KeyResult(key, decision, operations, engine, 0, 0, reason, List::of, counterexample);
    }

    private static KeyResult unknown(@Nullable Object key, int operations, String reason, @Nullable Limit limit) {
        return new KeyResult(key, Decision.UNKNOWN, operations, ENGINE, 0, 0, reason, List::of, null, limit);
    }
}
