package dev.minos.scenario.internal.execute;

import dev.minos.history.Outcome;
import dev.minos.scenario.internal.describe.state.SmallRequests;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Logs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Writes and reads new keys that all hold a mark, which is a number that the store has not seen. An instance belongs to
 * one thread.
 */
final class MarkedKeys implements AutoCloseable {
    /** The number of keys, which is enough for every shard of a cluster to have one. */
    static final int KEYS = 16;

    private static final long AGE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long RETRY_NANOS = Duration.ofMillis(50).toNanos();

    private final SystemUnderTest system;
    private final Duration patience;
    private final BooleanSupplier stopped;
    private final String mode;
    private final List<String> nodes;
    private final Map<String, SystemClient> clients = new HashMap<>();

    MarkedKeys(SystemUnderTest system, Duration patience, BooleanSupplier stopped) {
        this.system = system;
        this.patience = patience;
        this.stopped = stopped;
        this.mode = system.readModes().get(0).name();
        this.nodes = new ArrayList<>(system.members());
    }

    /** Returns a mark of nine digits. The seed must not decide it, since a file may have the keys of an earlier command. */
    static long newMark() {
        return 100_000_000L + Math.floorMod(System.nanoTime(), 900_000_000L);
    }

    /** Writes the keys of a new mark, and waits until a read shows each. */
    void write(long mark) throws IOException {
        for (int i = 0; i < KEYS; i++) {
            write(mark, i);
            if (i == KEYS / 2) {
                // A store may write its log late, or delete it at a checkpoint, so both old and recent keys are needed.
                LockSupport.parkNanos(AGE_NANOS);
            }
        }
    }

    private void write(long mark, int number) throws IOException {
        await(writeOf(key(mark, number), mark), reply -> true);
        await(readOf(key(mark, number)), reply -> shows(reply, mark));
    }

    /** Counts the keys of the mark that still hold it. */
    int intact(long mark) throws IOException {
        // A store may respond before it has recovered its old keys, but it shows a new key only after that.
        write(newMark(), 0);
        int intact = 0;
        for (int i = 0; i < KEYS; i++) {
            intact += shows(await(readOf(key(mark, i)), reply -> true), mark) ? 1 : 0;
        }
        return intact;
    }

    private static String key(long mark, int number) {
        return ClientContext.PROBE_PREFIX + (mark + 1 + number);
    }

    private static boolean shows(Reply read, long mark) {
        return String.valueOf(read.result()).contains(String.valueOf(mark));
    }

    private Request writeOf(String key, long mark) {
        Set<Capability> has = system.capabilities();
        if (has.contains(Logs.ONLY)) {
            return new Logs.Send(key, mark, null);
        }
        return has.contains(Capability.TRANSACTIONS_ONLY)
                ? new Transaction(List.of(Transaction.Step.write(key, mark)), mode)
                : new Request.Write(key, String.valueOf(mark));
    }

    private Request readOf(String key) {
        return system.capabilities().contains(Logs.ONLY)
                ? new Logs.Poll(key, 0, mode)
                : SmallRequests.read(system, key, mode);
    }

    /** Sends the request to one node after another, until it succeeds with a wanted reply. */
    private Reply await(Request request, Predicate<Reply> isWanted) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            Reply reply = clients.computeIfAbsent(nodes.get(0), node -> system.client(node, TIMEOUT))
                    .execute(request);
            if (reply.outcome() == Outcome.OK && isWanted.test(reply)) {
                return reply;
            }
            if (reply.isUnsupported() || stopped.getAsBoolean() || System.nanoTime() - deadline > 0) {
                throw new IOException("the " + request.f() + " of " + request.key() + " failed: "
                        + Objects.requireNonNullElse(reply.error(), "it does not return what was written"));
            }
            Collections.rotate(nodes, -1);
            LockSupport.parkNanos(RETRY_NANOS);
        }
    }

    @Override
    public void close() {
        clients.values().forEach(SystemClient::close);
    }
}
