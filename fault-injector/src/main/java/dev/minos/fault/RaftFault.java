package dev.minos.fault;

import dev.minos.fault.internal.effect.RaftEffect;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A Raft operation, such as a membership change, used as a fault. */
public record RaftFault(Verb verb, Target target) implements Fault {

    /** What is done, and what healing means. */
    public enum Verb {
        /**
         * The leadership moves to one of the nodes, other than the current leader unless that is named; nothing to
         * heal.
         */
        TRANSFER,
        /** Spare nodes that are not members join with an empty directory; nothing to heal. */
        ADD,
        /** The nodes are removed from the group and killed; healed by joining again, each with an empty directory. */
        REMOVE,
        /** The nodes are removed, and join again at once with an empty directory; nothing to heal. */
        REPLACE,
        /** The nodes take a snapshot; nothing to heal. */
        SNAPSHOT,
        /** The nodes take a snapshot and drop the log up to it; nothing to heal. */
        PURGE;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        return verb.text() + " " + target.text();
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        List<String> nodes = target.resolve(scope);
        return new RaftFault(
                verb,
                verb == Verb.TRANSFER ? Target.of(successor(scope, nodes)) : Target.of(nodes.toArray(String[]::new)));
    }

    /** Anybody but the leader of the moment, unless it is asked for by its name. */
    private String successor(Scope scope, List<String> nodes) throws CannotInjectException {
        if (target instanceof Target.Named && nodes.size() == 1) {
            return nodes.get(0);
        }
        List<String> others = new ArrayList<>(nodes.size() > 1 ? nodes : scope.nodes());
        others.remove(scope.theLeader());
        if (others.isEmpty()) {
            throw new CannotInjectException("there is no other node to transfer the leadership to");
        }
        return others.get(scope.random().nextInt(others.size()));
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        RaftControl raft = cluster.raft();
        if (raft == null) {
            throw new CannotInjectException("this cluster does not support '" + verb.text() + "'");
        }
        return new RaftEffect(cluster, raft, verb, target.resolve(Scope.of(cluster)));
    }
}
