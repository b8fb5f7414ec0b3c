package dev.minos.fault;

import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import java.util.List;

/** One of the store's own operations, by the name that its system file gives it: {@code admin compact leader}. */
public record AdminFault(String operation, Target target) implements Fault {
    public AdminFault {
        // Shrinking replaces the names of nodes and of the leader wherever they stand in a line.
        if (!operation.matches("(?!(first-)?leader$)[a-z]+(-[a-z]+)*")) {
            throw new IllegalArgumentException("'" + operation
                    + "' is not a valid name for an operation: use lower-case letters and dashes, but not 'leader'");
        }
    }

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        return "admin " + operation + " " + target.text();
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new AdminFault(operation, Target.of(target.resolve(scope).toArray(String[]::new)));
    }

    /** A cluster that has the operation binds it in {@link Cluster#effect}. */
    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        throw new CannotInjectException("this cluster has no operation '" + operation + "'");
    }
}
