package dev.minos.checker.benchmark;

import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A counter that only grows. The violation is a lost add. */
final class Counter implements SimulatedObject {
    private final int greatestAdd;
    private long count;
    private long attempted;

    Counter(int greatestAdd) {
        this.greatestAdd = greatestAdd;
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        if (random.nextBoolean()) {
            return new Call("read", null);
        }
        long delta = random.nextLong(greatestAdd) + 1;
        attempted += delta;
        return new Call("add", delta);
    }

    @Override
    public @Nullable Object apply(Call call) {
        if (call.argument instanceof Long delta) {
            count += delta;
            return null;
        }
        return count;
    }

    /** Where adds differ, the lost one is too large for the bounds of any indeterminate ones. */
    @Override
    public List<Call> violation() {
        return List.of(
                new Call("read", null).returning(count),
                new Call("add", greatestAdd == 1 ? 1 : attempted),
                new Call("read", null).returning(count));
    }

    @Override
    public List<Call> finalRequests() {
        return List.of(new Call("read", null));
    }
}
