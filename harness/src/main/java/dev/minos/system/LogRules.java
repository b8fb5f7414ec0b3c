package dev.minos.system;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Which lines of a node's log tell that something in it broke down, and which of them are all right. Immutable.
 *
 * @param crashes what such a line has in it
 * @param allowed the exceptions, each with its reason
 */
public record LogRules(List<Pattern> crashes, List<Allowed> allowed) {
    /** What runtimes print when a program breaks down: JVM, Go, C. */
    private static final List<String> GENERAL = List.of(
            "^Exception in thread ",
            "\\bjava\\.lang\\.(OutOfMemoryError|StackOverflowError|AssertionError|NoClassDefFoundError|VirtualMachineError)",
            "A fatal error has been detected by the Java Runtime Environment",
            "Terminating with exit status ",
            "^panic: ",
            "^fatal error: ",
            "\\bSIG(SEGV|BUS|ABRT|ILL)\\b",
            "\\bout of memory\\b");

    /**
     * A line that looks worse than it is.
     *
     * @param faults the first words of the faults without which it is not all right; empty if it always is
     * @param atHome whether one of them must have hit the very node that complains
     */
    public record Allowed(Pattern line, Set<String> faults, boolean atHome, String because) {
        public Allowed {
            faults = Set.copyOf(faults);
        }

        private boolean excuses(String text, Set<String> anywhere, Set<String> here) {
            return (faults.isEmpty() || !Collections.disjoint(faults, atHome ? here : anywhere))
                    && line.matcher(text).find();
        }
    }

    public LogRules {
        crashes = List.copyOf(crashes);
        allowed = List.copyOf(allowed);
    }

    /** For a program of which nothing else is known. */
    public static LogRules general() {
        return new LogRules(GENERAL.stream().map(Pattern::compile).toList(), List.of());
    }

    /** The same and more. */
    public LogRules with(List<Pattern> moreCrashes, List<Allowed> moreAllowed) {
        List<Pattern> patterns = new ArrayList<>(crashes);
        patterns.addAll(moreCrashes);
        List<Allowed> exceptions = new ArrayList<>(allowed);
        exceptions.addAll(moreAllowed);
        return new LogRules(patterns, exceptions);
    }

    /** Whether the line tells of a crash, when faults with these first words were injected anywhere, and at that node. */
    public boolean isCrash(String line, Set<String> anywhere, Set<String> here) {
        return crashes.stream().anyMatch(pattern -> pattern.matcher(line).find())
                && excuse(line, anywhere, here) == null;
    }

    /** Why a line that looks like a crash is none; null when nothing speaks for it. */
    @Nullable
    String excuse(String line, Set<String> anywhere, Set<String> here) {
        return allowed.stream()
                .filter(one -> one.excuses(line, anywhere, here))
                .map(Allowed::because)
                .findFirst()
                .orElse(null);
    }
}
