package dev.minos.fault;

import dev.minos.fault.internal.effect.ClockEffect;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Warp;
import java.util.List;

/** Clock skew in the processes of some nodes: {@code clock n3 +5s}, {@code clock n3 drift -2%}. */
public record ClockFault(Target target, Warp warp) implements Fault {

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        return "clock " + target.text() + " " + warp.text();
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new ClockFault(Target.of(target.resolve(scope).toArray(String[]::new)), warp);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        return new ClockEffect(cluster, warp, target.resolve(Scope.of(cluster)), FakeClock::control);
    }
}
