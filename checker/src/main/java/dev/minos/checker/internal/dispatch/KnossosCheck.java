package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Engine;
import dev.minos.checker.Finding.Answer;
import dev.minos.checker.KeyHistories;
import dev.minos.checker.KeyHistory;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Limit;
import dev.minos.checker.internal.knossos.Knossos;
import dev.minos.history.History;
import dev.minos.history.Partition;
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

    /** Knossos' verdicts, with the witnesses and counterexamples of our own engines. */
    public static List<KeyResult> check(History history, CheckRun run) {
        CheckOptions options = run.options();
        KnossosCheck check = new KnossosCheck(history, options);
        Knossos knossos = Knossos.find(options.memoryBytes());
        List<KeyResult> ours = RegisterCheck.check(history, run.withEngine(Engine.AUTO));
        return knossos == null ? check.unknown(Limit.NO_KNOSSOS) : check.judged(ours, knossos, run.startNanos(), true);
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
            Answer answer = judged == null ? Answer.UNKNOWN : judged.answer();
            results.add(judged(
                    ours.get(part),
                    answer,
                    histories.get(part).hasNegatives() || normalForms.contradictoryRefusal(part) >= 0,
                    alone));
        }
        return results;
    }

    /** Knossos does not look at refusals, so what it accepts may be violated by one. */
    private static KeyResult judged(KeyResult ours, Answer answer, boolean refusals, boolean alone) {
        boolean contradicts = answer == Answer.NO && ours.decision() == Decision.LINEARIZABLE
                || answer == Answer.YES && ours.decision() == Decision.VIOLATED && !refusals;
        if (contradicts) {
            String reason = "Knossos says that it is " + (answer == Answer.YES ? "linearizable" : "violated") + " and "
                    + ours.engine() + " that it is not; one of them is wrong, please report this history";
            return result(ours.key(), Decision.UNKNOWN, ours.operations(), ENGINE, reason, null);
        }
        if (!alone) {
            String engine = answer == Answer.UNKNOWN ? ours.engine() : ours.engine() + "+" + ENGINE;
            return new KeyResult(
                    ours.key(),
                    ours.decision(),
                    ours.operations(),
                    engine,
                    ours.nanos(),
                    ours.explainNanos(),
                    ours.reason(),
                    ours.witness(),
                    ours.counterexample(),
                    ours.limit());
        }
        // What refusals show is ours alone to see.
        return answer == Answer.YES && refusals && ours.decision() != Decision.LINEARIZABLE
                ? ours
                : alone(ours, answer);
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
