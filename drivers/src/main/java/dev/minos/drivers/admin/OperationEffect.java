package dev.minos.drivers.admin;

import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.launch.Statuses;
import dev.minos.fault.AdminFault;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target.Role;
import dev.minos.fault.internal.life.RecoveryDeadline;
import dev.minos.fault.internal.support.Durations;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs an operation at one node after the other. Other faults may interrupt it, and a failed attempt seldom shows whether
 * it has reached the store. So it is repeated, and counts as injected only once the store has confirmed it.
 *
 * <p>An episode's budget ends the attempts, and the wait for a response. It does not cut short a command, which could leave
 * its work half done, or a request with an undo, which could take effect after that undo.
 */
public final class OperationEffect implements Effect, RecoveryDeadline.Shared {
    private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

    /** The time for one more attempt on a cluster that has missed its deadline, or after the budget has ended. */
    private static final Duration LAST_ATTEMPT = Duration.ofSeconds(3);

    private final Operation operation;
    private final Site site;
    private final List<String> targets;
    /** The nodes at which it may have taken effect, and has not been undone. */
    private final List<String> begun = new ArrayList<>();

    private final SortedMap<String, String> facts = new TreeMap<>();
    private RecoveryDeadline recovery = new RecoveryDeadline();
    private @Nullable IOException undoFailure;
    private long inBudgetNanos = System.nanoTime();

    /** Whether the undo has had its whole time with no other fault in its way. Each later healing tries it once. */
    private boolean hasHadItsTime;

    /** A cluster with its operations, and the means to run their commands. */
    public record Site(Map<String, Operation> operations, Cluster cluster, Nodes nodes, Statuses commands) {
        /** See {@link Cluster#effect}. */
        public Effect effect(Fault fault) throws CannotInjectException {
            Operation operation = fault instanceof AdminFault admin ? operations.get(admin.operation()) : null;
            Scope scope = new Scope(cluster.nodes(), () -> null, new Random(0));
            return operation == null
                    ? fault.on(cluster)
                    : new OperationEffect(
                            operation, this, fault.targets().get(0).resolve(scope));
        }
    }

    private interface Attempt {
        void run() throws IOException, CannotInjectException;
    }

    private OperationEffect(Operation operation, Site site, List<String> targets) {
        this.operation = operation;
        this.site = site;
        this.targets = targets;
    }

    @Override
    public void share(RecoveryDeadline deadline) {
        recovery = deadline;
    }

