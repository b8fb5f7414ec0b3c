package dev.minos.checker.benchmark;

import dev.minos.checker.benchmark.Simulation.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A set. A read returns all of it, so the number of reads does not grow with the history. */
final class GrowingSet implements SimulatedObject {
    private static final int READS = 10;

    private final List<Object> elements = new ArrayList<>();
    private final int betweenReads;
    private long requests;

    GrowingSet(Shape shape) {
        betweenReads = Math.max(2, shape.operations() / READS);
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        return ++requests % betweenReads == 0 ? new Call("read", null) : new Call("add", requests);
    }

    @Override
    public @Nullable Object apply(Call call) {
        if (call.argument == null) {
            return List.copyOf(elements);
        }
        elements.add(call.argument);
        return null;
    }

    @Override
    public List<Call> violation() {
        return List.of(new Call("add", -1L));
    }

    @Override
    public List<Call> finalRequests() {
        return List.of(new Call("read", null));
    }
}
