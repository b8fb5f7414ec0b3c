package dev.minos.system;

import dev.minos.system.internal.crash.TraceFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Which lines of a node's log indicate a crash, and which of those are harmless. Instances are immutable.
 *
 * @param crashes what such a line contains
 * @param allowed the exceptions, each with its reason
 * @param snapshots what a line contains when the node takes, sends or receives a snapshot
 */
public record LogRules(List<Pattern> crashes, List<Allowed> allowed, List<Pattern> snapshots) {

    /**
     * A harmless line that looks like a crash.
     *
     * @param faults the verbs of the faults that excuse it; empty if it is always harmless
     * @param atHome whether one of them must have affected the node that logs it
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
        snapshots = List.copyOf(snapshots);
    }

    /** Creates rules that recognise no snapshot. */
    public LogRules(List<Pattern> crashes, List<Allowed> allowed) {
        this(crashes, allowed, List.of());
    }

    /** Returns a copy with these patterns for snapshots, which the trigger {@code snapshot} needs. */
    public LogRules withSnapshots(List<Pattern> patterns) {
        return new LogRules(crashes, allowed, patterns);
    }

    /** Returns the rules for an unknown program. */
    public static LogRules general() {

        return new LogRules(TraceFormat.crashLines(), List.of());
    }

    /** Returns a copy with further patterns for crashes, and further allowed lines. */
    public LogRules with(List<Pattern> moreCrashes, List<Allowed> moreAllowed) {
        List<Pattern> patterns = new ArrayList<>(crashes);
        patterns.addAll(moreCrashes);
        List<Allowed> exceptions = new ArrayList<>(allowed);
        exceptions.addAll(moreAllowed);
        return new LogRules(patterns, exceptions, snapshots);
    }

    /** Returns whether the line indicates a crash, given the verbs of the faults injected anywhere and at that node. */
    public boolean isCrash(String line, Set<String> anywhere, Set<String> here) {
        return crashes.stream().anyMatch(pattern -> pattern.matcher(line).find())
                && excuse(line, anywhere, here) == null;
    }

    /** Returns why a line that looks like a crash is harmless, or null when no exception applies. */
    @Nullable
    String excuse(String line, Set<String> anywhere, Set<String> here) {
        return allowed.stream()
                .filter(one -> one.excuses(line, anywhere, here))
                .map(Allowed::because)
                .findFirst()
                .orElse(null);
    }
}
