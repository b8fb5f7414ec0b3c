package dev.minos.system.internal.minos;

import dev.minos.system.LogRules;
import dev.minos.system.LogRules.Allowed;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The log lines that show a crash of Minos' own nodes, which log an error only when something is broken. */
public final class MinosLogRules {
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

    private MinosLogRules() {}

    public static LogRules rules() {
        return LogRules.general()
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
}
