package dev.minos.fault;

import dev.minos.fault.internal.effect.DiskTroubleEffect;
import dev.minos.fault.internal.effect.StepErrorEffect;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import java.util.List;

/** Degraded disks: {@code disk-error n1 write 20%}, {@code disk-full n2}, {@code slow-fsync n3 200ms}. */
public record DiskTroubleFault(Target target, DiskTrouble trouble) implements Fault {

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        String parameters = trouble.parameters();
        return trouble.verb() + " " + target.text() + (parameters.isEmpty() ? "" : " " + parameters);
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new DiskTroubleFault(Target.of(target.resolve(scope).toArray(String[]::new)), trouble);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        List<String> nodes = target.resolve(Scope.of(cluster));
        return trouble instanceof DiskTrouble.Once
                ? new StepErrorEffect(cluster, nodes)
                : new DiskTroubleEffect(cluster, trouble, nodes);
    }
}
