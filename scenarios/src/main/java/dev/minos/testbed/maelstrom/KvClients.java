package dev.minos.testbed.maelstrom;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The clients of {@code lin-kv}. No value is written twice, which lets the checker name the write that a read saw. A key
 * is replaced after some writes, so that absent keys are tested all the time. Safe for use by many threads.
 */
final class KvClients implements WorkloadClients {
    /** The final reads go from the newest key to the oldest for this long. */
    private static final Duration FINAL_READS = Duration.ofSeconds(3);

    private final WorkloadRun run;
    private final int writesPerKey;
    private final List<Key> live = new ArrayList<>();
    private int keys;
    private long values;

    private static final class Key {
        final String name;
        int writes;

        /** The last two values that any client saw. No client writes 0. */
        String latest = "0";

        String previous = "0";

        Key(int number) {
            this.name = "k" + number;
        }
    }

    KvClients(WorkloadRun run, int writesPerKey) {
        this.run = run;
        this.writesPerKey = writesPerKey;
        while (keys < run.workload().keys()) {
            live.add(new Key(keys++));
        }
    }

    @Override
    public Client client(ClientSession session) {
        return operation -> {
            Key key = pick(session.random());
            Request request = request(operation, key, session.random());
            Reply reply = session.execute(request);
            learn(key, request, reply);
            return reply;
        };
    }

    private synchronized Key pick(SplittableRandom random) {
        int slot = random.nextInt(live.size());
        if (live.get(slot).writes >= writesPerKey) {
            live.set(slot, new Key(keys++));
        }
        return live.get(slot);
    }

    private synchronized Request request(OperationKind operation, Key key, SplittableRandom random) {
        if (operation.isRead()) {
            return new Request.Read(key.name, Objects.requireNonNull(operation.mode()));
        }
        String value = Long.toString(++values);
        return operation.is("cas")
                ? new Request.Cas(key.name, random.nextInt(4) == 0 ? key.previous : key.latest, value)
                : new Request.Write(key.name, value);
    }

    /** Failed writes do not use up a key. */
    private synchronized void learn(Key key, Request request, Reply reply) {
        key.writes += request.changes() && reply.outcome() != Outcome.FAIL ? 1 : 0;
        String value = reply.outcome() == Outcome.OK ? valueAfter(request, reply) : null;
        if (value != null && value.matches("\\d{1,18}") && !value.equals(key.latest)) {
            key.previous = key.latest;
            key.latest = value;
        }
    }

    private static @Nullable String valueAfter(Request request, Reply reply) {
        if (request instanceof Request.Write write) {
            return write.value();
        }
        return request instanceof Request.Cas cas ? cas.value() : reply.value();
    }

    private synchronized int keys() {
        return keys;
    }

    /** One node that serves is enough: followers need not forward requests. */
    @Override
    public List<String> finish(ClientSession session) throws InterruptedException {
        List<String> nodes = new ArrayList<>(run.system().members());
        long since = 0;
        for (int number = keys() - 1; number >= 0 && !run.isInterrupted(); number--) {
            Request read = new Request.Read("k" + number, run.workload().strongestMode());
            String error = run.settle(() -> atAnyNode(session, nodes, read));
            if (error != null) {
                return List.of(run.notRecovered("no node serves a read: " + error));
            }
            since = since == 0 ? System.nanoTime() : since;
            if (System.nanoTime() - since > FINAL_READS.toNanos()) {
                break;
            }
        }
        return List.of();
    }

    /** Returns null after a success, and moves its node to the front; otherwise the last error. */
    private @Nullable String atAnyNode(ClientSession session, List<String> nodes, Request read) {
        String error = null;
        for (String node : List.copyOf(nodes)) {
            Reply reply = session.at(node).execute(read);
            if (reply.outcome() == Outcome.OK || run.isInterrupted()) {
                nodes.remove(node);
                nodes.add(0, node);
                return null;
            }
            error = reply.error();
        }
        return error;
    }
}
