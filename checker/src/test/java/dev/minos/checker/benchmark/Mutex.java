package dev.minos.checker.benchmark;

import java.util.List;
import java.util.SplittableRandom;

/** A lock that refuses an acquire while it is held. */
final class Mutex implements SimulatedObject {
    private int holder = -1;

    @Override
    public Call request(int client, SplittableRandom random) {
        return new Call(client == holder ? "release" : "acquire", null);
    }

    @Override
    public Object apply(Call call) {
        boolean releases = call.f.equals("release");
        if (!releases && holder >= 0) {
            return false;
        }
        holder = releases ? -1 : call.client;
        return true;
    }

    @Override
    public List<Call> violation() {
        Call second = new Call("acquire", null).returning(true);
        second.client = 1;
        holder = 1;
        return List.of(new Call("acquire", null).returning(true), second);
    }
}
