package dev.minos.fault;

import dev.minos.fault.internal.effect.ProcessEffect;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.support.Builds;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A fault of the processes of some nodes. */
public record ProcessFault(Verb verb, Target target) implements Fault {

    /** What is done, and what healing means. */
    public enum Verb {
        /** SIGKILL; healed by a start. */
        KILL,
        /** SIGSTOP; healed by SIGCONT. */
        PAUSE,
        /** SIGTERM, a graceful shutdown; healed by a start. */
        STOP,
        /** SIGKILL and an immediate start, each node after the previous one is up; nothing to heal. */
        RESTART,
        /** SIGTERM and a start, each node after the previous one is up; nothing to heal. */
        ROLL,
        /** SIGKILL, and the node's data is gone; healed by a start with an empty directory. */
        WIPE,
        /** {@link #ROLL} into the second build, which the nodes then keep. */
        UPGRADE,
        /** {@link #ROLL} back into the first build. */
        DOWNGRADE;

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
        return new ProcessFault(verb, Target.of(target.resolve(scope).toArray(String[]::new)));
    }

    @Override
    public @Nullable String obstacle(Cluster cluster) {
        if (verb != Verb.UPGRADE && verb != Verb.DOWNGRADE) {
            return null;
        }
        Builds builds = cluster.builds();
        if (builds == null) {
            return "the cluster has no second build";
        }
        return verb == Verb.UPGRADE || builds.allowsDowngrade() ? null : "the store allows no downgrade";
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        String obstacle = obstacle(cluster);
        if (obstacle != null) {
            throw new CannotInjectException(obstacle);
        }
        return new ProcessEffect(cluster, verb, target.resolve(Scope.of(cluster)));
    }
}
