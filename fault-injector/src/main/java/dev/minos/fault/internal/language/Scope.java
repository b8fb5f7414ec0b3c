package dev.minos.fault.internal.language;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What an intent such as "isolate leader" is resolved against.
 *
 * @param leader supplies the current leader, or null if there is none; called only for an intent that refers to the
 *     leader
 * @param aliases gives the node that an {@link Alias} stands for, or null if there is none
 */
public record Scope(
        List<String> nodes,
        Supplier<@Nullable String> leader,
        Random random,
        Function<String, @Nullable String> aliases) {

    public Scope {
        nodes = List.copyOf(nodes);
    }

    /** A scope in which no alias names a node. */
    public Scope(List<String> nodes, Supplier<@Nullable String> leader, Random random) {
        this(nodes, leader, random, alias -> null);
    }

    /** A scope for resolved faults, which make no more random choices. */
    public static Scope of(Cluster cluster) {
        return new Scope(cluster.nodes(), () -> null, new Random(0));
    }

    /** The leader; fails with the reason if there is none to target. */
    public String theLeader() throws CannotInjectException {
        String now = leader.get();
        if (now == null) {
            throw new CannotInjectException("no node reports that it is the leader");
        }
        return now;
    }

    public List<String> shuffled() {
        List<String> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        return order;
    }
}
