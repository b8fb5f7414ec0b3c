package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger.Event;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.ClusterSettings.Wish;
import dev.minos.scenario.internal.reuse.WarmCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Draws clusters and episodes for one system. The same seed and the same calls give the same draws. Belongs to one
 * thread.
 */
public final class Generator {
    /** Assumed until one has been measured. */
    public static final Duration USUAL_FAILOVER = Duration.ofMillis(1200);

    /** What is waited for in a store that is known to hold elections within seconds. */
    public static final Duration LONGEST_ELECTION = Duration.ofSeconds(20);

    /** Any other store may first wait for a lease to end. */
    public static final Duration LONGEST_FAILOVER = Duration.ofSeconds(120);

    /** Only what must outlast a failover grows with it beyond this. Timeouts, delays and rests do not. */
    static final long LONGEST_SCALE_MILLIS = 5_000;

    /** What is allowed for a failover that neither a status nor a stall shows. */
    private static final Duration UNSEEN_FAILOVER = Duration.ofSeconds(10);

    private final Choices choices = new Choices();
    private final Pairs pairs = new Pairs();
    private final long seed;
    private Repertoire repertoire;

    /**
     * One workload of an episode.
     *
     * @param scenario with the standard read modes, unless its workload came from a user
     * @param valueBytes the largest value, if the store takes it; 0 for values without padding
     */
    public record Part(String workload, Scenario scenario, int valueBytes) {}

    /**
     * @param parts they run at once; the faults follow the writes of the first
     * @param choices names what was chosen for it, and for its cluster if it is the first there
     */
    public record Episode(long number, Strategy.Draft draft, List<Part> parts, List<String> choices) {
        public Scenario scenario() {
            return parts.get(0).scenario();
        }

        public String workload() {
            return parts.get(0).workload();
        }
    }

    /**
     * How fast the store is.
     *
     * @param failover the time without service after the loss of a node
     * @param election the time from the loss of a leader until another node leads
     * @param inChains the time that a chain allows for that
     * @param restart the time that a node takes to start
     * @param margin the time with traffic before the first fault, and after the last
     * @param failsOver whether another node takes over from a leader, within the store's promises
     */
    public record Speed(
            Duration failover,
            Duration election,
            Duration inChains,
            Duration restart,
            Duration margin,
            boolean failsOver) {
        public static Speed assumed(Duration failover, Duration margin) {
            return new Speed(failover, failover, failover, failover, margin, true);
        }

        /** Whether a search will have so few episodes that chance would leave families of faults out. */
        public boolean isSlow() {
            return restart.plus(failover).toSeconds() >= 12;
        }

        /** Otherwise a chain of failovers would take minutes. */
        boolean failsOverQuickly() {
            return failsOver && failover.toSeconds() < 15;
        }

        /** Whether it is so quick that even very frequent snapshots should cost them little. */
        public boolean isLight() {
            return restart.toMillis() < 800 || election.toMillis() < ClusterSettings.QUICK_ELECTION_MILLIS;
        }
    }

    /**
     * How long a measuring episode keeps its node away.
     *
     * @param forNewLeader whether writes count only once another node leads, since the old leader goes on acknowledging
     * @param least however soon the others serve
     */
    public record Wait(Duration longest, boolean forNewLeader, Duration least) {}

    public Generator(Repertoire repertoire, long seed) {
        this.repertoire = repertoire;
        this.seed = seed;
    }

    public Repertoire repertoire() {
        return repertoire;
    }

    public Pairs pairs() {
        return pairs;
    }

    /** From now on, only these faults are drawn. */
    public void restrictTo(List<FaultTemplate> faults) {
        repertoire = repertoire.withFaults(faults);
    }

    /** Counts these choices of an {@link Episode} as made so many more times, so that others come first. */
    public void discourage(Collection<String> names, long times) {
        choices.count(names, times);
    }

    /** For a store of which nothing has been measured. */
    public ClusterSettings cluster(long number) {
        reseed(-number);
        long timeout = choices.leastTried("election-timeout", List.of(300L, 500L, 0L), 0.4);
        return ClusterSettings.draw(
                repertoire, choices, timeout, Speed.assumed(USUAL_FAILOVER, Duration.ZERO), Wish.ANY);
    }

    /**
     * @param number of the first episode on it
     * @param electionTimeout in milliseconds; 0 for the store's own
     */
    public ClusterSettings cluster(long number, long electionTimeout, Speed speed, Wish wish) {
        reseed(-number);
        return ClusterSettings.draw(repertoire, choices, electionTimeout, speed, wish);
    }

