package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.stream.IntStream;

/** The reads of one mode, together with all operations that change what they see, must be linearizable. */
public final class ReadsPromise {
    private ReadsPromise() {}

    /** Checks the reads of one mode. Without a successful read there can be no violation, and nothing is proved. */
    public static Verdict judge(History history, String mode, CheckOptions options) {
        boolean answered = IntStream.range(0, history.size())
                .anyMatch(i -> history.f(i).equals(Operation.READ)
                        && mode.equals(history.mode(i))
                        && history.outcome(i) == Outcome.OK);
        return answered
                ? Linearizability.check(history.withReadsOf(mode), options)
                : Findings.nothing("no " + mode + " read succeeded");
    }
}
