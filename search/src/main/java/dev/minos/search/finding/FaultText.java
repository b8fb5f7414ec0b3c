package dev.minos.search.finding;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.internal.explain.FaultWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Faults in words, for readers who do not know the syntax of plans. */
public final class FaultText {
    private static final List<String> OF_DISKS = Stream.of(
                    FaultKind.UNSYNC_DROP, FaultKind.TORN_WRITE, FaultKind.DISK_ERROR, FaultKind.DISK_FULL)
            .map(FaultKind::verb)
            .toList();

    private FaultText() {}

    /**
     * Returns lines on the listed faults that have not run. In a cluster the disks come late, so they get a line of their own.
     *
     * @param ran each begins with the name of a fault that ran to a verdict
     */
    static List<String> neverRan(Collection<String> listed, Collection<String> ran, boolean onlySweeps) {
        List<String> left = listed.stream()
                .filter(fault -> ran.stream().noneMatch(one -> (one + " ").startsWith(fault + " ")))
                .toList();
        List<String> ofDisks = listed.stream().filter(OF_DISKS::contains).toList();
        List<String> lines = new ArrayList<>();
        if (!left.isEmpty()) {
            String names = left.stream().map(FaultText::name).collect(Collectors.joining(", "));
            lines.add("These faults never ran to a verdict: " + names + ".");
        }
        if (!onlySweeps && !ofDisks.isEmpty() && left.containsAll(ofDisks)) {
            lines.add(
                    "The search has not got to the disk faults; run it again to continue it, or run it with --crash-points.");
        }
        return lines;
    }

    /** Two faults have the name of a family of {@code --faults} that means something else. */
    public static String name(String verb) {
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
        if (on != null && on.writes() > 0 && on.delay().isZero()) {
            start += "after up to " + Formats.count(on.writes(), "write") + ", ";
        } else if (on != null) {
            String event = (on.event().text() + " " + on.argument()).strip();
            start += (on.delay().isZero() ? "at" : time(on.delay()) + " after") + " the event '" + event + "', ";
            start += on.strikesAnyway() && on.limit() != null ? "or after " + time(on.limit()) + " without it, " : "";
        }
        Plan.Until until = step.until();
        String writes =
                until == null ? "" : ", and until the store has acknowledged " + Formats.count(until.writes(), "write");
        String fault = step.fault().line();
        boolean isInstant = step.hold().toMillis() <= 1 || fault.endsWith(" once");
        return start + FaultWords.of(fault) + (isInstant ? "" : " for " + time(step.hold())) + writes;
    }

    private static String time(Duration time) {
        return Formats.duration(time.toNanos());
    }
}
