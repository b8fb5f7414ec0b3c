package dev.minos.search.replication;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.StoreProfile;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The states in which replication protocols break: who leads, who can hear whom, how the logs differ, and how a node
 * catches up. Each is recognized in what a run has recorded, whichever strategy drew it. Situations only measure a
 * search, and no fault aims at one. Section numbers refer to Ongaro's dissertation (Consensus: Bridging Theory and
 * Practice, 2014).
 */
public enum Situation {
    /** A deposed leader may still serve reads (§6.4), and holds entries that must be overwritten (§3.5). */
    LEADER_CUT_OFF("the leader is cut off, and another node takes over"),
    /** A paused leader wakes up with requests and timers from before the failover. */
    LEADER_PAUSED("the leader is paused, and another node takes over"),
    LEADER_CRASHED("the leader crashes, and another node takes over"),
    /** Entries of an earlier term can be on a majority without being committed (§3.6.2). */
    SUCCESSOR_LOST("a new leader is lost before its predecessor has returned"),
    /** The leader's follower acknowledges entries that no majority will have. */
    LEADER_IN_MINORITY("the leader keeps a follower in a minority, and the majority takes over"),
    /** The leader's heartbeats prevent an election unless it steps down (§6.2). */
    LEADER_DEAF("the leader sends, but hears no node"),
    LEADER_MUTE("the leader hears, but reaches no node"),
    /** A candidate reaches voters that still hear a leader (§4.2.3, §9.6). */
    PARTIAL_PARTITION("two nodes cannot reach each other, and a third reaches both"),
    /** Several nodes become candidates at once (§3.4). */
    NO_MAJORITY("no node reaches a majority"),
    /** The follower with the stale log must not win the election (§3.6.1). */
    STALE_VOTER("an election follows at once on the return of a follower that has missed writes"),
    /** The node's log is repaired while clients wait for it. */
    RETURNED_NODE_NEEDED("writes depend on a node that has only just returned"),
    MISSED_TERMS("a node misses two changes of the leader"),
    /** The new leader passes on what it received while catching up, as in ZOOKEEPER-4925. */
    CAUGHT_UP_NODE_LEADS("a node that has missed writes is elected later"),
    /** The re-elected leader must not pass on the entries that it has had to overwrite (§3.5). */
    DEPOSED_LEADER_LEADS("a leader that was cut off and replaced is elected again"),
    /** The deposed leader recovers entries that no majority has, and must still give them up. */
    DEPOSED_LEADER_RESTARTED("a leader that was cut off and replaced restarts before it returns"),
    /** A truncation or a snapshot must have reached the node's disk as a whole (§3.8, §5.1). */
    CAUGHT_UP_NODE_RESTARTED("a node that has missed writes returns, and restarts later"),
    /** An interrupted catch-up is the situation of ZOOKEEPER-4785. */
    CATCH_UP_INTERRUPTED("a node or its leader is lost while that node catches up"),
    /** The follower must remember its term, its vote and its log (§3.8). */
    FOLLOWER_RESTARTED("a follower restarts after it has missed writes"),
    /** The snapshot replaces a log that may conflict with it (§5.1). */
    SNAPSHOT_RECEIVED("a node catches up from a snapshot");

    private final String description;

    Situation(String description) {
        this.description = description;
    }

    /** Returns the name that journals store. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the description of the situation with this name, or the name if this release does not know it. */
    public static String describe(String text) {
        return Stream.of(values())
                .filter(one -> one.text().equals(text))
                .map(one -> one.description)
                .findFirst()
                .orElse(text);
    }

    /** Returns the names of the situations that a walk with this repertoire can reach. */
    public static List<String> reachable(Repertoire repertoire) {
        ClusterSettings largest = new ClusterSettings(Collections.max(repertoire.sizes()), Map.of(), Set.of());
        DrawContext context =
                new Generator(repertoire, 0).context(largest.withFrequentSnapshots(repertoire), StoreProfile.UNKNOWN);
        return Stream.of(values())
                .filter(one -> Walk.followsLeader(context) && one.isReachable(context))
                .map(Situation::text)
                .toList();
    }

    private boolean isReachable(DrawContext context) {
        boolean cuts = !context.faults(FaultKind.CUT).isEmpty();
        boolean kills = !context.faults(FaultKind.KILL).isEmpty();
        return switch (this) {
            case LEADER_CUT_OFF, LEADER_DEAF, LEADER_MUTE, PARTIAL_PARTITION, DEPOSED_LEADER_LEADS -> cuts;
            case LEADER_PAUSED -> !context.faults(FaultKind.PAUSE).isEmpty();
            case LEADER_CRASHED, CAUGHT_UP_NODE_RESTARTED, FOLLOWER_RESTARTED -> kills;
            case DEPOSED_LEADER_RESTARTED -> cuts && kills;
            case LEADER_IN_MINORITY, MISSED_TERMS -> cuts && context.size() >= 5;
            case SNAPSHOT_RECEIVED -> context.cluster().snapshotsOften();
            default -> true;
        };
    }

