package dev.minos.search.strategy;

import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import java.util.ArrayList;
import java.util.List;

/** Registers and transactions get a moment of contention without a fault, together if they can share a cluster. */
public final class Bursts implements Strategy.First {
    private final List<String> waiting;

    public Bursts(List<String> workloads) {
        waiting = new ArrayList<>(workloads);
    }

    @Override
    public String name() {
        return "bursts";
    }

    @Override
    public boolean isDue(DrawContext context) {
        return !waiting.isEmpty()
                && !context.isSingleNode()
                && context.workloads().containsAll(waiting);
    }

    @Override
    public Draft draw(DrawContext context) {
        List<String> together = waiting.stream().filter(context::canAccompany).toList();
        List<String> taken = together.isEmpty() ? List.of(waiting.get(0)) : together;
        waiting.removeAll(taken);
        return new Draft(TrafficProfile.BURST, List.of(), taken);
    }

    @Override
    public void postponed(Draft own) {
        waiting.addAll(own.workloads());
    }
}
