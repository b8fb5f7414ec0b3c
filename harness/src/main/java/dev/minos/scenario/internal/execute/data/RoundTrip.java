package dev.minos.scenario.internal.execute.data;

import dev.minos.fault.internal.support.Waiting;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Kind;
import dev.minos.system.internal.spi.ValueSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Stores padded values under new keys of a healthy cluster, and reads them back. An instance belongs to one thread. */
public final class RoundTrip implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration RECOVERY = Duration.ofSeconds(10);
    private static final int MOST_FAILED_READS = 3;

    private final SystemUnderTest system;
    private final String mode;
    private final List<String> nodes;
    private final Map<String, SystemClient> clients = new HashMap<>();

    /** How values are changed. Each way may have its own limit, or take only numbers. */
    public enum Way {
        WRITE,
        CAS,
        TXN_WRITE,
        TXN_ADD,
        TXN_APPEND
    }

    enum Result {
        INTACT,
        DAMAGED,
        REFUSED
    }

    RoundTrip(SystemUnderTest system) {
        this.system = system;
        this.mode = system.readModes().get(0).name();
        this.nodes = new ArrayList<>(system.members());
    }

    /**
     * Tries again after a refusal, which may have had another cause.
     *
     * @param bytes of a value, or of a whole list; 0 for no padding
     * @param keys how many a transaction changes
     */
    Result of(Way way, int bytes, int keys) throws InterruptedException {
        int each = way == Way.TXN_APPEND ? Math.max(0, bytes / 2 - 1) : bytes;
        Result result = Result.REFUSED;
        for (int left = Math.max(2, nodes.size()); left > 0 && result == Result.REFUSED; left--) {
            result = attempt(way, new ValueSize(each, each), keys);
        }
        return result;
    }

    /** Returns whether no node has crashed, and all are ready or soon will be. */
    boolean isWhole() {
        return Waiting.until(() -> !system.crashes().isEmpty() || system.isReady(), RECOVERY)
                && system.crashes().isEmpty();
    }

    private Result attempt(Way way, ValueSize size, int keys) throws InterruptedException {
        String key = ClientContext.PROBE_PREFIX + Long.toUnsignedString(System.nanoTime());
        if (way == Way.WRITE || way == Way.CAS) {
            Request read = new Request.Read(key, mode);
            Result first = change(new Request.Write(key, "1"), read, "1", size);
            return first == Result.INTACT && way == Way.CAS
                    ? change(new Request.Cas(key, "1", "2"), read, "2", size)
                    : first;
        }
        boolean ofLists = way == Way.TXN_APPEND;
        Request read = txn(ofLists ? Kind.READ_LIST : Kind.READ, key, keys, 0);
        Object one = Collections.nCopies(keys, ofLists ? List.of(1L) : 1L);
        Object both = Collections.nCopies(keys, ofLists ? List.of(1L, 2L) : 3L);
        Result first = change(txn(ofLists ? Kind.APPEND : Kind.WRITE, key, keys, 1), read, one, size);
        return first == Result.INTACT && way != Way.TXN_WRITE
                ? change(txn(ofLists ? Kind.APPEND : Kind.ADD, key, keys, 2), read, both, size)
                : first;
    }

    private Request txn(Kind kind, String key, int keys, long value) {
        return new Transaction(
                IntStream.range(0, keys)
                        .mapToObj(i -> new Transaction.Step(kind, key + i, value))
                        .toList(),
                mode);
    }

    /** Waits for the expected result, because even the strongest mode may lag. */
    private Result change(Request change, Request read, Object expected, ValueSize size) throws InterruptedException {
        Reply reply = send(PaddedValues.padded(change, size));
        if (reply.outcome() != Outcome.OK) {
            return Result.REFUSED;
        }
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (int failures = 0; failures < MOST_FAILED_READS && System.nanoTime() - deadline < 0; ) {
            reply = send(read);
            failures += reply.outcome() == Outcome.OK ? 0 : 1;
            Object found = PaddedValues.plain(reply, size).result();
            if (expected.equals(found)) {
                // A client that stores numbers may ignore the size.
                return size.pads() && expected.equals(reply.result()) ? Result.REFUSED : Result.INTACT;
            }
            if (ValueSize.damageIn(found).isPresent()) {
                return Result.DAMAGED;
            }
            Thread.sleep(20);
        }
        // A value that was acknowledged and cannot be read is no refusal.
        return Result.DAMAGED;
    }

    /** Sends a request to the nodes in turn. Only a definite failure lets the next node have the same request. */
    private Reply send(Request request) {
        for (int left = nodes.size(); ; ) {
            Reply reply = clients.computeIfAbsent(nodes.get(0), node -> system.client(node, PATIENCE))
                    .execute(request);
            Collections.rotate(nodes, reply.outcome() == Outcome.OK ? 0 : -1);
            if (reply.outcome() != Outcome.FAIL || --left == 0) {
                return reply;
            }
        }
    }

    @Override
    public void close() {
        clients.values().forEach(SystemClient::close);
    }
}
