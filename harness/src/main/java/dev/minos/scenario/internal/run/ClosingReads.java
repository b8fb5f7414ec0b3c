package dev.minos.scenario.internal.run;

import dev.minos.scenario.Clause;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.Observations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WriteModeResult;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.output.RunFacts;
import dev.minos.scenario.internal.reuse.ClusterLease;
import dev.minos.scenario.internal.reuse.Rereads;
import dev.minos.scenario.internal.verdict.LivenessViolation;
import dev.minos.scenario.internal.verdict.LossProof;
import dev.minos.system.internal.spi.BoundedLag;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** After the final checks, reads back what this run and earlier ones on its cluster wrote. Belongs to one thread. */
record ClosingReads(
        RunFacts run,
        FinalChecks last,
        WriteModeClients writers,
        @Nullable ClusterLease lease) {
    /** @param late what the final checks found, and the replicas that did not catch up */
    record Found(Observations observations, List<LivenessViolation> late, LostWrites lost) {}

    /** @param isAsked whether the final checks were made; they began at {@code finalFromNanos} and found {@code failed} */
    Found read(long finalFromNanos, List<LivenessViolation> failed, boolean isAsked, boolean allStopped)
            throws IOException, InterruptedException {
        Scenario scenario = run.scenario();
        ClientContext shift = last.shift();
        List<LivenessViolation> late = new ArrayList<>(failed);
        boolean canProveLoss = isAsked
                && allStopped
                && !scenario.timing().endless()
                // An episode that was stopped at a violation has its finding, and a broken store reads slowly.
                && !(scenario.generated() && shift.state().hasFailed())
                && scenario.workload().kind().isOfRegisters();
        Duration patience = BoundedLag.of(shift.system(), LossCheck.PATIENCE);
        long rereadFromNanos = run.clock().getAsLong();
        LostWrites lost = LostWrites.NONE;
        Observations doubts = Observations.NONE;
        List<String> lagging = new ArrayList<>();
        if (canProveLoss) {
            LossCheck check = new LossCheck(shift);
            lost = check.run(finalFromNanos, patience);
            // A node that has failed the final checks would only add its timeouts.
            if (late.isEmpty() && last.wereComplete()) {
                doubts = check.doubts(scenario).and(check.readTheRest(lagging));
                if (scenario.generated() && lagging.isEmpty() && ReplicaAgreement.isPromised(shift)) {
                    lagging.addAll(ReplicaAgreement.check(shift));
                }
            }
            if (lost.isEmpty() && !LossProof.isIntended(scenario, shift.workload())) {
                doubts = doubts.and(LossCheck.violation(
                        shift.workload(), shift.recorder(), shift.unusedStrictModes(), "after the run"));
            }
        }
        List<WriteModeResult> modes = isAsked ? writers.check(patience) : writers.unchecked();
        if (isAsked && late.isEmpty() && last.wereComplete()) {
            doubts = doubts.and(writers.readTheRest(lagging));
        }
        boolean isWhole = isAsked && allStopped && late.isEmpty() && lagging.isEmpty() && last.wereComplete();
        Rereads rereads = isWhole && lease != null ? lease.finish(shift) : Rereads.NONE;
        lagging.addAll(rereads.lagging());
        // A crash meanwhile has cut the replicas' time short.
        for (String replica : last.wereComplete() ? lagging : List.<String>of()) {
            late.add(new LivenessViolation(
                    Clause.Kind.DIVERGED.saying(replica),
                    rereadFromNanos,
                    run.clock().getAsLong()));
        }
        Observations readBack = Observations.of(
                        rereads.violations().stream()
                                .map(Clause.Kind.CHANGED_KEY::saying)
                                .toList(),
                        rereads.unread().stream().map(Clause.Kind.OTHER::saying).toList())
                .and(doubts);
        return new Found(readBack, late, new LostWrites(lost.keys(), modes));
    }
}
