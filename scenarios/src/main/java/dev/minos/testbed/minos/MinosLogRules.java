package dev.minos.testbed.minos;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.system.LogRules;
import dev.minos.system.LogRules.Allowed;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The log lines that show a crash of Minos' own nodes, which log an error only when something is broken. */
public final class MinosLogRules {
    /** Faults after which a node must complain: somebody has damaged what it has, or takes it away. */
    private static final Set<String> DAMAGE =
            Set.copyOf(FaultKind.verbs(kind -> kind.remains().excusesErrors()));

    private static final Set<String> REMOVALS =
            Set.copyOf(FaultKind.verbs(kind -> kind.impact() == Impact.REMOVES_MEMBER));

    private MinosLogRules() {}

    public static LogRules rules() {
        return LogRules.general()
                .withSnapshots(List.of(Pattern.compile("snapshot (taken|(?<received>installed))")))
                .with(
                        List.of(Pattern.compile("\\blevel=error\\b")),
                        List.of(
                                new Allowed(
                                        Pattern.compile("\\blevel=error\\b"),
                                        DAMAGE,
                                        true,
                                        "a node is expected to report a disk or memory fault"),
                                new Allowed(
                                        Pattern.compile("this member's Raft division has closed"),
                                        REMOVALS,
                                        false,
                                        "a node that is removed from the groups one by one may miss some removals"),
                                new Allowed(
                                        Pattern.compile("the leader \\S+ is not in the conf"),
                                        REMOVALS,
                                        false,
                                        "a leader that removes itself keeps leading until the change is committed"),
                                new Allowed(
                                        Pattern.compile("ServerNotReadyException: .*current state is CLOS"),
                                        Set.of(),
                                        false,
                                        "Ratis logs an error when it rejects a message during shutdown"),
                                new Allowed(
                                        Pattern.compile("ServerNotReadyException: .*(current state is NEW|"
                                                + "role is not yet initialized)"),
                                        Set.of(),
                                        false,
                                        "Ratis logs an error when it rejects a message for a group that is still starting"),
                                new Allowed(
                                        Pattern.compile("IllegalStateException: available = -\\d+ < 0.*"
                                                + "PendingRequests\\$RequestMap\\.remove\\("),
                                        Set.of(),
                                        false,
                                        "Ratis drops the response to a write that it applies while it steps down; the"
                                                + " node reports the write as indeterminate at its deadline"),
                                new Allowed(
                                        Pattern.compile(
                                                "XNIO0.*\\b(ClosedChannelException|RejectedExecutionException)\\b"),
                                        Set.of(),
                                        false,
                                        "XNIO logs an error when a client connects while its listener is closing")));
    }
}
