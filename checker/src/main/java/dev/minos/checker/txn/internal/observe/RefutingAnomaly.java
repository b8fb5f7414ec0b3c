package dev.minos.checker.txn.internal.observe;

import dev.minos.checker.Anomaly;
import dev.minos.checker.txn.IsolationLevel;
import java.util.List;

/** An anomaly, and the weakest levels that it refutes. */
public record RefutingAnomaly(Anomaly anomaly, List<IsolationLevel> refuted) {
    public boolean refutes(IsolationLevel level) {
        return refuted.stream().anyMatch(level::implies);
    }
}
