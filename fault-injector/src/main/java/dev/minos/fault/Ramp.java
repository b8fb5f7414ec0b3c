package dev.minos.fault;

import dev.minos.fault.internal.effect.RampEffect;
import dev.minos.fault.internal.language.LinkPattern;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Links that slow down gradually, as behind a queue that fills: {@code ramp n3 4s over 6s} is {@code slow n3 4s} after
 * six seconds. A sudden delay begins with a silence of its own length, which failure detectors notice; here messages
 * keep coming, with a growing delay.
 *
 * @param delay the final delay of every byte
 * @param rise how long it takes to reach it; the fault is installed, and its time counts, from then on
 */
public record Ramp(List<LinkPattern> patterns, Duration delay, Duration rise) implements Fault {
    /** Whoever stops a run waits for a fault that is being installed. */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    public Ramp {
        patterns = LinkPattern.checked(patterns);
        for (Duration time : List.of(delay, rise)) {
            if (time.toMillis() < 10 || time.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(
                        "the delay and the rise time of a ramp must be 10ms to 30s, not " + Durations.text(time));
            }
        }
    }

    @Override
    public List<Target> targets() {
        return LinkPattern.ends(patterns);
    }

    @Override
    public String line() {
        return "ramp " + LinkPattern.text(patterns) + " " + Durations.text(delay) + " over " + Durations.text(rise);
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new Ramp(LinkPattern.resolveAll(patterns, scope), delay, rise);
    }

    @Override
    public @Nullable String obstacle(Cluster cluster) {
        return cluster.network().obstacle(new Trouble.Delay(delay, Duration.ZERO));
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        return new RampEffect(cluster.network(), LinkPattern.links(patterns, Scope.of(cluster)), delay, rise);
    }
}
