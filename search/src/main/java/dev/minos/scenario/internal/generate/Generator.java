package dev.minos.scenario.internal.generate;

import dev.minos.fault.Alias;
import dev.minos.fault.Plan;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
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

    private static final Speed UNMEASURED = new Speed(USUAL_FAILOVER, USUAL_FAILOVER, USUAL_FAILOVER, Duration.ZERO);
    /** What is allowed for a failover that neither a status nor a stall shows. */
    private static final Duration UNSEEN_FAILOVER = Duration.ofSeconds(10);

    private static final Duration BURST = Duration.ofSeconds(1);
    /** Long enough to pay for the final reads, and short enough that they find what a later fault would repair. */
    private static final long SHORTEST_DENSE_MILLIS = 3_000;

    private static final long ELECTIONS_OF_DENSE = 12;
    private static final long LONGEST_DENSE_MILLIS = 30_000;

    private static final int MAX_LOG_LINES = 40;
    private static final int SHORTEST_LOG_TEXT = 16;
    private static final int LONGEST_LOG_TEXT = 60;
    /** A change of members needs a majority of the old and of the new ones. */
    private static final Duration MEMBERS_RECOVER_WITHIN = Duration.ofSeconds(25);

    private final Choices choices = new Choices();
    private final Map<FaultTemplate, Set<String>> logLines = new HashMap<>();
    private final Agenda agenda = new Agenda();
    private final long seed;
    private Repertoire repertoire;
    private List<String> services = List.of();

    /**
     * @param scenario with the standard read modes, unless its workload came from a user
     * @param firstFault null if it has no fault
     * @param choices names what was chosen for it, and for its cluster if it is the first there
     */
    public record Episode(
            Scenario scenario, String workload, @Nullable FaultTemplate firstFault, List<String> choices) {
        public List<String> faultChoices() {
            return choices.stream()
                    .filter(choice -> choice.startsWith("fault "))
                    .toList();
        }
    }

    /**
     * How fast the store is.
     *
     * @param failover the time without service after the loss of a node
     * @param election the time from the loss of a leader until another node leads
     * @param restart the time that a node takes to start
     * @param margin the time with traffic before the first fault, and after the last
     */
    public record Speed(Duration failover, Duration election, Duration restart, Duration margin) {
        /** Whether a search will have so few episodes that chance would leave families of faults out. */
        public boolean isSlow() {
            return restart.plus(failover).toSeconds() >= 12;
        }

        /** Whether a chain of failovers would take minutes. */
        public boolean isTooSlowForChains() {
            return failover.toSeconds() >= 15;
        }

        /** Whether it is so quick that even very frequent snapshots should cost them little. */
        boolean isLight() {
            return restart.toMillis() < 800 || election.toMillis() < ClusterSettings.QUICK_ELECTION_MILLIS;
        }

        /** Whether it has been measured, and is not light. */
        public boolean isHeavy() {
            return !isLight() && !equals(UNMEASURED);
        }
    }

    /**
     * How long a measuring episode keeps its node away.
     *
     * @param forNewLeader whether writes count only once another node leads, since the old leader goes on acknowledging
     */
    public record Wait(Duration longest, boolean forNewLeader) {}

    public Generator(Repertoire repertoire, long seed) {
        this.repertoire = repertoire;
        this.seed = seed;
    }

    public Repertoire repertoire() {
        return repertoire;
    }

    /** From now on, only these faults are drawn. */
    public void restrictTo(List<FaultTemplate> faults) {
        repertoire = repertoire.withFaults(faults);
    }

    /** From now on, some faults hit these services in place of a node. */
    public void alsoAimAt(List<String> services) {
        this.services = List.copyOf(services);
    }

    /** Counts these choices of an {@link Episode} as made so many more times, so that others come first. */
    public void discourage(Collection<String> names, long times) {
        choices.count(names, times);
    }

    /** Later episodes may inject a fault when a node logs a line like one of these templates. */
    public void sawAfter(FaultTemplate fault, Collection<String> templates) {
        Set<String> known = logLines.computeIfAbsent(fault, unused -> new LinkedHashSet<>());
        templates.stream()
                .flatMap(Generator::expression)
                .limit(MAX_LOG_LINES - known.size())
                .forEach(known::add);
    }

    /** The longest stretch of plain words in a log template, which as a regular expression matches itself. */
    private static Stream<String> expression(String template) {
        return Arrays.stream(template.split("[^A-Za-z _-]+| after | within | until "))
                .map(String::strip)
                .max(Comparator.comparingInt(String::length))
                .filter(text -> text.length() >= SHORTEST_LOG_TEXT)
                .map(text -> text.substring(0, Math.min(text.length(), LONGEST_LOG_TEXT))
                        .strip())
                .stream();
    }

    /** For a store of which nothing has been measured. */
    public ClusterSettings cluster(long number) {
        reseed(-number);
        long timeout = choices.leastTried("election-timeout", List.of(300L, 500L, 0L), 0.4);
        return ClusterSettings.draw(repertoire, choices, timeout, UNMEASURED, false);
    }

    /**
     * @param number of the first episode on it
     * @param electionTimeout in milliseconds; 0 for the store's own
     */
    public ClusterSettings cluster(long number, long electionTimeout, Speed speed) {
        reseed(-number);
        return ClusterSettings.draw(
                repertoire, choices, electionTimeout, speed, agenda.lacksBystander(repertoire, speed));
    }

    /** An episode without faults, in which the clients of a workload get in each other's way as much as they can. */
    public Episode burst(long number, ClusterSettings cluster, String workload, Speed speed) {
        reseed(number);
        Scenario clients =
                source(workload).draw(cluster.nodes(), speed.failover().toMillis(), choices);
        Scenario scenario = episode(number, cluster, workload, Contention.of(clients), Faults.NONE, speed)
                .scenario();
        Timing timing = new Timing(
                Duration.ZERO, BURST, speed.margin(), scenario.timing().recoverWithin(), false);
        return new Episode(ScenarioBuilder.of(scenario, draft -> draft.timing = timing), workload, null, List.of());
    }

    /** Whether {@link #dense} episodes are possible. */
    public boolean hasChains(ClusterSettings cluster) {
        return cluster.nodes() >= 3
                && !repertoire.carriesMessages()
                && repertoire.faults().stream().filter(cluster::supports).anyMatch(Chains::suits);
    }

    /** An episode with many changes of the leader, which ends at its first violation. */
    public Episode dense(long number, ClusterSettings cluster, Speed speed) {
        reseed(number);
        long election = speed.election().toMillis();
        Scenario clients = Contention.spread(
                source(mainWorkload()).draw(cluster.nodes(), election, choices), cluster.isRelaxed(), choices);
        List<String> lines = new Chains(repertoire, cluster, speed, choices)
                .lines(Math.min(LONGEST_DENSE_MILLIS, SHORTEST_DENSE_MILLIS + ELECTIONS_OF_DENSE * election));
        return episode(number, cluster, mainWorkload(), stopping(clients), new Faults(lines, List.of()), speed);
    }

    /** An episode with one fault of each of these families, as far as the cluster supports them. */
    public Episode tour(long number, ClusterSettings cluster, List<FaultFamily> families, Speed speed) {
        return planned(number, cluster, speed, Agenda.Item.of(false, false, plan -> plan.oneOfEach(families)));
    }

    /** An episode of the {@link Agenda}; null if none is due on this cluster. */
    public @Nullable Episode due(long number, ClusterSettings cluster, Speed speed) {
        Agenda.Item item = agenda.next(name(number), repertoire, cluster, speed);
        return item == null ? null : planned(number, cluster, speed, item);
    }

    /** Later episodes depend on what happened in this one. */
    public void ended(Episode episode, RunEvents events) {
        agenda.ended(episode.scenario().name(), events);
        if (episode.firstFault() != null) {
            sawAfter(episode.firstFault(), events.templates());
        }
    }

    /** After a violation, such a scenario does not wait for its replicas to converge. */
    private static Scenario stopping(Scenario scenario) {
        return scenario.workload().kind().isOfRegisters() ? scenario.withStopAtViolation() : scenario;
    }

    private Episode planned(long number, ClusterSettings cluster, Speed speed, Agenda.Item item) {
        reseed(number);
        long failover = speed.failover().toMillis();
        Scenario drawn = item.clients().apply(source(mainWorkload()).draw(cluster.nodes(), failover, choices));
        Scenario clients = item.stops() ? stopping(drawn) : drawn;
        Duration margin = Collections.max(List.of(speed.margin(), item.fills() ? BURST : Duration.ZERO));
        PlanGenerator plan =
                new PlanGenerator(repertoire, cluster, failover, choices, targets(clients), fault -> Set.of());
        Faults faults = new Faults(item.lines().apply(plan), plan.drawn());
        return episode(number, cluster, mainWorkload(), clients, faults, speed.failover(), margin);
    }

    /**
     * @param failover durations are multiples of it
     * @param margin the time with traffic before the first fault, and after the last
     * @param rounds how many groups of faults follow each other
     */
    public Episode episode(long number, ClusterSettings cluster, Duration failover, Duration margin, int rounds) {
        reseed(number);
        String workload = workload(cluster);
        Scenario clients = source(workload).draw(cluster.nodes(), failover.toMillis(), choices);
        List<String> lines = new ArrayList<>();
        List<FaultTemplate> faults = new ArrayList<>();
        // The other workloads are there for their operations, registers for the combinations of faults.
        boolean isMain = workload.equals(mainWorkload());
        for (int round = 0; round < rounds; round++) {
            int steps = choices.leastTried(
                    "steps " + isMain, isMain ? List.of(2, 1, 3) : List.of(1, 2), isMain ? 0.75 : 0.4);
            PlanGenerator plan = new PlanGenerator(
                    repertoire,
                    cluster,
                    failover.toMillis(),
                    choices,
                    targets(clients),
                    fault -> logLines.getOrDefault(fault, Set.of()));
            String start = lines.isEmpty() ? "0s" : "then " + margin.toMillis() + "ms";
            plan.lines(steps).forEach(line -> lines.add(line.replaceFirst("^0s", start)));
            faults.addAll(plan.drawn());
        }
        return episode(number, cluster, workload, clients, new Faults(lines, faults), failover, margin);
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
        long usual = USUAL_FAILOVER.toMillis();
        // Clients that give up early notice the end of the failover at once.
        Scenario clients = source(mainWorkload()).draw(cluster.nodes(), usual / 12, choices);
        WorkloadKind kind = clients.workload().kind();
        if (kind.word().equals(MaelstromTasks.WORKLOAD) && !kind.takesFreshKeys()) {
            return null;
        }
        String target = repertoire.reportsLeader()
                ? "first-leader"
                : node == 0 && aimsAtBusiest(clients) ? Alias.BUSIEST : "n" + (repertoire.firstNode() + node);
        String line = fault.line(target, target, usual, choices);
        String longest = wait.longest().toSeconds() + "s";
        String untilWrites = " until 30 writes within " + longest + ": " + line;
        // A step cannot end at an event, but the same fault can take over there.
        List<String> lines = wait.forNewLeader() && repertoire.reportsLeader()
                ? List.of(
                        "0s +" + longest + " " + line,
                        "instead 0s +" + usual + "ms on new-leader within " + longest + untilWrites)
                : List.of("0s +" + (wait.forNewLeader() ? UNSEEN_FAILOVER.toMillis() : usual) + "ms" + untilWrites);
        // The liveness bound is five failovers, so a store stalls if it needs more than three quarters of the wait.
        Duration assumed = wait.longest().multipliedBy(3).dividedBy(20);
        Faults faults = new Faults(lines, List.of(fault));
        return episode(number, cluster, mainWorkload(), clients, faults, assumed, Duration.ofMillis(500));
    }

    private PlanGenerator.Targets targets(Scenario clients) {
        return new PlanGenerator.Targets(aimsAtBusiest(clients), services);
    }

    /** A Maelstrom store reports no leader, but its messages show one. */
    private static boolean aimsAtBusiest(Scenario clients) {
        WorkloadKind kind = clients.workload().kind();
        return kind.word().equals(MaelstromTasks.WORKLOAD) && kind.takesFreshKeys();
    }

    private record Faults(List<String> lines, List<FaultTemplate> templates) {
        static final Faults NONE = new Faults(List.of(), List.of());
    }

    private Episode episode(
            long number, ClusterSettings cluster, String workload, Scenario clients, Faults faults, Speed speed) {
        return episode(number, cluster, workload, clients, faults, speed.failover(), speed.margin());
    }

    private Episode episode(
            long number,
            ClusterSettings cluster,
            String workload,
            Scenario clients,
            Faults faults,
            Duration failover,
            Duration margin) {
        boolean changesMembers =
                faults.templates().stream().anyMatch(fault -> FaultFamily.of(fault) == FaultFamily.MEMBERSHIP);
        Duration recoverWithin = Collections.max(List.of(
                clients.timing().recoverWithin(),
                failover.multipliedBy(5),
                changesMembers ? MEMBERS_RECOVER_WITHIN : Duration.ZERO));
        Duration time = faults.lines().isEmpty() ? Duration.ofSeconds(3) : Timing.AS_PLANNED;
        Scenario scenario = ScenarioBuilder.of(clients, draft -> {
            draft.name = name(number);
            draft.timing = new Timing(margin, time, margin, recoverWithin, false);
            draft.schedule = List.of();
            draft.plan = Plan.parse(faults.lines());
            draft.until = null;
            draft.evidence = List.of();
            draft.reach = List.of();
            draft.nodeOptions = cluster.options();
            draft.seed = choices.seed();
        });
        FaultTemplate first =
                faults.templates().isEmpty() ? null : faults.templates().get(0);
        return new Episode(scenario, workload, first, choices.takeRecent());
    }

    private static String name(long number) {
        return "episode-" + number;
    }

    private WorkloadSource source(String workload) {
        return Objects.requireNonNull(repertoire.workloads().get(workload));
    }

    public String mainWorkload() {
        return repertoire.workloads().keySet().iterator().next();
    }

    /** Registers get the most episodes: most kinds of bug show in them, and their explanations are the shortest. */
    private String workload(ClusterSettings cluster) {
        Set<String> names = repertoire.workloads().keySet();
        if (cluster.options().containsKey("groups") && names.contains(WorkloadSource.REGISTERS)) {
            // The other workloads need a single group.
            return WorkloadSource.REGISTERS;
        }
        return choices.leastTried(
                "workload",
                names,
                name -> name,
                name -> name.equals(WorkloadSource.REGISTERS) ? Math.max(2, names.size() / 2.0) : 1);
    }

    private void reseed(long number) {
        choices.reseed(new SplittableRandom(seed).nextLong() + new SplittableRandom(number).nextLong());
    }
}
