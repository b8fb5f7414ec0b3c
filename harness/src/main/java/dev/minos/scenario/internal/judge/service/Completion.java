package dev.minos.scenario.internal.judge.service;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.record.timeline.Served;
import dev.minos.system.internal.spi.Sends;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * One operation, reduced to what the traffic counts and the liveness check need. It comes from a history or from a
 * running client.
 *
 * @param kind one of {@link TrafficKinds}
 * @param isServed whether it succeeded or, for a conditional write, was rejected because of the key's value
 * @param isWithheld whether its client did not even try to send it
 * @param completedNanos {@link #NEVER} if the client never got a result
 * @param row its row in the history; {@link History#NONE} if it comes from a running client
 */
record Completion(
        String kind,
        boolean isWrite,
        Outcome outcome,
        boolean isServed,
        boolean isWithheld,
        long invokedNanos,
        long completedNanos,
        int row) {
    static final long NEVER = -1;

    /** Returns the operations that were invoked before the final reads, in the order of their completions. */
    static List<Completion> of(History history, WorkloadKind workload, long endNanos) {
        List<Completion> all = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            String kind = TrafficKinds.of(history, i);
            if (kind != null && history.invokedNanos(i) < endNanos) {
                Outcome outcome = history.outcome(i);

                long completed = history.ended(i) == History.NEVER ? NEVER : history.completedNanos(i);
                boolean isWrite = TrafficKinds.isWrite(workload, history, i);
                boolean isWithheld = Sends.isWithheld(outcome, history.error(i));
                all.add(new Completion(
                        kind,
                        isWrite,
                        outcome,
                        Served.is(history, i),
                        isWithheld,
                        history.invokedNanos(i),
                        completed,
                        i));
            }
        }
        all.sort(Comparator.comparingLong(Completion::position));
        return all;
    }

    /** Returns the time at which the operation is counted. An operation without a completion comes after all others. */
    long position() {
        return completedNanos == NEVER ? Long.MAX_VALUE : completedNanos;
    }

    boolean isOk() {
        return outcome == Outcome.OK;
    }
}
