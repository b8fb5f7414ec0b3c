package dev.minos.fault;

import dev.minos.fault.internal.effect.ScarcityEffect;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import java.util.List;

/** Resource limits on nodes: {@code nice n3 19}, {@code cpu n3 20%}, {@code memory n3 64MB}. */
public record ScarcityFault(Target target, Scarcity scarcity) implements Fault {

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        return scarcity.verb() + " " + target.text() + " " + scarcity.parameters();
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new ScarcityFault(Target.of(target.resolve(scope).toArray(String[]::new)), scarcity);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        return new ScarcityEffect(cluster, scarcity, target.resolve(Scope.of(cluster)));
    }
}
