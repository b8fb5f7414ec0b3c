package dev.minos.scenario.internal.describe.workload;

import dev.minos.checker.internal.model.AppendModel;
import dev.minos.fault.internal.support.Threads;
import dev.minos.history.Operation;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.state.Copy;
import dev.minos.scenario.internal.describe.state.RetryState;
import dev.minos.scenario.internal.describe.workload.access.RepeatedWrite;
import dev.minos.scenario.internal.describe.workload.access.Retries;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A client that acts as if it had missed acknowledgements. It repeats a write while the first send is under way, at once, or
 * after seconds in which faults begin and end, and at any node. In between, a copy of its previous write may arrive late. An
 * instance belongs to one thread.
 */
final class RetryClient implements WorkloadClients.Client {
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(6);

    /** No election or flaky network refuses a copy at every node, and accepts the next write, this many times in a row. */
    private static final int REFUSALS = 10;

    private final WorkloadRun run;
    private final ClientSession session;
    private final SplittableRandom random;
    private final List<String> kinds;
    private final RegisterKeys registers;
    private final RegisterKeys logs;
    private final Retries store;

    /** Another client of the store, which reads and overwrites a key while this client's write is open. */
    private final ClientSession rival;

    private final Retries rivalStore;
    private final Map<String, SystemClient> secondConnections = new HashMap<>();
    private @Nullable RepeatedWrite previous;
    private int values;

    /** @param kinds the kinds of write that the store applies once */
    RetryClient(WorkloadRun run, ClientSession session, List<String> kinds, RegisterKeys registers, RegisterKeys logs) {
        this.run = run;
        this.session = session;
        this.kinds = kinds;
        this.registers = registers;
        this.logs = logs;
        random = session.random();
        store = new Retries(run, session);
        rival = session.newProcess();
        rivalStore = new Retries(run, rival);
    }

    @Override
    public Reply perform(OperationKind operation) {
        String f = kinds.contains(operation.name())
                ? operation.name()
                : kinds.isEmpty() ? Operation.WRITE : kinds.get(random.nextInt(kinds.size()));
        RegisterKeys keys = f.equals(AppendModel.APPEND) ? logs : registers;
        String prefix = f.equals(AppendModel.APPEND) ? RetryState.PREFIX : "";
        int slot = random.nextInt(run.workload().keys());
        String mode = operation.mode();
        if (mode != null) {
            return session.execute(new Request.Read(prefix + keys.toRead(slot, random), mode));
        }
        Request write = write(f, prefix + keys.toWrite(slot));
        keys.written(slot);
        if (kinds.isEmpty()) {
            return session.execute(write);
        }
        boolean isHeld = operation.is(RetryWorkload.HELD);
        Reply reply = session.record(ClientSession.Invocation.of(write), () -> send(write, isHeld), any -> null);
        if (reply.decided()) {
            read(write.key());
        }
        return reply;
    }

    private Request write(String f, String key) {
        return switch (f) {
            case AppendModel.APPEND -> new Request.Append(key, value() + RetryState.END);
            case Operation.CAS -> {
                String current = read(key).value();
                yield current == null ? new Request.Write(key, value()) : new Request.Cas(key, current, value());
            }
            default -> new Request.Write(key, value());
        };
    }

    private String value() {
        return session.number() + "-" + ++values;
    }

    private Reply send(Request request, boolean isHeld) {
        long begunNanos = System.nanoTime();
        if (!kinds.contains(request.f())) {
            return store.once(request);
        }
        RepeatedWrite write = store.begin(request);
        if (random.nextInt(3) == 0) {
            sendTwiceAtOnce(write);
        }
        if (!write.outcome().decided()) {
            store.decide(write);
        }
        if (write.outcome().decided() && (isHeld || random.nextBoolean())) {
            repeat(write, isHeld, begunNanos);
        }
        if (write.sends().size() > 1) {
            record(write, begunNanos);
            previous = write.outcome().decided() ? write : previous;
        }
        return write.outcome();
    }

    private void sendTwiceAtOnce(RepeatedWrite write) {
        ClientSession first = anyNode();
        String node = (random.nextBoolean() ? first : anyNode()).node();
        SystemClient connection = secondConnections.computeIfAbsent(
                node, name -> run.system().client(name, run.workload().timeout()));
        CompletableFuture<Reply> second = CompletableFuture.supplyAsync(
                () -> write.send(node, connection::execute),
                task -> Threads.daemon("second-send", task).start());
        write.send(first);
        second.join();
    }

    private void repeat(RepeatedWrite write, boolean isHeld, long begunNanos) {
        Request request = write.request();
        if (!(request instanceof Request.Append)) {
            // A second effect shows only if the value has been seen, and then replaced.
            read(request.key());
            Request other = new Request.Write(request.key(), value());
            rival.record(ClientSession.Invocation.of(other), () -> rivalStore.once(other), any -> null);
        }
        if (isHeld) {
            Duration longest =
                    Collections.min(List.of(LONGEST_HOLD, write.timeLeft().dividedBy(2)));
            session.pause(Duration.ofNanos((long) (longest.toNanos() * random.nextDouble())));
        }
        if (previous != null && previous.isRemembered() && random.nextInt(3) == 0) {
            previous.send(anyNode());
            record(previous, begunNanos);
            read(previous.request().key());
        }
        decideAgain(write);
    }

    /** Sends a decided write until the store decides it again, or keeps refusing it while it accepts new writes. */
    private void decideAgain(RepeatedWrite write) {
        int refusals = 0;
        while (refusals < REFUSALS) {
            int sends = write.sends().size();
            if (store.tryEachNode(write, random.nextInt(run.system().nodes().size()))) {
                return;
            }
            refusals = write.sends().size() == sends && acceptsNewWrite() ? refusals + 1 : 0;
        }
        write.countRefusal();
    }

    private boolean acceptsNewWrite() {
        Request other = new Request.Write(registers.toWrite(0), value());
        return rival.record(ClientSession.Invocation.of(other), () -> rivalStore.plain(other), any -> null)
                .decided();
    }

    /** Adds a write's sends to the operation that began at this time. */
    private static void record(RepeatedWrite write, long begunNanos) {
        Request request = write.request();
        String value = request instanceof Request.Cas cas ? cas.value() : String.valueOf(request.argument());
        Copy.record(value, write.sends(), begunNanos);
    }

    private Reply read(String key) {
        return rivalStore.read(new Request.Read(key, run.workload().strongestMode()), Reply::value);
    }

    private ClientSession anyNode() {
        return store.node(random.nextInt(run.system().nodes().size()));
    }

    @Override
    public void close() {
        secondConnections.values().forEach(SystemClient::close);
    }
}
