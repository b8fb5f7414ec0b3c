package dev.minos.scenario.internal.replication;

import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.generate.Choices;
import dev.minos.scenario.internal.generate.DrawContext;
import dev.minos.scenario.internal.generate.SearchParameters.Decay;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.When;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws the few faults that lead from a serving cluster to a {@link Situation}. They keep to the store's pace: a script
 * begins at an acknowledged write, each step waits for the election or the writes that it needs, and the last fault lasts
 * until the store has served under it. Times are in milliseconds. It is used once, by one thread.
 *
 * <p>{@code it} is the leader. After an election, {@code other-1} is its predecessor. A node keeps the last alias for as
 * long as it is not elected, so scripts use that one for a node that stays away.
 */
final class Scripts {
    /** The responses that were on their way when a fault struck have arrived after this time. */
    private static final long DRAINED = 50;

    private static final int FEW_WRITES = 8;
    private static final int SOME_WRITES = 40;

    /** More than a frequent snapshot interval, and than many stores send in one message. */
    private static final int MANY_WRITES = 300;

    private final DrawContext context;
    private final Choices choices;
    private final int last;

    /** The number of nodes that may be away at once. */
    private final int spare;

    /** A store that does not serve under a fault is waited for until that is a violation. */
    private final long patience;

    private final Removals removals;
    private final List<Plan.Step> steps = new ArrayList<>();

    /** The weights of the ways to take a follower away, and a leader. */
    record Removals(ToDoubleFunction<FaultKind> ofFollower, ToDoubleFunction<FaultKind> ofLeader) {
        static final Removals WITHOUT_KILLS = new Removals(Removals::unlessKill, Removals::unlessKill);

        private static double unlessKill(FaultKind kind) {
            return kind == FaultKind.KILL ? 0 : 1;
        }
    }

    private Scripts(DrawContext context, Choices choices, Removals removals) {
        this.removals = removals;
        this.context = context;
        this.choices = choices;
        this.last = context.size() - 1;
        this.spare = last / 2;
        this.patience = context.recovery() + 2 * Millis.BEYOND_A_STALL;
    }

    static List<Plan.Step> draw(Situation situation, DrawContext context, Removals removals) {
        return new Scripts(context, context.choices(), removals).write(situation);
    }

    /** Returns the kinds of fault that a script needs. No choice is counted. */
    static List<FaultKind> kinds(Situation situation, DrawContext context) {
        return new Scripts(context, new Choices(), Removals.WITHOUT_KILLS)
                .write(situation).stream()
                        .map(step -> FaultKind.of(step.fault()))
                        .toList();
    }

    private List<Plan.Step> write(Situation situation) {
        Plan.Step end = switch (situation) {
            case LEADER_CUT_OFF -> untilServed(begin(), "isolate it");
            case LEADER_PAUSED -> untilServed(begin(), "pause it");
            case LEADER_CRASHED -> untilServed(begin(), "kill it");
            case SUCCESSOR_LOST -> successorLost();
            case LEADER_IN_MINORITY -> untilServed(begin(), "partition it," + anyFollower());
            case LEADER_DEAF -> throughFailover("cut all>it");
            case LEADER_MUTE -> untilServed(begin(), "cut it>all");
            case PARTIAL_PARTITION -> throughFailover(partialPartition());
            case NO_MAJORITY -> throughFailover(withoutMajority());
            case STALE_VOTER -> staleVoter();
            case RETURNED_NODE_NEEDED -> returnedNodeNeeded();
            case MISSED_TERMS -> missedTerms();
            case CAUGHT_UP_NODE_LEADS -> untilServed(afterLag(), removal(Alias.IT));
            case DEPOSED_LEADER_LEADS -> untilServed(afterDeposal(), removal(Alias.IT));
            case DEPOSED_LEADER_RESTARTED -> deposedLeaderRestarted();
            case CAUGHT_UP_NODE_RESTARTED -> caughtUpNodeRestarted();
            case CATCH_UP_INTERRUPTED -> catchUpInterrupted();
            case FOLLOWER_RESTARTED -> followerRestarted();
            case SNAPSHOT_RECEIVED -> until(begin(), removal(anyFollower()), manyWrites());
        };
        steps.add(end);
        return steps;
    }

