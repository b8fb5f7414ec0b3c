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
    /** Faults after which a node must complain: somebody has damaged what it has, or takes it away. */
    private static final Set<String> DAMAGE = Set.of(
            "fail",
            "disk-error",
            "disk-full",
            "unsync-drop",
            "torn-write",
            "flip-bit",
            "truncate",
            "tear",
            "copy-chunk",
            "lose-file",
            "restore",
            "memory");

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

    /** For Minos' own nodes, which log an error only when something is broken. */
    static LogRules minos() {
        return general()
                .with(
                        List.of(Pattern.compile("\\blevel=error\\b")),
                        List.of(
                                new Allowed(
                                        Pattern.compile("\\blevel=error\\b"),
                                        DAMAGE,
                                        true,
                                        "a node whose disk or memory is taken away has to say so"),
                                new Allowed(
                                        Pattern.compile("this member's Raft division has closed"),
                                        Set.of("remove", "replace"),
                                        false,
                                        "who is removed from one group after the other may not hear of all"),
                                new Allowed(
                                        Pattern.compile("the leader \\S+ is not in the conf"),
                                        Set.of("remove", "replace"),
                                        false,
                                        "a leader that removes itself leads until the others know"),
                                new Allowed(
                                        Pattern.compile("ServerNotReadyException: .*current state is CLOS"),
                                        Set.of(),
                                        false,
                                        "Ratis calls it an error when it refuses a message while it is being stopped"),
                                new Allowed(
                                        Pattern.compile("ServerNotReadyException: .*(current state is NEW|"
                                                + "role is not yet initialized)"),
                                        Set.of(),
                                        false,
                                        "Ratis calls it an error when it refuses a message of a group that it is still starting"),
                                new Allowed(
                                        Pattern.compile("IllegalStateException: available = -\\d+ < 0.*"
                                                + "PendingRequests\\$RequestMap\\.remove\\("),
                                        Set.of(),
                                        false,
                                        "Ratis drops the answer to a write that it applies while it steps down;"
                                                + " the node says at its deadline that the outcome is unknown"),
                                new Allowed(
                                        Pattern.compile(
                                                "XNIO0.*\\b(ClosedChannelException|RejectedExecutionException)\\b"),
                                        Set.of(),
                                        false,
                                        "XNIO calls it an error when somebody connects while its listener is closed")));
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
