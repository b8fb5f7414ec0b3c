package dev.minos.testing.harness;

import dev.minos.fault.FaultLog.Phase;
import dev.minos.fault.Link;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.Interval;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the spans of faults for tests. */
public final class FaultSpans {
    private FaultSpans() {}

    /** Returns a fault that was active during this time. Its links are written as {@code n1>n2}. */
    public static FaultSpan active(
            int id, String fault, long fromNanos, long toNanos, List<String> links, List<String> nodes) {
        return FaultSpan.of(
                id,
                fault,
                new Interval(fromNanos, toNanos),
                links.stream().map(Link::parse).toList(),
                nodes);
    }

    /** Returns the fault with another course. It was installed unless it has been skipped or has failed. */
    public static FaultSpan logged(
            FaultSpan fault,
            Phase phase,
            Map<String, String> evidence,
            @Nullable String reason,
            @Nullable String trigger) {
        boolean wasInstalled = phase == Phase.INSTALLED || phase == Phase.HEALED;
        return new FaultSpan(
                fault.id(),
                fault.fault(),
                fault.kind(),
                fault.impact(),
                fault.links(),
                fault.nodes(),
                fault.possible(),
                fault.certain(),
                new FaultSpan.Log(phase, wasInstalled, fault.fault(), evidence, reason, trigger));
    }
}
