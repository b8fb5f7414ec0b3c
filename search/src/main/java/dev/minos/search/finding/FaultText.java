package dev.minos.search.finding;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.report.internal.html.Formats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Faults in words, for readers who do not know the syntax of plans. */
public final class FaultText {
    /** Each row has the syntax of a fault and its words. */
    private static final String[][] WORDS = {
        {"unsync-drop (\\S+) strict", "cut the power of $1 on a strict disk"},
        {"unsync-drop (\\S+)", "cut the power of $1"},
        {"torn-write (\\S+)", "cut the power of $1 in the middle of a write"},
        {"disk-error (\\S+) once", "fail one disk operation of $1"},
        {"admin (\\S+) (\\S+)", "run the store's operation '$1' on $2"},
        {"disk-full (\\S+)", "fill the disk of $1"},
        {"slow-fsync (\\S+)", "delay each fsync of $1 by"},
        {"strobe (\\S+) (\\S+) (\\S+)", "let $1 run for $2 and pause for $3 in turn"},
        {"flaky (\\S+) (\\S+) (\\S+)", "connect $1 for $2 and cut it off for $3 in turn"},
        {"slow (\\S+)", "delay the traffic of $1 by"},
        {"ramp (\\S+)", "raise the network delay of $1 to"},
        {"(lose|duplicate|reorder) (\\S+) (\\S+%)", "$1 $3 of the packets of $2"},
        {"reset (\\S+)", "reset the connections of $1"},
        {"clock (\\S+)", "change the clock of $1 by"},
        {"transfer (\\S+)", "transfer the leadership to $1"},
        {"flip-bit (\\S+)", "flip a bit in a file of $1"},
        {"tear (\\S+)", "zero the end of a file of $1"},
        {"lose-file (\\S+)", "delete a file of $1"},
    };

    /** Each row has an alias of a node and its words. */
    private static final String[][] ALIASES = {
        {"first-leader", "the initial leader"},
        {"follower-(\\d+)", "initial follower $1"},
        {"previous-leader", "the previous leader"},
        {"last-restarted", "the node that restarted last"},
    };

    private static final List<String> OF_DISKS = Stream.of(
                    FaultKind.UNSYNC_DROP, FaultKind.TORN_WRITE, FaultKind.DISK_ERROR, FaultKind.DISK_FULL)
            .map(FaultKind::verb)
            .toList();

    private static final String START = "(?<=^|\\d s: )";

    /** Its groups are the nodes, the operations, the glob and the percentage. */
    private static final Pattern DISK_ERROR =
            Pattern.compile(START + "disk-error (\\S+)((?: read| write| fsync)*)( \\S+)??( \\d+%)?$");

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

    /** Rewrites the fault at the start of a line, or after its time. Faults such as {@code kill n1} are plain already. */
    static String words(String line) {
        // Details may follow the fault, and "it" and "all" are ordinary words there.
        String target = "(" + START + "\\S+| of|' on) ";
        String text = action(line)
                .replaceFirst(target + "all(?= |$)", "$1 all nodes")
                .replaceFirst(target + "it(?= |$)", "$1 that node");
        for (String[] row : ALIASES) {
            text = text.replaceAll("(?<=[ ,>])" + row[0] + "(?=[ ,<>]|$)", row[1]);
        }
        return text;
    }

    private static String action(String line) {
        for (String[] row : WORDS) {
            String text = line.replaceFirst(START + row[0], row[1]);
            if (!text.equals(line)) {
                return text;
            }
        }
        return DISK_ERROR.matcher(line).replaceFirst(FaultText::diskError);
    }

    private static String diskError(MatchResult fault) {
        String operations = fault.group(2).strip().replace(" ", "s and ");
        return "fail" + (fault.group(4) == null ? "" : "$4 of") + " the disk "
                + (operations.isEmpty() ? "operation" : operations) + "s of $1"
                + (fault.group(3) == null ? "" : " in$3");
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
        return start + words(fault) + (isInstant ? "" : " for " + time(step.hold())) + writes;
    }

    private static String time(Duration time) {
        return Formats.duration(time.toNanos());
    }
}
