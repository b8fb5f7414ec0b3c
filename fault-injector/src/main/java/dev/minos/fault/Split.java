package dev.minos.fault;

import dev.minos.fault.internal.language.Grudges;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** A partition by its shape; nodes are assigned at random when it is injected. */
public record Split(Shape shape) implements Fault {

    /** The shapes of {@link Grudges}. */
    public enum Shape {
        /** Two groups, the smaller by at most one. */
        HALVES,
        /** Two halves, and one node that talks to both. */
        BRIDGE,
        /** Every node reaches a majority, and no two nodes the same one. */
        RING,
        /** The largest minority that contains the leader. */
        LEADER_MINORITY;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static boolean isShape(String text) {
        return Arrays.stream(Shape.values()).anyMatch(shape -> shape.text().equals(text));
    }

    @Override
    public List<Target> targets() {
        return List.of(
                switch (shape) {
                    case HALVES -> Target.Role.MINORITY;
                    case BRIDGE, RING -> Target.Role.ALL;
                    case LEADER_MINORITY -> Target.Role.LEADER;
                });
    }

    @Override
    public String line() {
        return "partition " + shape.text();
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        List<String> nodes = scope.shuffled();
        try {
            return switch (shape) {
                case HALVES -> Partition.of(Grudges.halves(nodes)).resolve(scope);
                case BRIDGE -> LinkFault.cut(Grudges.bridge(nodes));
                case RING -> LinkFault.cut(Grudges.majoritiesRing(nodes));
                case LEADER_MINORITY ->
                    Partition.of(Grudges.minorityWith(nodes, scope.theLeader())).resolve(scope);
            };
        } catch (IllegalArgumentException tooFew) {
            throw new CannotInjectException(String.valueOf(tooFew.getMessage()));
        }
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        throw new CannotInjectException("'" + line() + "' is not resolved");
    }
}
