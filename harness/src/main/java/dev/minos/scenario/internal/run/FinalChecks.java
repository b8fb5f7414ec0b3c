package dev.minos.scenario.internal.run;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.Clause;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.WriteModeResult;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.client.Clients;
import dev.minos.scenario.internal.client.FinalWrites;
import dev.minos.scenario.internal.client.ReadBack;
import dev.minos.scenario.internal.client.ReadBack.Scope;
import dev.minos.scenario.internal.client.UsedKeys;
import dev.minos.scenario.internal.reuse.ClusterLease;
import dev.minos.scenario.internal.state.OpaqueState;
import dev.minos.scenario.internal.state.RegisterState;
import dev.minos.scenario.internal.verdict.Checks;
import dev.minos.scenario.internal.verdict.TrafficKinds;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.scenario.internal.workload.RegisterWorkload;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The end of every run. With all faults healed and the clients stopped, the cluster must take writes, every node must
 * serve the workload's state, no acknowledged write may be missing, and the replicas must agree. Belongs to one thread.
 */
final class FinalChecks {
    /** Enough for an election, so that the final reads can still count lost writes. */
    private static final Duration AFTER_VIOLATION = Duration.ofSeconds(5);
    /** A dead node refuses writes by the thousand. */
    private static final Duration READING_REFUSED = Duration.ofSeconds(5);

    private static final int MOST_INDETERMINATE = 300;

    private final Scenario scenario;
    private final ClientContext context;
    private final Supervisor supervisor;
    private final FinalFindings findings;

    /** Whether the workload has left the end of the run to these checks. */
    private boolean ownsTheEnd;

    FinalChecks(Scenario scenario, ClientContext context, Supervisor supervisor, FinalFindings findings) {
        this.scenario = scenario;
        this.context = context;
        this.supervisor = supervisor;
        this.findings = findings;
    }

    /** Makes every check, and adds its result to the findings. */
    LostWrites run(Clients clients, WriteModeClients writers) throws IOException, InterruptedException {
        LostWrites lost = LostWrites.NONE;
        List<WriteModeResult> modes = writers.unchecked();
        try {
            boolean isReady = recover();
            context.state().enter("final reads");
            int clientOperations = history().size();
            if (isReady) {
                write();
                findings.late(clients.finish());
            }
            // An episode that was stopped at a violation has its finding, and a broken store reads slowly.
            if (!(scenario.generated() && context.state().hasFailed())) {
                lost = read(clientOperations);
            }
            // Missing accounts explain failing transfers.
            if (lost.isEmpty()) {
                commitAgain(clients);
            }
            modes = writers.check(findings);
            readEarlierKeys();
        } catch (RuntimeException | LinkageError | AssertionError e) {
            findings.threw(e);
        }
        if (!supervisor.lost().isEmpty() || context.hasFailed() || context.isInterrupted()) {
            findings.cutShort(
                    context.isInterrupted()
                            ? FinalFindings.INTERRUPTED
                            : context.hasFailed()
                                    ? "the run had already failed"
                                    : "a node cannot run with its damaged files");
        }
        return new LostWrites(lost.keys(), modes);
    }

    /** Whether all nodes are ready, or that cannot be told. */
    private boolean recover() throws IOException, InterruptedException {
        context.state().enter("recovering");
        Duration patience = context.state().hasFailed() ? AFTER_VIOLATION : context.settleWithin();
        long deadline = System.nanoTime() + patience.toNanos();
        while (!context.system().isReady() && !context.isInterrupted() && !supervisor.hasLost()) {
            // A node that has crashed is not started again.
            if (context.hasCrashed()) {
                return false;
            }
            if (supervisor.startAgain(node -> false)) {
                deadline = System.nanoTime() + patience.toNanos();
            }
            if (System.nanoTime() > deadline) {
                findings.late(context.overdue(context.meaning(
                        Clause.Kind.NO_RECOVERY,
                        "the cluster did not recover within "
                                + context.settleWithin().toSeconds() + " s"
                                + (context.system().isExternal() ? ": " : " after all faults were healed: ")
                                + context.system().states())));
                return false;
            }
            Thread.sleep(50);
        }
        return !context.isInterrupted();
    }

    private History history() {
        return scenario.timing().endless()
                ? History.builder().build()
                : context.recorder().snapshot();
    }

    private void write() throws InterruptedException {
        // The small write does not depend on the history.
        History none = History.builder().build();
        WorkloadState state = Objects.requireNonNullElse(
                context.workload().kind().state(none, context.workload()), RegisterState.of(none));
        FinalWrites writes = new FinalWrites(
                context, key -> state.write(key, context.modesByStrength().get(0)));
        findings.late(Checks.FINAL_WRITES, context.require(writes::refusal));
        findings.made(
                Checks.FINAL_WRITES,
                writes.isSupported() ? null : "the workload names no small write that this system takes");
    }

    /** New keys do not show that the old ones are locked, or their shard is down. This follows the reads, to hide no loss. */
    private void commitAgain(Clients clients) throws InterruptedException {
        if (context.workload().kind().word().equals(RegisterWorkload.KIND.word()) && !context.isDecided()) {
            findings.late(Checks.FINAL_WRITES, context.require(new UsedKeys(context, history())::refusal));
        }
        for (OperationKind operation : context.workload().operations()) {
            String mode = operation.mode();
            if (mode != null
                    && ownsTheEnd
                    && !context.isDecided()
                    && clients.failures().isEmpty()
                    && context.workload().kind().writes(operation.name())
                    && whyStuck(mode) != null) {
                findings.late(Checks.FINAL_WRITES, clients.repeat(operation, () -> whyStuck(mode)));
            }
        }
    }

