package dev.minos.search.internal;

import dev.minos.fault.Plan;
import dev.minos.fault.Trigger;
import dev.minos.report.internal.html.Formats;
import java.time.Duration;

/** Faults in words, for readers who do not know the syntax of plans. */
final class FaultText {
    private FaultText() {}

    /** Two faults have the name of a family of {@code --faults} that means something else. */
    static String name(String verb) {
        return switch (verb) {
            case "partition" -> "partition into groups";
            case "delay" -> "delay at a failpoint";
            default -> verb;
        };
    }

    /** A line that is no step in this release stays as it is. */
    static String step(String line) {
        Plan.Step step;
        try {
            step = Plan.Step.parse(line);
        } catch (IllegalArgumentException noStep) {
            return line;
        }
        String later = step.at().isZero() ? "" : time(step.at()) + " later, ";
        String start = switch (step.start()) {
            case AT -> step.at().isZero() ? "" : time(step.at()) + " into the fault phase, ";
            case THEN -> "once that is healed, " + later;
            case WITH -> "meanwhile, " + later;
            case INSTEAD -> "in its place, " + later;
        };
        Trigger on = step.trigger();
        if (on != null) {
            String event = (on.event().text() + " " + on.argument()).strip();
            start += (on.delay().isZero() ? "at" : time(on.delay()) + " after") + " the event '" + event + "', ";
        }
        Plan.Until until = step.until();
        String writes =
                until == null ? "" : ", and until the store has acknowledged " + Formats.count(until.writes(), "write");
        return start + step.fault().line() + (step.hold().isZero() ? "" : " for " + time(step.hold())) + writes;
    }

    private static String time(Duration time) {
        return Formats.duration(time.toNanos());
    }
}
