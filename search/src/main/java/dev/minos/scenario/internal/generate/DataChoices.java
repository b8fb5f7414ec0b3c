package dev.minos.scenario.internal.generate;

import dev.minos.fault.Target;
import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.data.Data;
import dev.minos.scenario.internal.data.ValueLimits;
import dev.minos.scenario.internal.generate.SearchParameters.Decay;
import java.util.List;

/**
 * Draws the data of one workload in an episode. Each choice takes its turns anew for each kind of workload, with and
 * without restarts, so that each of its options soon meets all of those.
 */
public record DataChoices(DrawContext context, Strategy.Draft draft, Pairs.Kind kind) {
    /** The largest value of an episode crosses a page, the usual buffers, or a small segment. Most are far shorter. */
    private static final int PAGE = 9 << 10;

    private static final int BUFFER = 96 << 10;
    private static final int SEGMENT = 256 << 10;
    private static final int SHORTEST = 32;

    /** Draws keys, deletes and the length of transactions. */
    Scenario of(Scenario clients) {
        TrafficProfile traffic = draft.traffic();
        if (traffic == TrafficProfile.IMPATIENT) {
            return clients;
        }
        if (traffic == TrafficProfile.BURST) {
            return kind == Pairs.Kind.OTHER ? clients : Data.withKeys(clients, kind == Pairs.Kind.REGISTERS ? 2 : 4);
        }
        if (kind == Pairs.Kind.TRANSACTIONS && traffic == TrafficProfile.DENSE) {
            // The shorter they are, the more commits and snapshots can race.
            int steps = choose("dense steps", List.of(2, 4, 16), Decay.CLEAR);
            return Data.withWritesPerKey(
                    Data.withMaxSteps(Data.withKeys(clients, steps * 3 / 2), steps),
                    choose("dense writes a key", List.of(32, 3), Decay.CLEAR));
        }
        if (kind == Pairs.Kind.TRANSACTIONS) {
            // Long transactions on few keys would do little but abort.
            int steps = choose("steps", List.of(4, 16, 2, 40), Decay.MILD);
            int keys = choose("keys", List.of(8, 24, 4), Decay.SLIGHT) * Math.max(1, steps / 4);
            return Data.withWritesPerKey(
                    Data.withMaxSteps(Data.withKeys(clients, keys), steps),
                    choose("writes a key", List.of(32, 3, 200), Decay.MILD));
        }
        Scenario deleting = Data.withDeletes(
                clients,
                choose("deletes", List.of(20, 0, 50), traffic == TrafficProfile.SPREAD ? Decay.SLIGHT : Decay.CLEAR));
        if (kind == Pairs.Kind.OTHER) {
            return deleting;
        }
        // With few keys, later writes hide what was lost. With many, no read meets the few newer writes.
        int keys = switch (traffic) {
            case FILLING, LASTING, TRICKLING -> choose("keys of losses", List.of(200, 30), Decay.STRONG);
            case SPREAD -> choose("keys of chains", List.of(24, 60, 6, 2), Decay.SLIGHT);
            default -> choose("keys", restarts() ? List.of(100, 30, 3) : List.of(3, 30, 1, 10, 100), Decay.SLIGHT);
        };
        Scenario keyed = Data.withKeys(deleting, keys);
        return choose("keys last", List.of(true, false), Decay.STRONG) ? keyed : Data.withWritesPerKey(keyed, 4);
    }

    /** The largest value in bytes, if the store takes it; 0 for values without padding. */
    int valueBytes(Scenario clients) {
        TrafficProfile traffic = draft.traffic();
        if (traffic == TrafficProfile.IMPATIENT || traffic.saturates() || wouldResendTooOften()) {
            return 0;
        }
        // Larger ones would spoil the timing of elections, or the rate of writes.
        int bytes = traffic == TrafficProfile.SPREAD || traffic == TrafficProfile.FILLING || mayLeaveANodeBehind()
                ? choose("quick values", List.of(0, PAGE), Decay.STRONG)
                : choose("values", List.of(0, SEGMENT, PAGE, BUFFER), restarts() ? Decay.MILD : Decay.CLEAR);
        // Each snapshot may copy all keys.
        int all = context.cluster().snapshotsOften() ? 2 << 20 : 32 << 20;
        return Math.min(bytes, all / Math.max(20, clients.workload().keys()));
    }

    /** The fitted scenario with values of up to so many bytes, as far as the store takes them. */
    public static Scenario padded(Scenario fitted, int bytes, ValueLimits limits) {
        int most = bytes == 0 ? 0 : Math.min(bytes, limits.largest(fitted.workload()));
        return most == 0
                ? fitted
                : Data.withValueSize(Workloads.scaled(fitted, bytes > 2 * PAGE ? 0.4 : 1), SHORTEST, most);
    }

    /** Returns whether it leaves so much data that later episodes on its cluster would be slow. */
    public static boolean isBulky(Scenario fitted) {
        return fitted.workload().kind().valueSize().most() > 2 * PAGE;
    }

    /**
     * A store may resend what a node has missed with every heartbeat. If the search has made those more frequent,
     * padded values arrive faster than a deposed leader can reject them, and it never catches up. A follower that only
     * lags by many writes has nothing to reject.
     */
    private boolean wouldResendTooOften() {
        boolean isLag = draft.traffic() == TrafficProfile.FILLING && draft.waitsForManyWrites();
        return context.cluster().hasShortenedTimeouts()
                && !isLag
                && draft.steps().stream()
                        .anyMatch(step -> FaultKind.of(step.fault()).impact().isOnLinks());
    }

    /** Any fault at a part of such a cluster may depose its leader, though for a shorter time than a fault of links. */
    private boolean mayLeaveANodeBehind() {
        return context.cluster().hasShortenedTimeouts()
                && context.size() > 1
                && draft.steps().stream().anyMatch(step -> !step.fault().targets().contains(Target.Role.ALL));
    }

    private boolean restarts() {
        return draft.steps().stream()
                .anyMatch(step -> FaultKind.of(step.fault()).impact().restartsNodes());
    }

    private <T> T choose(String subject, List<T> options, double ratio) {
        return context.choices()
                .leastTried(subject + " of " + kind + (restarts() ? " with restarts" : ""), options, ratio);
    }
}