    private Plan.Step successorLost() {
        hold(begin(), removal(Alias.IT));
        if (choices.either("third leader", Decay.SLIGHT)) {
            hold(atNewLeader(), removal(Alias.IT));
        }
        return untilServed(atNewLeader(), removal(Alias.IT));
    }

    private String partialPartition() {
        // In the second, the leader keeps one follower, which all others reach too.
        List<String> cuts =
                List.of("cut it<>other-1", "cut it<>" + followers(2, last), "partition bridge", "partition ring");
        return choices.leastTried("partial partition", spare > 1 ? cuts : cuts.subList(0, 2), 1);
    }

    private String withoutMajority() {
        return spare > 1 && choices.either("three groups", 1)
                ? "partition it," + followers(1, spare - 1) + " | " + followers(spare, 2 * spare - 1)
                : "cut all>all";
    }

    /** Of the nodes that are left for the election, only one has all writes. */
    private Plan.Step staleVoter() {
        hold(begin(), removal(followers(last - spare + 1, last)));
        return untilServed(afterWrites(), removal(leaderAnd(followers(1, spare - 1))));
    }

    /** The deposed leader returns with entries to overwrite, and the new one has no majority without it. */
    private Plan.Step returnedNodeNeeded() {
        hold(begin(), removal(leaderAnd(followers(last - spare + 2, last))));
        return untilServed(afterSuccession(), removal(followers(2, spare + 1)));
    }

    private Plan.Step missedTerms() {
        String apart = "partition it | " + Alias.other(last);
        hold(begin(), apart);
        return untilServed(atNewLeader(), apart);
    }

    /**
     * Two minorities fall behind in turn. From the returned moment, the first, with {@code other-1}, must provide the next
     * leader, which then brings the second up to date.
     */
    private When afterLag() {
        hold(begin(), removal(followers(1, spare)));
        // A node catches up in other ways after a long absence: from the log on disk, or from a snapshot.
        boolean isLong = choices.either("long lag", context.cluster().snapshotsOften() ? Decay.STRONG : 1);
        hold(isLong ? afterWrites(manyWrites()) : afterWrites(), removal(followers(last - spare + 1, last)));
        return afterWrites();
    }

    /** The same, but the first minority has the leader, and so returns with entries to overwrite. */
    private When afterDeposal() {
        hold(begin(), deposal());
        hold(afterSuccession(), removal(followers(2, spare + 1)));
        return afterWrites();
    }

    /** Only a leader that is cut off goes on taking writes. */
    private String deposal() {
        return removal(FaultKind.ISOLATE, leaderAnd(followers(last - spare + 2, last)));
    }

    /** The writes then depend on it, with the log that it has recovered. */
    private Plan.Step deposedLeaderRestarted() {
        hold(begin(), deposal());
        steps.add(afterSuccession().inject(Fault.parse("kill " + Alias.other(1)), 1));
        return untilServed(When.with(0), removal(followers(2, spare + 1)));
    }

    /** The leader is lost at that moment, so that nothing repairs what the node has recovered before it votes or leads. */
    private Plan.Step caughtUpNodeRestarted() {
        boolean wasLeader = choices.either("restart of a former leader", 1) && has(FaultKind.ISOLATE);
        When repaired = wasLeader ? afterDeposal() : afterLag();
        steps.add(repaired.inject(Fault.parse("kill " + Alias.other(1)), 1));
        return untilServed(When.with(0), removal(Alias.IT));
    }

    private Plan.Step catchUpInterrupted() {
        String follower = anyFollower();
        steps.add(until(begin(), removal(follower), choices.between(SOME_WRITES, MANY_WRITES)));
        String struck = choices.either("leader of a catch-up", Decay.HALF) ? Alias.IT : follower;
        return untilServed(When.then(elections(0.02, 0.5)), removal(struck));
    }