    /** A stage such as a strategy would get for its wish. No choice is counted. */
    public Stage preview(long electionTimeout, Speed speed, Wish wish) {
        return stage(ClusterSettings.draw(repertoire, new Choices(), electionTimeout, speed, wish), speed);
    }

    public Stage stage(ClusterSettings cluster, Speed speed) {
        return new Stage(repertoire, cluster, speed, choices, pairs);
    }

    public Episode draw(long number, ClusterSettings cluster, Speed speed, Function<Stage, Strategy.Draft> strategy) {
        reseed(number);
        Stage stage = stage(cluster, speed);
        Strategy.Draft draft = strategy.apply(stage);
        Strategy.Draft whole = new Composer(stage).withRestart(draft);
        List<String> workloads = pairs.choose(stage, whole, name -> WarmCluster.canAccompany(stage.sample(name)));
        Episode episode = compose(number, stage, whole, workloads);
        return new Episode(number, draft, episode.parts(), episode.choices());
    }

    /** A moment of contention, without a fault. */
    public Episode burst(long number, ClusterSettings cluster, Speed speed, String workload) {
        reseed(number);
        return compose(number, stage(cluster, speed), new Strategy.Draft(Flow.BURST, List.of()), List.of(workload));
    }

    /** So many {@link Combinations} in a row under one workload, for a store whose {@link Speed} is not measured. */
    public Episode episode(long number, ClusterSettings cluster, Duration failover, Duration margin, int rounds) {
        reseed(number);
        Stage stage = stage(cluster, Speed.assumed(failover, margin));
        List<String> names = stage.workloads();
        String workload =
                choices.leastTried("workload", names, name -> name, name -> name.equals(mainWorkload()) ? 4 : 1);
        return compose(number, stage, new Combinations().draw(stage, rounds), List.of(workload));
    }

    /**
     * An episode that removes one node for as long as the others need to acknowledge writes without it, which measures
     * the failover time. Null if no fault can do that, or the workload has no failover.
     *
     * @param node its index, for a system that does not report its leader; of a Maelstrom store, 0 is the busiest
     */
    public @Nullable Episode measuring(long number, ClusterSettings cluster, int node, Wait wait) {
        reseed(number);
        FaultTemplate fault = repertoire.removal();
        if (fault == null) {
            return null;
        }
        // The liveness bound is five failovers, so a store stalls if it needs more than three quarters of the wait.
        long longest = wait.longest().toMillis();
        Stage stage = stage(cluster, Speed.assumed(Duration.ofMillis(longest * 3 / 20), Duration.ofMillis(500)));
        long usual = USUAL_FAILOVER.toMillis();
        if (repertoire.carriesMessages() && !stage.aimsAtBusiest()) {
            return null;
        }
        String target = repertoire.reportsLeader()
                ? "first-leader"
                : node == 0 && stage.aimsAtBusiest() ? Alias.BUSIEST : "n" + (repertoire.firstNode() + node);
        Fault away = fault.at(target, target, usual, choices);
        // A step cannot end at an event, but the same fault can take over there.
        When elected = When.instead(0).on(Event.NEW_LEADER, 0, longest);
        long least = Math.max(wait.least().toMillis(), wait.forNewLeader() ? UNSEEN_FAILOVER.toMillis() : usual);
        List<Plan.Step> steps = wait.forNewLeader() && repertoire.reportsLeader()
                ? List.of(When.then(0).inject(away, longest), elected.inject(away, usual, 30, longest))
                : List.of(When.then(0).inject(away, least, 30, longest));
        return compose(number, stage, new Strategy.Draft(Flow.IMPATIENT, steps), List.of(mainWorkload()));
    }

    private Episode compose(long number, Stage stage, Strategy.Draft faults, List<String> workloads) {
        long own = choices.seed();
        List<Part> parts = new ArrayList<>();
        for (String workload : workloads) {
            Part part = new Composer(stage).part(workload, faults, workloads.size() == 1);
            Scenario numbered = ScenarioBuilder.of(part.scenario(), draft -> {
                draft.name = "episode-" + number;
                draft.seed = own;
            });
            parts.add(new Part(workload, numbered, part.valueBytes()));
        }
        return new Episode(number, faults, parts, choices.takeRecent());
    }

    public String mainWorkload() {
        return repertoire.mainWorkload();
    }

    private void reseed(long number) {
        choices.reseed(new SplittableRandom(seed).nextLong() + new SplittableRandom(number).nextLong());
    }
}
