package dev.minos.search.generate;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.Strategy.Draft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Draws clusters and episodes for one system. The same seed and the same calls give the same draws. An instance belongs
 * to one thread.
 */
public final class Generator {
    /** This time is assumed until one has been measured. */
    public static final Duration USUAL_FAILOVER = Duration.ofMillis(Millis.USUAL_FAILOVER);

    /**
     * The limit of the time scale. Only what must outlast a failover grows with the failover time beyond it. Timeouts,
     * delays and rests do not.
     */
    public static final long LONGEST_SCALE_MILLIS = 5_000;

    private final Choices choices = new Choices();
    private final Pairs pairs = new Pairs();
    private final StoreFacts facts = new StoreFacts();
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
    public record Episode(long number, Draft draft, List<Part> parts, List<String> choices) {
        public Scenario scenario() {
            return parts.get(0).scenario();
        }

        public String workload() {
            return parts.get(0).workload();
        }
    }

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

    public StoreFacts facts() {
        return facts;
    }

    /** Restricts later draws to these faults. */
    public void restrictTo(List<FaultTemplate> faults) {
        repertoire = repertoire.withFaults(faults);
    }

    /** Counts these choices of an {@link Episode} as made so many more times, so that others come first. */
    public void discourage(Collection<String> names, long times) {
        choices.count(names, times);
    }

    /** Draws a cluster for a store of which nothing has been measured. */
    public ClusterSettings cluster(long number) {
        reseed(-number);
        long timeout = choices.leastTried("election-timeout", List.of(300L, 500L, 0L), Decay.CLEAR);
        StoreProfile usual = StoreProfile.assumed(0, Millis.USUAL_FAILOVER, 0);
        return ClusterSettings.draw(repertoire, choices, timeout, usual, ClusterRequirements.ANY);
    }

    /**
     * @param number of the first episode on it
     * @param electionTimeout in milliseconds; 0 for the store's own
     */
    public ClusterSettings cluster(
            long number, long electionTimeout, StoreProfile profile, ClusterRequirements required) {
        reseed(-number);
        return ClusterSettings.draw(repertoire, choices, electionTimeout, profile, required);
    }

    /** Returns a context such as a strategy would get for its requirements. No choice is counted. */
    public DrawContext preview(long electionTimeout, StoreProfile profile, ClusterRequirements required) {
        return context(ClusterSettings.draw(repertoire, new Choices(), electionTimeout, profile, required), profile);
    }

    public DrawContext context(ClusterSettings cluster, StoreProfile profile) {
        return new DrawContext(repertoire, cluster, profile, choices, pairs, facts);
    }

    public Episode draw(
            long number, ClusterSettings cluster, StoreProfile profile, Function<DrawContext, Draft> strategy) {
        reseed(number);
        DrawContext context = context(cluster, profile);
        Draft draft = strategy.apply(context);
        Draft whole = ClosingCrash.after(draft, context);
        List<String> workloads = draft.workloads().isEmpty() ? pairs.choose(context, whole) : draft.workloads();
        Episode episode = compose(number, context, whole, workloads);
        return new Episode(number, draft, episode.parts(), episode.choices());
    }

    /**
     * Returns an episode with these faults under one workload, for a store whose {@link StoreProfile} is not measured.
     */
    public Episode episode(
            long number,
            ClusterSettings cluster,
            Duration failover,
            Duration margin,
            Function<DrawContext, Draft> faults) {
        reseed(number);
        DrawContext context =
                context(cluster, StoreProfile.assumed(failover.toMillis(), failover.toMillis(), margin.toMillis()));
        List<String> names = context.workloads();
        String workload = choices.leastTried(
                "workload", names, name -> name, name -> name.equals(repertoire.mainWorkload()) ? 4 : 1);
        return compose(number, context, faults.apply(context), List.of(workload));
    }

    private Episode compose(long number, DrawContext context, Draft faults, List<String> workloads) {
        long own = choices.seed();
        List<Part> parts = new ArrayList<>();
        for (String workload : workloads) {
            Part part = new Composer(context).part(workload, faults, workloads.size() == 1);
            Scenario numbered = ScenarioBuilder.of(part.scenario(), draft -> {
                draft.name = "episode-" + number;
                draft.seed = own;
            });
            parts.add(new Part(workload, numbered, part.valueBytes()));
        }
        return new Episode(number, faults, parts, choices.takeRecent());
    }

    private void reseed(long number) {
        choices.reseed(new SplittableRandom(seed).nextLong() + new SplittableRandom(number).nextLong());
    }
}
