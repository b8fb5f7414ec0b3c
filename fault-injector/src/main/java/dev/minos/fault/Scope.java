package dev.minos.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What an intent such as "isolate leader" is resolved against.
 *
 * @param leader tells who leads at the moment, null when nobody does; asked only by an intent that means it
 */
public record Scope(List<String> nodes, Supplier<@Nullable String> leader, Random random) {

    public Scope {
        nodes = List.copyOf(nodes);
    }

    /** A scope for faults that are resolved: nothing is drawn any more. */
    static Scope of(Cluster cluster) {
        return new Scope(cluster.nodes(), () -> null, new Random(0));
    }

    /** The leader, or the reason why nothing can be aimed at it. */
    public String theLeader() throws CannotInjectException {
        String now = leader.get();
        if (now == null) {
            throw new CannotInjectException("no node reports that it is the leader");
        }
        return now;
    }

    List<String> shuffled() {
        List<String> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        return order;
    }
}