    /** The follower is needed for an election as soon as it runs again. */
    private Plan.Step followerRestarted() {
        steps.add(untilServed(begin(), "kill " + anyFollower()));
        return untilServed(When.then(0), has(FaultKind.ISOLATE) ? "isolate it" : "kill it");
    }

    /** The nodes of the script before may still be catching up. */
    private When begin() {
        return When.then(elections(0.1, 1)).on(Event.WRITE, 0, patience);
    }

    /** Returns a moment from right at the election until the new leader has served for a while. */
    private When atNewLeader() {
        long delay = choices.either("at the election", Decay.SLIGHT) ? 0 : elections(0.05, 1);
        return When.instead(0).on(Event.NEW_LEADER, delay, patience);
    }

    /** Returns a moment at which a new leader has entries of its own. */
    private When afterSuccession() {
        return When.instead(0).on(Event.NEW_LEADER, elections(0.5, 1.5), patience);
    }

    private When afterWrites() {
        return afterWrites(choices.between(FEW_WRITES, SOME_WRITES));
    }

    private When afterWrites(long writes) {
        return When.instead(DRAINED).on(Event.WRITE, String.valueOf(writes), 0, patience);
    }

    private long manyWrites() {
        return choices.between(MANY_WRITES / 3.0, MANY_WRITES);
    }

    /** Adds a fault that the next step ends. */
    private void hold(When when, String fault) {
        steps.add(when.inject(Fault.parse(fault), patience + context.profile().election()));
    }

    private Plan.Step untilServed(When when, String fault) {
        return until(when, fault, choices.between(FEW_WRITES, SOME_WRITES));
    }

    /** A leader with a lease may acknowledge writes while it is cut off, so they do not end the fault before an election is due. */
    private Plan.Step until(When when, String fault, long writes) {
        long brief = Alias.in(fault).contains(Alias.IT) ? elections(0.9, 1.5) : DRAINED;
        // A node that is away for long also runs into its timeouts, and stands for election again and again.
        long least = choices.either("brief absence", Decay.STRONG) ? brief : elections(2.5, 4);
        return when.inject(Fault.parse(fault), least, (int) writes, least + patience);
    }

    /** The store need not serve under this fault, so it lasts for a time in which a failover could end. */
    private Plan.Step throughFailover(String fault) {
        return begin().inject(
                        Fault.parse(fault), choices.between((double) context.failover(), 2.0 * context.failover()));
    }

    private String removal(String nodes) {
        List<FaultKind> kinds =
                Choices.preferring(List.of(FaultKind.ISOLATE, FaultKind.PAUSE, FaultKind.KILL), this::has);
        FaultKind kind = nodes.startsWith(Alias.IT)
                ? choices.leastTried("removal of the leader", kinds, FaultKind::verb, removals.ofLeader)
                : choices.leastTried("removal", kinds, FaultKind::verb, removals.ofFollower);
        return removal(kind, nodes);
    }

    private static String removal(FaultKind kind, String nodes) {
        return (kind == FaultKind.ISOLATE && nodes.contains(",") ? FaultKind.PARTITION : kind).verb() + " " + nodes;
    }

    private boolean has(FaultKind kind) {
        return !context.faults(kind).isEmpty();
    }

    private String anyFollower() {
        return Alias.other(choices.any(IntStream.rangeClosed(1, last).boxed().toList()));
    }

    private static String followers(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(Alias::other).collect(Collectors.joining(","));
    }

    private static String leaderAnd(String followers) {
        return followers.isEmpty() ? Alias.IT : Alias.IT + "," + followers;
    }

    private long elections(double least, double most) {
        long election = context.profile().election() * (context.cluster().isRelaxed() ? 2 : 1);
        return choices.between(least * election, most * election);
    }
}
