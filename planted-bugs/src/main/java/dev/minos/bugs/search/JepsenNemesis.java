package dev.minos.bugs.search;

import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.testbed.builtin.Catalogue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The timing and targets of Jepsen's combined nemesis with its defaults, on five nodes: partitions, clocks, and kills and
 * pauses together, each have a timeline with 0 to 20 s before every start and every stop.
 */
final class JepsenNemesis {
    static final int NODES = 5;

    /** This is Jepsen's default time limit of a test. */
    private static final Duration TEST = Duration.ofSeconds(60);

    private static final long LONGEST_GAP_MILLIS = 20_000;
    private static final List<String> PARTITIONS =
            List.of("isolate one", "partition minority-third", "partition halves", "partition ring", "isolate leader");
    private static final List<String> TARGETS =
            List.of("one", "minority-third", "minority", "majority", "all", "leader");

    private final SplittableRandom random;
    private final List<String> lines = new ArrayList<>();
    private final long length;

    private JepsenNemesis(long seed, Duration length) {
        this.random = new SplittableRandom(seed);
        this.length = length.toMillis();
    }

    /** Returns the test with this number, from 1. It has the search's clients of registers, which any store serves. */
    static Scenario test(long seed, long number) {
        Repertoire repertoire = Repertoire.complete(Catalogue::scenario).withFaults(List.of());
        Generator generator = new Generator(repertoire, new SplittableRandom(seed).nextLong() + number);
        ClusterSettings cluster = new ClusterSettings(NODES, Map.of(), Set.of());
        for (long episode = 1; ; episode++) {
            Generator.Episode drawn = generator.episode(
                    episode,
                    cluster,
                    Generator.USUAL_FAILOVER,
                    Duration.ZERO,
                    any -> new Strategy.Draft(TrafficProfile.USUAL, List.of()));
            if (drawn.workload().equals(repertoire.mainWorkload())) {
                return ScenarioBuilder.of(drawn.scenario(), draft -> {
                    draft.name = "test-" + number;
                    draft.plan = plan(drawn.scenario().seedOr(seed), TEST);
                    draft.timing = new Timing(Duration.ZERO, TEST, Duration.ofSeconds(1));
                });
            }
        }
    }

    static Plan plan(long seed, Duration length) {
        JepsenNemesis nemesis = new JepsenNemesis(seed, length);
        nemesis.timeline(Plan.Start.AT, () -> nemesis.any(PARTITIONS));
        nemesis.timeline(Plan.Start.AT, () -> nemesis.any(List.of("kill ", "pause ")) + nemesis.target());
        // A node has one clock, and an injection takes time. So a clock fault counts from the real end of the last one.
        nemesis.timeline(Plan.Start.THEN, () -> "clock " + nemesis.target() + " " + nemesis.clock());
        return Plan.parse(nemesis.lines);
    }

    private void timeline(Plan.Start later, Supplier<String> fault) {
        long end = 0;
        for (long at = random.nextLong(LONGEST_GAP_MILLIS); at < length; at += random.nextLong(LONGEST_GAP_MILLIS)) {
            long hold = Math.min(1 + random.nextLong(LONGEST_GAP_MILLIS), length - at);
            String start = later == Plan.Start.THEN && end > 0 ? "then " + (at - end) : String.valueOf(at);
            lines.add(start + "ms +" + hold + "ms " + fault.get());
            at += hold;
            end = at;
        }
    }

    private String target() {
        if (random.nextInt(TARGETS.size() + 1) > 0) {
            return any(TARGETS);
        }
        int subset = random.nextInt(1, 1 << NODES);
        return IntStream.range(0, NODES)
                .filter(i -> (subset >> i & 1) == 1)
                .mapToObj(i -> "n" + (i + 1))
                .collect(Collectors.joining(","));
    }

    /** A jump or an oscillation of 4 ms to 262 s. An oscillation is raised to the least that can be verified. */
    private String clock() {
        long amount = Math.round(Math.pow(2, 2 + 16 * random.nextDouble()));
        if (random.nextBoolean()) {
            return any(List.of("+", "-")) + amount + "ms";
        }
        long period = Math.round(Math.pow(2, 10 * random.nextDouble()));
        return "strobe " + Math.max(10, amount) + "ms " + Math.max(5, period) + "ms";
    }

    private String any(List<String> options) {
        return options.get(random.nextInt(options.size()));
    }
}
