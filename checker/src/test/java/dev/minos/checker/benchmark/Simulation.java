package dev.minos.checker.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Concurrent clients of one object. Each operation takes effect at a random moment while it is open. */
final class Simulation {
    static final int CLIENTS = 10;

    private static final Set<String> MAY_TIME_OUT =
            Set.of("write", "cas", "append", "add", "inc", "enqueue", "send", "txn", "transfer");

    /** @param indeterminatePercent the share of updates that time out; half of those take effect */
    record Shape(int operations, double indeterminatePercent, long seed) {}

    /** An invocation or a completion. */
    record Event(Call call, boolean invokes) {}

    private final SimulatedObject object;
    private final Shape shape;
    private final SplittableRandom random;
    private final List<Event> events = new ArrayList<>();
    private final @Nullable Call[] open = new Call[CLIENTS];
    private final int[] processes = IntStream.range(0, CLIENTS).toArray();
    private int invoked;
    private long nowNanos;

    private Simulation(Workload workload, Shape shape) {
        this.object = workload.object().apply(shape);
        this.shape = shape;
        this.random = new SplittableRandom(shape.seed());
    }

    static List<Event> valid(Workload workload, Shape shape) {
        return new Simulation(workload, shape).finish();
    }

    /** The violation comes after three quarters of the operations. */
    static List<Event> violated(Workload workload, Shape shape) {
        Simulation simulation = new Simulation(workload, shape);
        simulation.runUntil(shape.operations() / 4 * 3);
        for (Call call : simulation.object.violation()) {
            simulation.invoke(call.client, call);
            simulation.complete(call);
        }
        return simulation.finish();
    }

    private List<Event> finish() {
        runUntil(shape.operations());
        for (Call call : object.finalRequests()) {
            invoke(call.client, call);
            complete(call.returning(object.apply(call)));
        }
        return events;
    }

    private void runUntil(int operations) {
        while (invoked < operations || events.size() < 2 * invoked) {
            int client = random.nextInt(CLIENTS);
            Call call = open[client];
            if (call == null) {
                if (invoked < operations) {
                    invoke(client, object.request(client, random));
                }
            } else if (call.isApplied) {
                complete(call);
            } else {
                apply(call);
            }
        }
    }

    private void invoke(int client, Call call) {
        call.client = client;
        call.process = processes[client];
        call.startNanos = tick();
        open[client] = call;
        invoked++;
        events.add(new Event(call, true));
    }

    private void apply(Call call) {
        call.isApplied = true;
        call.isIndeterminate = MAY_TIME_OUT.contains(call.f) && random.nextDouble(100) < shape.indeterminatePercent();
        if (!call.isIndeterminate) {
            call.result = object.apply(call);
        } else if (random.nextBoolean()) {
            object.apply(call);
        }
    }

    private void complete(Call call) {
        call.endNanos = tick();
        open[call.client] = null;
        processes[call.client] += call.isIndeterminate ? CLIENTS : 0;
        events.add(new Event(call, false));
    }

    private long tick() {
        nowNanos += random.nextInt(1, 100_000);
        return nowNanos;
    }
}
