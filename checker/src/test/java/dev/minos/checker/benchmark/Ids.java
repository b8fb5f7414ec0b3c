package dev.minos.checker.benchmark;

import java.util.List;
import java.util.SplittableRandom;

/** A generator of unique ids. */
final class Ids implements SimulatedObject {
    private long last;

    @Override
    public Call request(int client, SplittableRandom random) {
        return new Call("generate", null);
    }

    @Override
    public Object apply(Call call) {
        return ++last;
    }

    @Override
    public List<Call> violation() {
        return List.of(new Call("generate", null).returning(last));
    }
}