    /** Null unless the mode has committed writes, and none of its latest attempts. */
    private @Nullable String whyStuck(String mode) {
        History history = history();
        int failures = 0;
        String error = null;
        for (int i = history.size() - 1; i >= 0; i--) {
            if (mode.equals(history.mode(i))
                    && TrafficKinds.isWrite(context.workload().kind(), history, i)) {
                if (history.outcome(i) == Outcome.OK) {
                    return failures < context.system().members().size()
                            ? null
                            : context.notRecovered(
                                    "no " + mode + " transaction commits a write to the workload's keys: " + error);
                }
                error = failures++ == 0 ? history.error(i) : error;
            }
        }
        return null;
    }

    private LostWrites read(int clientOperations) throws InterruptedException {
        History history = history();
        WorkloadKind kind = context.workload().kind();
        WorkloadState state = kind.state(history, context.workload());
        if (state == null) {
            return readUndescribed(history, clientOperations);
        }
        // The followers of a Maelstrom program need not serve.
        Scope scope = kind.word().equals(MaelstromTasks.WORKLOAD) ? Scope.ANY_NODE : Scope.EVERY_NODE;
        ownsTheEnd = scope == Scope.EVERY_NODE;
        boolean isEmpty = context.modesByStrength().stream()
                .allMatch(mode -> state.keys(mode).isEmpty());
        ReadBack.Result read = new ReadBack(context, withIndeterminate(state, history), scope, context.closingLog())
                .run(ReadBack.READING);
        findings.read(read);
        findings.durability(read, isEmpty ? "nothing was written" : state.limitation());
        if (!context.isDecided()) {
            readRefused(context, history, context.closingLog());
            // Beside its state, a workload may use keys whose writes it cannot follow, such as locks that expire.
            if (!kind.isOfRegisters() && read.lost().isEmpty()) {
                findings.late(context.compareReplicas());
            }
        }
        findings.made(Checks.FINAL_READS, isEmpty ? "nothing was written" : null);
        findings.made(Checks.CONVERGENCE, isEmpty ? "nothing was written" : whyNoReplicas());
        return read.lost();
    }

    private @Nullable String whyNoReplicas() {
        return context.replicaModes().isEmpty() && context.system().members().size() > 1
                ? "no node-local read mode shows the replicas"
                : null;
    }

    /**
     * A node that has applied an entry that was never committed often differs from the others in nothing else. Without a
     * leader's log, though, a write that has reached only some replicas may stay that way.
     */
    private WorkloadState withIndeterminate(WorkloadState state, History history) {
        if (state instanceof RegisterState registers
                && context.system().capabilities().contains(Capability.LEADER)
                && context.guarantee(context.modesByStrength().get(0)).impliesLinearizability()) {
            List<String> open = WriteOnceKeys.indeterminate(history);
            return new RegisterState(
                    registers.writes(),
                    Stream.concat(
                                    registers.keys().stream(),
                                    open.stream().skip(Math.max(0, open.size() - MOST_INDETERMINATE)))
                            .toList());
        }
        return state;
    }

    /** Lets the check of the history see whether a write-once key exists although its write definitely failed. */
    static void readRefused(ClientContext context, History history, ClientLog log) throws InterruptedException {
        if (context.workload().kind().isOfRegisters()) {
            List<String> keys = RegisterState.shuffled(WriteOnceKeys.refused(history));
            new ReadBack(context, OpaqueState.ofKeys(keys, Reply::value, ""), Scope.ANY_NODE, log)
                    .sample(READING_REFUSED);
        }
    }

    /** After a workload's own final reads. Registers are read again if those lack a write, or have left them to Minos. */
    private LostWrites readUndescribed(History history, int clientOperations) throws InterruptedException {
        List<Operation> reads = IntStream.range(clientOperations, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK && history.mode(i) != null)
                .mapToObj(history::operation)
                .toList();
        findings.made(Checks.OTHER_READS, Checks.NO_STATE);
        findings.made(Checks.FINAL_READS, reads.isEmpty() ? "the workload has made none" : null);
        findings.made(Checks.CONVERGENCE, context.hasReadEveryNode() ? whyNoReplicas() : Checks.NO_STATE);
        if (!context.workload().kind().isOfRegisters()) {
            findings.durability(null, Checks.NO_STATE);
            return LostWrites.NONE;
        }
        RegisterState all = RegisterState.of(history);
        Stream<String> suspects = reads.stream()
                .filter(read ->
                        !all.lacks(String.valueOf(read.key()), read.result()).isEmpty())
                .map(read -> String.valueOf(read.key()));
        List<String> keys = Stream.concat(suspects, all.keys().stream().filter(WriteOnceKeys::includes))
                .distinct()
                .toList();
        ReadBack.Result read = new ReadBack(
                        context, new RegisterState(all.writes(), keys), Scope.ANY_NODE, context.closingLog())
                .run(ReadBack.READING);
        findings.durability(read, reads.isEmpty() && keys.isEmpty() ? Checks.NO_STATE : null);
        return read.lost();
    }

    private void readEarlierKeys() throws InterruptedException {
        ClusterLease lease = ClusterLease.of(context.system()).orElse(null);
        if (lease != null
                && findings.isInTime()
                && !context.hasFailed()
                && !context.isInterrupted()
                && supervisor.lost().isEmpty()) {
            findings.earlierKeys(lease.finish(context));
        }
    }
}
