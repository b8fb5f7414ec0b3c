package dev.minos.fault;

import dev.minos.fault.internal.effect.StrobeEffect;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.List;

/**
 * Nodes that are starved of CPU time: paused and resumed repeatedly. {@code strobe n3 20ms 80ms} runs for 20 ms, then
 * is paused for 80 ms, a fifth of a CPU at most.
 */
public record Strobe(Target target, Duration run, Duration stand) implements Fault {

    public Strobe {
        for (Duration phase : List.of(run, stand)) {
            if (phase.toMillis() < 5 || phase.compareTo(Duration.ofSeconds(10)) > 0) {
                throw new IllegalArgumentException(
                        "the run and pause times of a strobe must be 5ms to 10s, not " + Durations.text(phase));
            }
        }
    }

    @Override
    public List<Target> targets() {
        return List.of(target);
    }

    @Override
    public String line() {
        return "strobe " + target.text() + " " + Durations.text(run) + " " + Durations.text(stand);
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new Strobe(Target.of(target.resolve(scope).toArray(String[]::new)), run, stand);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        return new StrobeEffect(cluster, this, target.resolve(Scope.of(cluster)));
    }
}
