package dev.minos.scenario.internal.execute.finals;

import dev.minos.fault.internal.life.Supervisor;
import dev.minos.history.History;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.internal.describe.Thrown;
import dev.minos.scenario.internal.execute.client.Clients;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.reuse.ClusterLease;
import dev.minos.scenario.internal.execute.reuse.Rereads;
import dev.minos.scenario.internal.judge.failure.StoreFailures;
import dev.minos.scenario.internal.judge.service.FinalResults;
import dev.minos.scenario.internal.judge.service.MachineLoad;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.WriteModeResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The end of every run. With all faults healed and the clients stopped, the cluster must take writes, every node must
 * serve the workload's state, no acknowledged write may be missing, and the replicas must agree. Each step returns its
 * {@link Results}, and {@link #run} decides which of them count. An instance belongs to one thread.
 */
public record FinalChecks(
        RunFacts facts, RunContext context, Supervisor supervisor, List<WriteModeCheck> modes, MachineLoad machine) {

    /** Enough for an election, so that the final reads can still count lost writes. */
    private static final Duration AFTER_VIOLATION = Duration.ofSeconds(5);
    /** The checks that prove nothing unless the nodes have had their time. */
    private static final List<String> TIMED = List.of(Checks.FINAL_WRITES, Checks.FINAL_READS, Checks.CONVERGENCE);
    /** A result for later steps, which the verdict does not list. */
    private static final String READY = "ready";

    /** The one wait for the nodes, whose result all workloads of a run share. The class is thread-safe. */
    public static final class Recovery {
        private final FinalChecks waiting;
        private @Nullable Results ready;

        public Recovery(FinalChecks waiting) {
            this.waiting = waiting;
        }

        private synchronized Results await() throws IOException, InterruptedException {
            if (ready == null) {
                ready = waiting.awaitNodes();
            }
            return ready;
        }
    }

    private interface Step {
        Results make(Results earlier) throws IOException, InterruptedException;
    }

    /**
     * Returns the steps of the final checks in their order. The used keys are written after the reads, to hide no loss,
     * and not after a loss, which may explain a refusal.
     */
    private List<Step> steps(Clients clients, Recovery recovery) {
        History ofClients = context.history();
        UsedKeys used = new UsedKeys(context, ofClients);
        Predicate<Results> isReady = earlier -> earlier.hasPassed(READY);
        Predicate<Results> isIntact = earlier -> earlier.lost().isEmpty() && !context.isDecided();
        // After a violation, the reads tell a loss from a stale read. They prove no loss unless all nodes serve.
        Predicate<Results> isWorthReading = isReady.or(earlier ->
                !(context.policy().endsAtProvenFailure() && context.state().hasFailed()));
        AtomicLong exitsRead = new AtomicLong(Long.MAX_VALUE);
        List<Step> steps = new ArrayList<>(List.of(
                earlier -> recover(recovery),
                when(isReady, earlier -> new FinalWrites(context).check()),
                when(isReady, earlier -> context.finish(clients)),
                when(isWorthReading, earlier -> read(ofClients.size(), earlier, exitsRead)),
                when(isIntact, earlier -> used.check(clients))));
        modes.forEach(mode -> steps.add(earlier -> mode.check(facts.scenario(), context)));
        steps.add(when(
                earlier -> !earlier.isLate() && !context.isDecided() && whyCutShort() == null,
                earlier -> readEarlierKeys()));
        steps.add(when(
                isIntact,
                earlier -> supervisor.exits() <= exitsRead.get()
                        ? Results.NONE
                        : Results.of(
                                Checks.DURABILITY,
                                Effect.UNTESTED,
                                "a node exited after the final reads, so it has not shown that it recovers intact")));
        return steps;
    }

    /**
     * Makes the final reads. A node that exits amid the reads must recover intact too, so they are then repeated once.
     */
    private Results read(int clientOperations, Results earlier, AtomicLong exitsRead)
            throws IOException, InterruptedException {
        for (boolean isFirst = true; ; isFirst = false) {
            exitsRead.set(supervisor.exits());
            Results found =
                    new FinalReads(context, context.closingLog()).check(facts.scenario(), clientOperations, earlier);
            if (!isFirst || supervisor.exits() == exitsRead.get() || found.hasFailure()) {
                return found;
            }
        }
    }

    private static Step when(Predicate<Results> isDue, Step step) {
        return earlier -> isDue.test(earlier) ? step.make(earlier) : Results.NONE;
    }

    FinalResults run(Clients clients) throws IOException, InterruptedException {
        return run(clients, new Recovery(this));
    }

    public FinalResults run(Clients clients, Recovery recovery) throws IOException, InterruptedException {
        long fromNanos = facts.clock().getAsLong();
        long toNanos = fromNanos;
        context.allowFor(machine);
        Results all = Results.NONE;
        String thrown = null;
        try {
            for (Step step : steps(clients, recovery)) {
                Results made = step.make(all);
                boolean hadTime = !context.isDecided();
                Results own = made.without(one -> !hadTime && isMissedDeadline(one));
                if (own.all().stream().anyMatch(FinalChecks::isMissedDeadline)) {
                    context.stopWaiting();
                }
                toNanos = own.isLate() ? facts.clock().getAsLong() : toNanos;
                boolean isLate = !hadTime || all.isLate() || own.isLate();
                all = all.and(own.without(one -> isLate && TIMED.contains(one.check()) && one.effect() != Effect.LATE));
            }
        } catch (RuntimeException | LinkageError | AssertionError e) {
            thrown = "the final reads of the workload '"
                    + context.workload().kind().word() + "' threw " + Thrown.text(e);
            all = all.and(Results.of("", Effect.TESTBED_FAILED, thrown));
        }
        // A signal that ends the testbed ends its nodes too, perhaps a moment earlier.
        String cut = all.isLate() && context.state().interruptedSoon() ? FinalResults.INTERRUPTED : whyCutShort();
        return results(
                all.without(one -> cut != null && TIMED.contains(one.check())),
                cut != null ? cut : Objects.requireNonNullElse(thrown, "an earlier check had failed"),
                fromNanos,
                toNanos);
    }

    /** Lists every check as not made. */
    public FinalResults skip(String why) {
        return results(Results.NONE, why, 0, 0);
    }

    /**
     * Returns whether a note reports a missed deadline. A failure in a workload's own words need not rest on the nodes'
     * time.
     */
    private static boolean isMissedDeadline(Note result) {
        return result.effect() == Effect.LATE && result.kind() != Clause.Kind.OTHER;
    }

    private @Nullable String whyCutShort() {
        if (context.isInterrupted()) {
            return FinalResults.INTERRUPTED;
        }
        if (context.hasFailed()) {
            return "the run had already failed";
        }
        return supervisor.lost().isEmpty() ? null : "a node cannot run with its damaged files";
    }

    private Results ofBaseline() {
        String wrong = context.baseline().wrongRead();
        return wrong == null
                ? Results.NONE
                : Results.of(
                        Checks.OTHER_READS,
                        List.of(Effect.STORE_FAILED
                                .of(wrong)
                                .withSymptom(StoreFailures.symptom(
                                        "a new cluster returns a value that was never written"))));
    }

    private FinalResults results(Results checked, String whyNotEnded, long fromNanos, long toNanos) {
        Results all = checked.and(ofBaseline());
        List<String> listed = new ArrayList<>(TIMED);
        if (context.otherReads().hasReads() || all.hasObjection(Checks.OTHER_READS)) {
            listed.add(Checks.OTHER_READS);
        }
        listed.add(Checks.DURABILITY);
        List<WriteModeResult> ofModes = new ArrayList<>(all.lost().modes());
        modes.stream().skip(ofModes.size()).map(WriteModeCheck::unchecked).forEach(ofModes::add);
        LostWrites lost = new LostWrites(all.lost().keys(), ofModes);
        return new FinalResults(
                new Notes(all.all()), lost, listed, whyNotEnded, fromNanos, toNanos, context.settleWithin());
    }

    private Results recover(Recovery recovery) throws IOException, InterruptedException {
        context.state().enter("recovering");
        long begun = System.nanoTime();
        Results ready = recovery.await();
        context.waited(supervisor.deadline().spent());
        context.waitedSince(begun);
        context.state().enter("final reads");
        return ready;
    }

    /** Passes if all nodes are ready, or that cannot be told. */
    private Results awaitNodes() throws IOException, InterruptedException {
        Duration patience = context.state().hasFailed()
                ? AFTER_VIOLATION
                : context.settleWithin().minus(supervisor.deadline().spent());
        long exits = supervisor.exits();
        long sinceNanos = System.nanoTime();
        while (!context.system().isReady() && !context.isInterrupted() && !supervisor.hasLost()) {
            // A node that has crashed is not started again.
            if (context.hasCrashed()) {
                return Results.NONE;
            }
            if (supervisor.exits() > exits) {
                // The first late exit gets the time for a restart. A node that exits again and again does not recover.
                exits = Long.MAX_VALUE;
                sinceNanos = System.nanoTime();
                patience = context.settleWithin();
            }
            if (context.isOver(sinceNanos, patience)) {
                return Results.late(
                        Checks.FINAL_READS,
                        Clause.Kind.NO_RECOVERY.saying("the cluster did not recover within "
                                + context.settleWithin().toSeconds() + " s"
                                + (context.system().isExternal() ? ": " : ", with no fault active: ")
                                + context.system().states()));
            }
            Thread.sleep(50);
        }
        return context.isInterrupted() ? Results.NONE : Results.passed(READY);
    }

    private Results readEarlierKeys() throws InterruptedException {
        ClusterLease lease = ClusterLease.of(context.system()).orElse(null);
        Rereads read = lease == null ? Rereads.NONE : lease.finish(context);
        return Results.lateReads(read.lagging().stream()
                        .map(Clause.Kind.DIVERGED::saying)
                        .toList())
                .and(Results.of(Checks.OTHER_READS, read.violations()))
                .and(Results.of(
                        Checks.OTHER_READS, Effect.UNTESTED.ofAll(read.unread()).all()));
    }
}
