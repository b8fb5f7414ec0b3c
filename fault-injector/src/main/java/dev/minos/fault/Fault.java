package dev.minos.fault;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.FaultParser;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.LinkPattern;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A fault to inject, as plain data. A fault prints as one line and is read back from it.
 *
 * <pre>
 * partition n1,n2 | n3,n4,n5     no link between the groups; nodes not named are the last group
 * partition halves               also: bridge, ring, leader-minority
 * isolate leader                 a node, or each of several, cut from all others
 * cut n1&gt;n2 n3&lt;&gt;n4             directed links; all&gt;leader, n3 (= n3&lt;&gt;all)
 * slow n3 200ms jitter 20ms      also: throttle n3 64000B/s, stall n3, reset n3, slow-close n3 1s
 * ramp n3 4s over 6s             a delay that rises to 4 s, gradually
 * flaky n3 300ms 200ms           open for 300 ms, cut for 200 ms, repeatedly
 * lose n1&gt;n2 20%               packets; also: duplicate, reorder, corrupt
 * kill leader                    also: pause, stop, restart, roll, wipe, upgrade, downgrade
 * strobe n3 20ms 80ms            runs for 20 ms, is paused for 80 ms, repeatedly
 * cpu n3 20%                     also: nice n3 19, memory n3 64MB
 * clock n3 +5s                   also: -5s, strobe 200ms 20ms, drift +10%; needs libfaketime
 * flip-bit n3 raft/**            also: truncate, tear, copy-chunk, lose-file, save, restore
 * transfer followers             also: add, remove, replace a member; snapshot, purge the log; uses Raft
 * admin compact leader           one of the store's own operations, as its system file names it
 * block appends n3               also: delay, fail, crash; nodes with failpoints only ({@link Failpoint})
 * unsync-drop n2                 power failure; also: torn-write n3 raft/**; both need a disk that can fail
 * disk-error n1 write 20%        EIO; also: disk-full n2, slow-fsync n3 200ms
 * </pre>
 *
 * <p>Nodes are named, or selected by a role ({@link Target.Role}) that is resolved when the fault is injected.
 */
public sealed interface Fault
        permits Partition,
                Split,
                Isolate,
                LinkFault,
                Ramp,
                Flaky,
                ProcessFault,
                Strobe,
                DiskFault,
                DiskTroubleFault,
                PowerFault,
                ScarcityFault,
                ClockFault,
                RaftFault,
                AdminFault,
                Failpoint {

    /** The words that a line may begin with. */
    List<String> VERBS = FaultKind.verbs(kind -> true);

    /** Returns the line that {@link #parse} reads back to an equal fault. */
    String line();

    /** Returns the nodes, roles and ends of links that the fault targets. */
    List<Target> targets();

    /** Returns this fault with node names in place of roles. That form is injected, and a replay repeats it. */
    Fault resolve(Scope scope) throws CannotInjectException;

    /** Binds this resolved fault to a cluster. */
    Effect on(Cluster cluster) throws CannotInjectException;

    /** Returns what must be set up before the nodes start for this fault to be injectable. */
    default Set<Need> needs() {
        return FaultKind.of(this).mechanism().needs();
    }

    /** Returns why this cluster can never support the fault, with a remedy, or null if it can. */
    default @Nullable String obstacle(Cluster cluster) {
        return needs().stream()
                .map(need -> need.obstacle(cluster))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the fault with this line cuts links rather than only degrading them. */
    static boolean cutsLinks(String line) {
        return Impact.of(line) == Impact.CUTS_LINKS;
    }

    /** Parses a line, or throws an {@link IllegalArgumentException} that says what was expected. */
    static Fault parse(String line) {
        return FaultParser.parse(line);
    }

    /** Returns the links that the fault's line names, if any. */
    default List<LinkPattern> patterns() {
        return List.of();
    }
}