    @Override
    public List<String> nodes() {
        return targets;
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : targets) {
            try {
                facts.put(node, perform(node));
            } catch (IOException e) {
                if (site.nodes().isRunning(node)) {
                    throw e;
                }
                throw new CannotInjectException(node + " is down or paused, and " + e.getMessage());
            }
        }
    }

    private String perform(String node) throws IOException, CannotInjectException {
        List<String> leaders = new ArrayList<>();
        String fact = repeat("the operation", () -> {
            boolean needsLeader = operation.movesLeader() || operation.fault().target() != Role.ONE;
            leaders.add(0, needsLeader ? leaderBeside(node) : "");
            if (!begun.contains(node)) {
                begun.add(node);
            }
            run(operation.action(), node);
        });
        Operation.Step verify = operation.verify();
        if (verify != null) {
            fact += "; " + repeat("'verify'", () -> run(verify, node));
        }
        if (operation.movesLeader()) {
            String old = leaders.get(0);
            repeat("the change of the leader", () -> {
                if (leader().equals(old)) {
                    throw new IOException(old + " still leads");
                }
            });
            fact += "; another node leads in place of " + old;
        }
        return fact;
    }

    /** The leader, provided that the node has the role that the operation needs. */
    private String leaderBeside(String node) throws IOException, CannotInjectException {
        String leader = leader();
        if (operation.fault().target() == (leader.equals(node) ? Role.FOLLOWER : Role.LEADER)) {
            throw new CannotInjectException(
                    "it needs 'at: " + operation.fault().target().text() + "', and " + leader + " leads"
                            + (begun.contains(node) ? " now; an earlier attempt may have taken effect" : ""));
        }
        return leader;
    }

    private String leader() throws IOException {
        String leader = site.cluster().leader();
        if (leader == null) {
            throw new IOException("there is no leader");
        }
        return leader;
    }

    private void run(Operation.Step step, String node) throws IOException {
        Map<String, String> values = new HashMap<>(site.nodes().values(node));
        String leader = step.needsLeader() ? leader() : node;
        site.nodes().values(leader).forEach((name, value) -> values.putIfAbsent(Operation.LEADER + name, value));
        Duration timeout =
                recovery.isMissed() ? Collections.min(List.of(LAST_ATTEMPT, operation.timeout())) : operation.timeout();
        if (step.command() != null) {
            site.commands().run(step.command(), values, timeout);
            return;
        }
        FutureTask<Boolean> request = new FutureTask<>(() -> {
            Objects.requireNonNull(step.request())
                    .send(site.nodes(), node, step.toLeader() ? leader : node, values, timeout);
            return true;
        });
        Threads.start("minos-operation", request);
        // The step may consist of two requests, each with the whole timeout.
        boolean ignored = Waiting.until(
                () -> request.isDone() || (isOutOfTime() && operation.undo() == null),
                timeout.multipliedBy(2).plus(LAST_ATTEMPT));
        if (request.cancel(true)) {
            throw new IOException("there was no response");
        }
        try {
            request.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private boolean isOutOfTime() {
        inBudgetNanos = recovery.isOverBudget() ? inBudgetNanos : System.nanoTime();
        return System.nanoTime() - inBudgetNanos > LAST_ATTEMPT.toNanos();
    }

    /** Returns how it succeeded. */
    private String repeat(String what, Attempt attempt) throws IOException, CannotInjectException {
        long deadline = System.nanoTime() + operation.timeout().toNanos();
        @Nullable String first = null;
        for (int number = 1; ; number++) {
            try {
                attempt.run();
                return what + " succeeded"
                        + (first == null ? "" : " at attempt " + number + " (at first " + first + ")");
            } catch (IOException e) {
                first = first == null ? e.getMessage() : first;
                if (isOutOfTime()) {
                    throw new IOException(
                            what + " was not confirmed in the episode's time, and may have taken effect: "
                                    + e.getMessage(),
                            e);
                }
                if (System.nanoTime() - deadline > 0
                        || site.nodes().hasCrashed()
                        || Thread.currentThread().isInterrupted()) {
                    throw unconfirmed(what, e);
                }
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    @Override
    public Evidence installed() {
        return new Evidence(true, facts);
    }

    /** The fault lasts until its nodes serve again, so that the time which the operation takes from them is no stall. */
    @Override
    public void undo() throws IOException {
        facts.clear();
        Operation.Step undo = operation.undo();
        for (String node : List.copyOf(begun)) {
            if (undo != null) {
                boolean isAlone = !recovery.hasFaultsBeside(this);
                recovery.await(
                        this,
                        () -> tryUndo(undo, node)
                                || hasHadItsTime
                                || site.nodes().hasCrashed(),
                        operation.timeout());
                hasHadItsTime |= isAlone && undoFailure != null;
                if (undoFailure != null) {
                    throw unconfirmed("'undo'", undoFailure);
                }
                facts.put(node, "'undo' succeeded");
            }
            begun.remove(node);
            // A node that stays away is a matter for the final checks, which make it the store's failure.
            recovery.await(
                    this, () -> !site.nodes().isRunning(node) || site.cluster().isUp(node), operation.timeout());
        }
    }

    private boolean tryUndo(Operation.Step undo, String node) {
        try {
            run(undo, node);
            undoFailure = null;
        } catch (IOException e) {
            undoFailure = e;
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return undoFailure == null;
    }

    private IOException unconfirmed(String what, IOException latest) {
        return new IOException(
                what + " was not confirmed within " + Durations.text(operation.timeout()) + ": " + latest.getMessage(),
                latest);
    }

    @Override
    public Evidence undone() {
        return installed();
    }
}
