package dev.minos.scenario.internal.generate;

import dev.minos.fault.Need;
import dev.minos.fault.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.result.RunEvents;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The episodes that are too important to be left to chance. Each is due the first time that a cluster allows it. Belongs
 * to one thread.
 */
final class Agenda {
    /** The writes that a follower misses: more than the frequent snapshot intervals, with several in a log entry. */
    private static final int SHORTEST_LAG = 300;

    /** A store may keep thousands of entries behind its snapshot, so the lag grows until a node has received one. */
    private static final int GROWTH = 5;

    private static final int LONGEST_LAG = 10_000;
    private static final int INTERRUPTIONS = 3;

    private final Set<ClusterSettings> withOutage = new HashSet<>();
    private final Set<ClusterSettings> withInterruption = new HashSet<>();
    /** With the present lag. Its episode may fail to run, so other settings get it until one has ended. */
    private final Set<ClusterSettings> withLaggard = new HashSet<>();

    private final Set<ClusterSettings> withBystander = new HashSet<>();
    /** Of the laggards that have not ended, by the name of the episode. */
    private final Map<String, Integer> lags = new HashMap<>();

    private final Set<String> bystanders = new HashSet<>();
    /** 0 before the first laggard. */
    private int lag;

    private boolean isLagSettled;
    private boolean isLagEnough;
    private boolean hasHadBystander;

    /**
     * @param clients changes the usual ones
     * @param fills whether they need time to write before the first fault
     * @param stops whether the episode ends at its first violation
     */
    record Item(
            UnaryOperator<Scenario> clients,
            boolean fills,
            boolean stops,
            Function<PlanGenerator, List<String>> lines) {
        static Item of(boolean fills, boolean stops, Function<PlanGenerator, List<String>> lines) {
            return new Item(fills ? Contention::filling : UnaryOperator.identity(), fills, stops, lines);
        }
    }

    /** Null if nothing is due on this cluster. */
    @Nullable
    Item next(String episode, Repertoire repertoire, ClusterSettings cluster, Generator.Speed speed) {
        boolean isHeavy = speed.isHeavy();
        FaultTemplate power = cluster.first(repertoire, FaultFamily.POWER);
        // A heavy store has too few episodes for chance to repeat one, so it gets it whenever its settings are new.
        if (power != null
                && (isHeavy || withOutage.stream().noneMatch(other -> other.nodes() == cluster.nodes()))
                && withOutage.add(cluster)) {
            return Item.of(isHeavy || cluster.nodes() == 1, false, plan -> plan.outage(power));
        }
        FaultTemplate removal = repertoire.removal();
        if (removal == null || cluster.nodes() < 3) {
            return null;
        }
        if (cluster.snapshotsOften()) {
            return laggard(episode, repertoire, cluster, isHeavy, removal);
        }
        // Where a cut drops packets, TCP backs off for longer than a node has to return.
        if (cluster.nodes() < 5
                || cluster.needs().contains(Need.PACKETS)
                || !lacksBystander(repertoire, speed)
                || !withBystander.add(cluster)) {
            return null;
        }
        bystanders.add(episode);
        return new Item(Contention::trickling, false, true, plan -> plan.bystander(removal, speed.restart()));
    }

    /** Whether a cluster of five nodes that keep their logs would get a bystander. */
    boolean lacksBystander(Repertoire repertoire, Generator.Speed speed) {
        return !hasHadBystander
                && repertoire.removal() != null
                && repertoire.reportsLeader()
                && !speed.isTooSlowForChains();
    }

    /** A follower needs a snapshot. Once that has worked, it also crashes while it installs one. */
    private @Nullable Item laggard(
            String episode, Repertoire repertoire, ClusterSettings cluster, boolean isHeavy, FaultTemplate removal) {
        lag = lag > 0 ? lag : isHeavy ? PlanGenerator.FLOOD : SHORTEST_LAG;
        int writes = lag;
        if (!isLagSettled && withLaggard.add(cluster)) {
            lags.put(episode, writes);
            return Item.of(writes > SHORTEST_LAG, true, plan -> plan.laggard(removal, writes));
        }
        if (!isLagEnough
                || cluster.first(repertoire, FaultFamily.DISK) == null
                || cluster.first(repertoire, FaultFamily.KILL) == null
                || withInterruption.size() >= INTERRUPTIONS
                || !withInterruption.add(cluster)) {
            return null;
        }
        return Item.of(writes > SHORTEST_LAG, true, plan -> plan.interruptedInstallation(removal, writes));
    }

    /** Without a logged snapshot, nothing shows whether the lag was long enough. */
    void ended(String episode, RunEvents events) {
        hasHadBystander |= bystanders.remove(episode);
        Integer writes = lags.remove(episode);
        if (writes == null || isLagEnough) {
            return;
        }
        List<RunEvents.Event> snapshots = events.events().stream()
                .filter(event -> event.kind().equals(Trigger.Event.SNAPSHOT.text()))
                .toList();
        isLagEnough = snapshots.stream()
                .filter(RunEvents.Event::isReceipt)
                .anyMatch(event -> events.strikes().stream()
                        .anyMatch(removal -> removal.fault().endsWith(" " + event.node())));
        // Another job may have tried a longer lag since.
        if (isLagEnough || writes == lag) {
            isLagSettled = isLagEnough || snapshots.isEmpty() || GROWTH * writes > LONGEST_LAG;
            lag = isLagSettled ? writes : GROWTH * writes;
            withLaggard.clear();
        }
    }
}
