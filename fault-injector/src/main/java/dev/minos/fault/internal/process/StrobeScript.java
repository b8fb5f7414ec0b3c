package dev.minos.fault.internal.process;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The script of a helper shell that alternately pauses and resumes a process. */
public final class StrobeScript {
    private StrobeScript() {}

    /**
     * The script exits when the process does.
     *
     * @param children the descendants of the process
     */
    public static String of(long pid, List<Long> children, Duration run, Duration stand) {
        return "while " + signal("CONT", pid, children) + " && sleep " + seconds(run) + " && "
                + signal("STOP", pid, children) + " && sleep " + seconds(stand) + "; do :; done";
    }

    private static String signal(String name, long pid, List<Long> children) {
        String others = children.stream().map(String::valueOf).collect(Collectors.joining(" "));
        String first = "kill -" + name + " " + pid;
        // Children are stopped only beside a process that lives, and that lets them go again.
        return others.isEmpty() ? first : first + " && { kill -" + name + " " + others + "; :; }";
    }

    private static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%d.%03d", duration.toSeconds(), duration.toMillisPart());
    }
}
