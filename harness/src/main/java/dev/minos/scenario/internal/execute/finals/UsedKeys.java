package dev.minos.scenario.internal.execute.finals;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.Clients;
import dev.minos.scenario.internal.execute.client.Session;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the keys that clients have used take writes again. New keys do not show that the old ones are locked,
 * or that their shard is down. An instance belongs to one thread.
 */
final class UsedKeys {
    private static final int MOST = 100;
    /** Keys beyond as many as the clients use at a time. Every run pays for them. */
    private static final int SPARE = 16;

    private final ClientContext context;
    private final WorkloadKind kind;
    private final History ofClients;
    private final List<String> nodes = new ArrayList<>();
    private long number = 1_000_000;

    /** @param failures how many writes of the key have failed since one was acknowledged */
    private record Owed(String key, Operation latest, int failures) {}

    UsedKeys(ClientContext context, History ofClients) {
        this.context = context;
        this.kind = context.workload().kind();
        this.ofClients = ofClients;
    }

    Results check(Clients clients) throws InterruptedException {
        WorkloadState state = kind.state(ofClients, context.workload());
        if (state == null || !state.isServedByEveryNode() || !clients.failures().isEmpty()) {
            return Results.NONE;
        }
        String stuck = commitAgain(clients);
        return stuck == null ? writeAgain(state) : Results.late(Checks.FINAL_WRITES, Results.notRecovered(stuck));
    }

    /** Writes of single keys do not show whether a transaction of several commits. */
    private @Nullable String commitAgain(Clients clients) throws InterruptedException {
        for (OperationKind operation : context.workload().operations()) {
            String mode = operation.mode();
            if (mode != null && kind.writes(operation.name()) && whyStuck(mode) != null) {
                String stuck = clients.repeat(operation, () -> whyStuck(mode));
                if (stuck != null) {
                    return stuck;
                }
            }
        }
        return null;
    }

    /** Returns a clause if the mode has committed writes but none of its latest attempts, and otherwise null. */
    private @Nullable String whyStuck(String mode) {
        History history = context.history();
        int failures = 0;
        String error = null;
        for (int i = history.size() - 1; i >= 0; i--) {
            if (mode.equals(history.mode(i)) && TrafficKinds.isWrite(kind, history, i)) {
                if (history.outcome(i) == Outcome.OK) {
                    return failures < context.system().members().size()
                            ? null
                            : "no " + mode + " transaction commits a write to the workload's keys: " + error;
                }
                error = failures++ == 0 ? history.error(i) : error;
            }
        }
        return null;
    }

    /**
     * Writes each key that owes a write. Only the repeated attempts count against the deadline, so that a slow store is
     * not blamed for the number of keys.
     */
    private Results writeAgain(WorkloadState state) throws InterruptedException {
        nodes.addAll(context.system().members());
        long deadline = System.nanoTime()
                + context.settleWithin().plus(ReadBack.READING).toNanos();
        try (Session session = Session.closing(context, nodes.get(0), new SplittableRandom(0))) {
            for (Owed owed : owed(state)) {
                if (System.nanoTime() - deadline > 0 || context.isInterrupted()) {
                    return Results.of(
                            Checks.FINAL_WRITES, Effect.CHECK_NOT_MADE, "there was no time to write every used key");
                }
                String refusal = context.settle(() -> refusal(state, owed, session));
                if (refusal != null) {
                    return Results.late(Checks.FINAL_WRITES, Results.notRecovered(refusal));
                }
            }
        }
        return Results.NONE;
    }

    /**
     * Returns the keys that owe a write. A key owes no write if its latest was acknowledged and began after the last
     * fault, or if its mode has never committed one. The keys that failed most come first, and then those that were
     * used last.
     */
    private List<Owed> owed(WorkloadState state) {
        Map<String, Owed> owed = new LinkedHashMap<>();
        Set<@Nullable String> committing = new HashSet<>();
        for (int i = 0; i < ofClients.size(); i++) {
            // A transaction's mismatch may be a conflict with a lock that is never released.
            boolean isMismatch =
                    ofClients.mode(i) == null && (ofClients.refused(i) || Reply.MISMATCH.equals(ofClients.error(i)));
            if (isMismatch || !TrafficKinds.isWrite(kind, ofClients, i)) {
                continue;
            }
            Operation write = ofClients.operation(i);
            boolean isOk = write.outcome() == Outcome.OK;
            boolean isServed = isOk && ofClients.invokedNanos(i) > context.disturbedNanos();
            if (isOk) {
                committing.add(write.mode());
            }
            for (Request again : state.writeAgain(context, write, number)) {
                owed.compute(
                        again.key(),
                        (key, before) -> isServed
                                ? null
                                : new Owed(key, write, isOk ? 0 : before == null ? 1 : before.failures + 1));
            }
        }
        long inUse = (long) context.workload().keys() * committing.size();
        return owed.values().stream()
                .filter(key -> committing.contains(key.latest.mode()))
                .sorted(Comparator.comparingInt(Owed::failures)
                        .thenComparingInt(key -> key.latest.index())
                        .reversed())
                .limit(Math.min(MOST, inUse + SPARE))
                .toList();
    }

    private Reply sendAside(ClientSession at, Request write) {
        return context.otherReads()
                .record(ClientSession.Invocation.of(write), at.node(), () -> at.send(write), Reply::result);
    }

    /** Returns why no node accepts the write, or null if some node does. That node is asked first for the next key. */
    private @Nullable String refusal(WorkloadState state, Owed owed, Session session) {
        String error = null;
        for (int left = nodes.size(); left > 0 && !context.isInterrupted(); left--) {
            Request write = state.writeAgain(context, owed.latest, ++number).stream()
                    .filter(request -> request.key().equals(owed.key))
                    .findFirst()
                    .orElseThrow();
            ClientSession at = session.at(nodes.get(0));
            // Only the history of registers gets further reads. Other checkers would miss the write in the final ones.
            Reply reply = kind.isOfRegisters() ? at.execute(write) : sendAside(at, write);
            // Clients that only compare and set gain nothing from a key that takes plain writes.
            if (reply.outcome() == Outcome.OK
                    && owed.failures > 0
                    && !kind.isOfRegisters()
                    && kind.needs().contains(Capability.CAS)
                    && write instanceof Request.Write plain) {
                write = new Request.Cas(plain.key(), plain.value(), plain.value());
                reply = sendAside(at, write);
            }
            // A lock may still be held, and an earlier attempt may have changed the value since.
            boolean mayMismatch = write instanceof Request.Acquire || write instanceof Request.Cas;
            if (reply.outcome() == Outcome.OK || (mayMismatch && reply.decided())) {
                return null;
            }
            error = reply.isUnsupported() ? error : String.valueOf(reply.error());
            Collections.rotate(nodes, -1);
        }
        return error == null ? null : "no node accepts a write of " + owed.key + ": " + error;
    }
}
