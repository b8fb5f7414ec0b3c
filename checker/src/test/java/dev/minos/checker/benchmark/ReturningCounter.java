package dev.minos.checker.benchmark;

import java.util.List;
import java.util.SplittableRandom;

/** A counter whose adds return its value. The violation is an add that is lost. */
final class ReturningCounter implements SimulatedObject {
    private final boolean returnsNew;
    private final int greatestAdd;
    private long count;

    ReturningCounter(boolean returnsNew, int greatestAdd) {
        this.returnsNew = returnsNew;
        this.greatestAdd = greatestAdd;
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        return random.nextInt(4) == 0 ? new Call("read", null) : new Call("add", random.nextLong(greatestAdd) + 1);
    }

    @Override
    public Object apply(Call call) {
        long previous = count;
        count += call.argument instanceof Long delta ? delta : 0;
        return returnsNew ? count : previous;
    }

    @Override
    public List<Call> violation() {
        return List.of(
                new Call("add", 1L).returning(returnsNew ? count + 1 : count), new Call("read", null).returning(count));
    }
}