    boolean isIn(Disruptions run) {
        return switch (this) {
            case LEADER_CUT_OFF -> run.any(Disruption::deposesByCut);
            case LEADER_PAUSED -> run.any(one -> one.failsOver() && one.impact() == Impact.PAUSES);
            case LEADER_CRASHED -> run.any(one -> one.failsOver() && one.impact() == Impact.ENDS);
            case SUCCESSOR_LOST ->
                run.anyOverlap((first, next) ->
                        first.removesLeader() && first.successors().contains(next.leader()) && next.removesLeader());
            case LEADER_IN_MINORITY ->
                run.any(one -> one.failsOver() && one.left().peers(one.leader()).size() > 1);
            case LEADER_DEAF ->
                run.any(one -> isCutOneWay(one, (leader, other) -> one.left().isCut(other, leader)));
            case LEADER_MUTE -> run.any(one -> isCutOneWay(one, one.left()::isCut));
            case PARTIAL_PARTITION -> run.any(Situation::isPartial);
            case NO_MAJORITY ->
                run.any(one -> one.absent().equals(one.left().nodes())
                        && !one.left().nodes().stream().allMatch(one.left()::isDown));
            case STALE_VOTER ->
                run.anyOverlap((first, next) -> !first.removesLeader()
                        && next.failsOver()
                        && !next.absent().containsAll(first.behind()));
            case RETURNED_NODE_NEEDED -> run.anyOverlap(Situation::needsReturnedNode);
            case MISSED_TERMS -> run.any(one -> one.absent().stream().anyMatch(node -> missesTerms(run, one, node)));
            case CAUGHT_UP_NODE_LEADS ->
                run.any(one ->
                        run.elected(one.fault().toNanos(), Long.MAX_VALUE).anyMatch(one.behind()::contains));
            case DEPOSED_LEADER_LEADS ->
                run.any(one -> one.deposesByCut()
                        && run.elected(one.fault().toNanos(), Long.MAX_VALUE).anyMatch(one.leader()::equals));
            case DEPOSED_LEADER_RESTARTED ->
                run.anyOverlap((first, next) -> first.deposesByCut() && next.crashes(first.leader()));
            case CAUGHT_UP_NODE_RESTARTED ->
                run.any(first ->
                        run.any(next -> first.fault().toNanos() < next.fault().fromNanos()
                                && first.behind().stream().anyMatch(next::crashes)));
            case CATCH_UP_INTERRUPTED ->
                run.events(Trigger.Event.CATCH_UP).anyMatch(event -> run.any(one -> interrupts(one, event)));
            case FOLLOWER_RESTARTED ->
                run.any(one -> one.impact() == Impact.ENDS
                        && !one.removesLeader()
                        && !one.behind().isEmpty());
            case SNAPSHOT_RECEIVED -> run.events(Trigger.Event.SNAPSHOT).anyMatch(RunEvents.Event::isReceipt);
        };
    }

    private static boolean isCutOneWay(Disruption fault, BiPredicate<String, String> isCut) {
        String leader = fault.leader();
        return fault.left().nodes().stream()
                .filter(other -> !other.equals(leader))
                .allMatch(other -> isCut.test(leader, other) && !isCut.test(other, leader));
    }

    private static boolean isPartial(Disruption fault) {
        return fault.left().nodes().stream()
                .map(fault.left()::peers)
                .anyMatch(peers -> peers.stream()
                        .anyMatch(peer -> !fault.left().peers(peer).containsAll(peers)));
    }

    private static boolean needsReturnedNode(Disruption first, Disruption next) {
        long present = next.left().nodes().stream()
                .filter(node -> !first.behind().contains(node) && !next.absent().contains(node))
                .count();
        return next.hasWrites() && !next.removesLeader() && !next.left().isMajority(present);
    }

    private static boolean missesTerms(Disruptions run, Disruption from, String node) {
        return run.elected(from.fault().fromNanos(), run.returnNanos(node, from))
                        .filter(leader -> !leader.equals(node))
                        .count()
                >= 2;
    }

    private static boolean interrupts(Disruption fault, RunEvents.Event catchUp) {
        long nanos = fault.fault().fromNanos();
        return catchUp.fromNanos() <= nanos
                && nanos < catchUp.toNanos()
                && (fault.removesLeader() || fault.absent().contains(catchUp.node()));
    }
}
