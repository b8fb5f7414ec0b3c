package dev.minos.search.generate;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Trigger;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds a step, as in {@code When.then(200).on(WRITE, 0, 5_000).inject(fault, 1_000)}. Times are in milliseconds. */
public record When(Plan.Start start, long at, @Nullable Trigger trigger) {
    /** After the step before has ended. The first step of a plan counts from its start. */
    public static When then(long at) {
        return new When(Plan.Start.THEN, at, null);
    }

    public static When with(long at) {
        return new When(Plan.Start.WITH, at, null);
    }

    public static When instead(long at) {
        return new When(Plan.Start.INSTEAD, at, null);
    }

    public When on(Trigger.Event event, long delay, long limit) {
        return on(event, "", delay, limit);
    }

    public When on(Trigger.Event event, String argument, long delay, long limit) {
        return new When(start, at, new Trigger(event, argument, Duration.ofMillis(delay), Duration.ofMillis(limit)));
    }

    /** The step strikes at the limit if the event has not come. */
    public When onOrAnyway(Trigger.Event event, long delay, long limit) {
        return new When(start, at, new Trigger(event, "", Duration.ofMillis(delay), Duration.ofMillis(limit), true));
    }

    /** Returns the longest time until the step strikes or is skipped. */
    public long latest() {
        return at
                + (trigger == null
                        ? 0
                        : trigger.delay()
                                .plus(Objects.requireNonNull(trigger.limit()))
                                .toMillis());
    }

    /** The step with this start in place of its own. */
    public Plan.Step move(Plan.Step step) {
        return new Plan.Step(Duration.ofMillis(at), step.hold(), step.fault(), start, step.trigger(), step.until());
    }

    public Plan.Step inject(Fault fault, long hold) {
        return inject(fault, hold, 0, hold);
    }

    /** The fault is prolonged until so many writes have been acknowledged. */
    public Plan.Step inject(Fault fault, long hold, int writes, long longest) {
        Plan.Until until = writes == 0 ? null : new Plan.Until(writes, Duration.ofMillis(longest));
        return new Plan.Step(Duration.ofMillis(at), Duration.ofMillis(hold), fault, start, trigger, until);
    }
}
