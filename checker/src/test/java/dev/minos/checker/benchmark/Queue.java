package dev.minos.checker.benchmark;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A queue that is drained at the end. The violation is a lost element. */
final class Queue implements SimulatedObject {
    private final Deque<Object> elements = new ArrayDeque<>();
    private final long values;
    private long enqueued;

    /** @param values how many different elements there are; with {@code Long.MAX_VALUE}, none is repeated */
    Queue(long values) {
        this.values = values;
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        return random.nextBoolean()
                ? new Call("dequeue", null)
                : new Call("enqueue", values == Long.MAX_VALUE ? enqueued++ : random.nextLong(values));
    }

    @Override
    public @Nullable Object apply(Call call) {
        if (call.argument != null) {
            elements.add(call.argument);
            return null;
        }
        return call.f.equals("drain") ? List.copyOf(elements) : elements.poll();
    }

    @Override
    public List<Call> violation() {
        return List.of(new Call("enqueue", -1L));
    }

    @Override
    public List<Call> finalRequests() {
        return List.of(new Call("drain", null));
    }
}
