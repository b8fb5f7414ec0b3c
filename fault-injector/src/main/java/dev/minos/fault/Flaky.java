package dev.minos.fault;

import dev.minos.fault.internal.effect.FlakyEffect;
import dev.minos.fault.internal.language.LinkPattern;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.List;

/** Links that are cut and healed repeatedly: {@code flaky n3 300ms 200ms} is open for 300 ms, then cut for 200 ms. */
public record Flaky(List<LinkPattern> patterns, Duration open, Duration cut) implements Fault {
    static final Duration LONGEST = Duration.ofSeconds(10);

    public Flaky {
        patterns = LinkPattern.checked(patterns);
        for (Duration phase : List.of(open, cut)) {
            if (phase.toMillis() < 10 || phase.compareTo(LONGEST) > 0) {
                throw new IllegalArgumentException(
                        "the up and down times of a flaky link must be 10ms to 10s, not " + Durations.text(phase));
            }
        }
    }

    @Override
    public List<Target> targets() {
        return LinkPattern.ends(patterns);
    }

    @Override
    public String line() {
        return "flaky " + LinkPattern.text(patterns) + " " + Durations.text(open) + " " + Durations.text(cut);
    }

    @Override
    public Fault resolve(Scope scope) throws CannotInjectException {
        return new Flaky(LinkPattern.resolveAll(patterns, scope), open, cut);
    }

    @Override
    public Effect on(Cluster cluster) throws CannotInjectException {
        return new FlakyEffect(cluster.network(), LinkPattern.links(patterns, Scope.of(cluster)), open, cut);
    }
}
