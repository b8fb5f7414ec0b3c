package dev.minos.search;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.language.Trigger.Event;
import dev.minos.fault.internal.machine.Machine;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Hazards;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.FaultText;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.generate.Workloads;
import dev.minos.search.replication.Situation;
import dev.minos.search.strategy.CrashPoints;
import dev.minos.search.strategy.Upgrades;
import dev.minos.search.sweep.Sweep;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.ValueSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a search can try on one system and machine, and why it cannot try the rest. It is thread-safe. */
public final class Scope {
    /** This line is among the omissions of a store whose registers have no strict expectation. */
    private static final String NOT_LINEARIZABLE =
            "linearizability: no read mode claims it, so the search checks what the"
                    + " store does promise, and looks for crashes, invented values and replicas that differ";

    /** A search can do without these. It needs the others to measure the store, and to give every cluster an episode. */
    public static final List<String> OPTIONAL_STRATEGIES = List.of(
            "chains",
            "contention",
            "crash-points",
            "disk-errors",
            "lag",
            "operations",
            "outages",
            "single-faults",
            "sweep");

    private final boolean hasOnlyWeakReads;
    private final boolean padsValues;
    private static final int MOST_FAILURES = 3;

    private final SearchedSystem system;
    /** What is left out, by the reason. */
    private final Map<Obstacle, Set<String>> omitted = new LinkedHashMap<>();

    private final List<AdminFault> operations = new ArrayList<>();

    private final List<FaultTemplate> upgrades = new ArrayList<>();
    private String upgradeObstacle = "name the second build with --upgrade-to";
    private final Wish wish;
    private final Set<String> effective = new HashSet<>();
    private final Map<String, Integer> failures = new HashMap<>();
    private volatile Repertoire repertoire;

    /**
     * What the user asks for.
     *
     * @param excluded the families of faults that are not to be injected, each with the reason
     * @param omittedStrategies those of {@link #OPTIONAL_STRATEGIES} that get no time
     * @param omittedWorkloads the built-in ones that the user has left out
     */
    public record Wish(
            Map<String, WorkloadSource> workloads,
            Map<FaultFamily, String> excluded,
            boolean onlyCrashPoints,
            Set<String> omittedStrategies,
            Set<String> omittedWorkloads) {
        public Wish(
                Map<String, WorkloadSource> workloads,
                Map<FaultFamily, String> excluded,
                boolean onlyCrashPoints,
                Set<String> omittedStrategies) {
            this(workloads, excluded, onlyCrashPoints, omittedStrategies, Set.of());
        }
    }

    /**
     * Why something is left out.
     *
     * @param isNotable whether the store's promises or the machine's equipment are the cause, which users may not expect
     */
    private record Obstacle(String text, boolean isNotable, Set<Promises.Hazard> hazards) {
        Obstacle(String text, boolean isNotable) {
            this(text, isNotable, Set.of());
        }

        Obstacle saying(String other) {
            return new Obstacle(other, isNotable, hazards);
        }

        static @Nullable Obstacle ordinary(@Nullable String text) {
            return text == null ? null : new Obstacle(text, false);
        }
    }

    /** @throws SearchedSystem.UnfitException if the system supports none of the workloads */
    public Scope(SearchedSystem system, Wish wish) {
        this.system = system;
        this.wish = wish;
        List<Integer> sizes = system.sizes();
        int largest = Collections.max(sizes);
        Map<String, WorkloadSource> workloads = new LinkedHashMap<>();

        for (Map.Entry<String, WorkloadSource> workload : wish.workloads().entrySet()) {
            Obstacle obstacle = obstacle(sample(workload.getValue(), sizes.get(0)));
            if (obstacle == null && wish.onlyCrashPoints() && !workloads.isEmpty()) {
                obstacle = Obstacle.ordinary("a sweep has one workload, which --workload names");
            }
            if (consider("workload " + workload.getKey(), obstacle)) {
                workloads.put(workload.getKey(), workload.getValue());
            }
        }
        if (workloads.isEmpty()) {
            throw new SearchedSystem.UnfitException(
                    "Nothing to search: " + omitted.keySet().iterator().next().text() + ".");
        }
        wish.omittedWorkloads().forEach(name -> consider("workload " + name, "--workload leaves it out"));
        WorkloadSource registers = workloads.get(WorkloadSource.REGISTERS);
        hasOnlyWeakReads = registers != null
                && Workloads.mayVary(sample(registers, sizes.get(0)))
                && system.fitted(sample(registers, sizes.get(0))).expectations().values().stream()
                        .noneMatch(Expectation::isStrict);
        padsValues = workloads.values().stream()
                .map(source -> sample(source, sizes.get(0)))
                .anyMatch(one -> Workloads.mayVary(one)
                        && one.workload().kind().settingKeys().contains(ValueSize.KEY));
        Scenario clients = sample(workloads.values().iterator().next(), largest);
        List<FaultTemplate> faults = new ArrayList<>();
        boolean mayCrash = !wish.excluded().keySet().containsAll(Set.of(FaultFamily.KILL, FaultFamily.POWER));
        for (FaultTemplate usual : FaultFamily.allTemplates()) {
            FaultTemplate template = mayCrash ? usual : usual.withoutClosingCrash();
            Obstacle obstacle = Obstacle.ordinary(wish.excluded().get(FaultFamily.of(template)));
            if (obstacle == null) {
                obstacle = template.leastNodes() > largest
                        ? Obstacle.ordinary("needs more nodes"
                                + (template.equals(usual) ? "" : ", or kill or power to restart the store"))
                        : obstacle(sample(template, largest), clients);
            }
            if (obstacle == null && template.kind() == FaultKind.TORN_WRITE) {
                obstacle = Obstacle.ordinary(system.obstacle(Trigger.parse("file fsync")));
            }
            if (consider(template.verb(), obstacle)) {
                faults.add(template);
            }
        }
        for (AdminFault operation : system.operations()) {
            String obstacle = wish.excluded().get(FaultFamily.ADMIN);
            if (obstacle == null) {
                // The file has it, so only a Compose project can lack it.
                obstacle = system.obstacle(operation) != null
                        ? "the system file says 'compose: false'"
                        : largest == 1 && operation.target() != Target.Role.ONE ? "needs more nodes" : null;
            }
            if (obstacle == null && wish.onlyCrashPoints() && !isSwept(operation)) {
                obstacle = "a sweep has no operation with a role or an undo";
            }
            if (consider(FaultKind.nameOf(operation.line()), obstacle)) {
                operations.add(operation);
            }
        }
        if (!system.secondBuild().isEmpty()) {
            addUpgrades(clients, largest);
        }
        boolean hasLeader = system.capabilities().contains(Capability.LEADER);
        Promises promises = system.promises();
        repertoire = new Repertoire(
                workloads, faults, events(), sizes, system.options(), hasLeader, system.carriesMessages(), promises);
        consider(FaultFamily.STRICT_DISK.text(), wish.excluded().get(FaultFamily.STRICT_DISK));
        wish.omittedStrategies().stream()
                .sorted()
                .forEach(name -> consider("strategy " + name, "excluded by --without-strategies"));
        if (wish.onlyCrashPoints() && !hasCrashPoints()) {
            throw new SearchedSystem.UnfitException(
                    "--crash-points needs FUSE disks on this machine, the faults of kill and disk or of power, and a store that promises to survive a crash of all nodes.");
        }
    }

    private void addUpgrades(Scenario clients, int nodes) {
        for (FaultTemplate template : Upgrades.TEMPLATES) {
            Obstacle obstacle = Obstacle.ordinary(
                    wish.onlyCrashPoints()
                            ? "excluded by --crash-points"
                            : wish.excluded().get(FaultFamily.UPGRADE));
            obstacle = obstacle == null ? obstacle(sample(template, nodes), clients) : obstacle;
            if (obstacle != null) {
                consider(template.verb(), obstacle);
                upgradeObstacle = obstacle.text();
                return;
            }
            upgrades.add(template);
        }
    }

    /** @throws SearchedSystem.UnfitException if the search would upgrade no node */
    public void requireUpgrades() {
        if (upgrades.isEmpty()) {
            throw new SearchedSystem.UnfitException("No node can be upgraded: " + upgradeObstacle + ".");
        }
    }

    boolean includes(Strategy strategy) {
        return !wish.omittedStrategies().contains(strategy.name());
    }

    List<FaultTemplate> upgrades() {
        return upgrades;
    }

    /** Returns whether the search chooses the size of any workload's values. */
    boolean padsValues() {
        return padsValues;
    }

    private boolean hasCrashPoints() {
        ClusterRequirements disks = new ClusterRequirements(0, Set.of(Need.DISK), Snapshots.ANY);
        return new CrashPoints(crashRules()).share(new Generator(repertoire, 0).preview(0, StoreProfile.UNKNOWN, disks))
                > 0;
    }

    private static Scenario sample(WorkloadSource source, int nodes) {
        return source.draw(nodes, Millis.USUAL_FAILOVER, new Choices()).following("this search", Plan.of());
    }

    private Fault sample(FaultTemplate template, int nodes) {
        if (nodes >= 3
                && system.capabilities().contains(Capability.LEADER)
                && !system.promises().failsOverSafely()) {
            // Some faults are within the promises only at a follower.
            return template.sample(Alias.follower(1), Alias.follower(2));
        }
        int first = system.carriesMessages() ? 0 : 1;
        return template.sample("n" + first, "n" + (first + nodes - 1));
    }

    private @Nullable Obstacle obstacle(Scenario scenario) {
        try {
            system.fitted(scenario);
            return null;
        } catch (SearchedSystem.UnfitException e) {
            return new Obstacle(
                    String.valueOf(e.getMessage()).replace(" of this search", ""),
                    !e.hazards().isEmpty(),
                    e.hazards());
        }
    }

    private @Nullable Obstacle obstacle(Fault fault, Scenario clients) {
        Obstacle obstacle = Obstacle.ordinary(system.obstacle(fault));
        if (obstacle == null) {
            Plan.Step step = new Plan.Step(Duration.ZERO, Duration.ofSeconds(1), fault);
            obstacle = obstacle(clients.following(clients.name(), Plan.of(step)));
        }
        if (obstacle != null) {
            return obstacle.saying(obstacle.text().replace("'" + fault.line() + "' ", ""));
        }
        String lack = system.systems().obstacle(fault.needs());
        return lack == null
                ? null
                : new Obstacle(
                        lack, fault.needs().stream().map(Machine::obstacle).anyMatch(lack::equals));
    }

    private Set<Event> events() {
        Set<Event> events = EnumSet.noneOf(Event.class);
        for (Event event : Event.values()) {
            String argument = event == Event.LOG ? "." : event == Event.FILE ? "fsync" : "";
            String obstacle = system.obstacle(new Trigger(event, argument, Duration.ZERO, null));
            if (obstacle == null) {
                events.add(event);
            } else {
                consider("event " + event.text(), obstacle.replaceFirst("^waits for .*?, and ", ""));
            }
        }
        return events;
    }

    private boolean consider(String what, @Nullable String obstacle) {
        return consider(what, Obstacle.ordinary(obstacle));
    }

    /** Lists a thing as omitted if it has an obstacle, and returns whether it has none. */
    private boolean consider(String what, @Nullable Obstacle obstacle) {
        if (obstacle != null) {
            omitted.computeIfAbsent(obstacle, unused -> new LinkedHashSet<>()).add(what);
        }
        return obstacle == null;
    }

    /** Gives up a kind of fault that keeps failing and has never taken effect, such as a clock that the store bypasses. */
    synchronized void learn(List<FaultSpan> log) {
        log.stream().filter(FaultSpan::wasActive).forEach(fault -> effective.add(FaultKind.nameOf(fault.fault())));
        for (FaultSpan fault : log) {
            String verb = FaultKind.nameOf(fault.fault());
            if (fault.log().phase() == FaultLog.Phase.FAILED
                    && !effective.contains(verb)
                    && failures.merge(verb, 1, Integer::sum) == MOST_FAILURES) {
                repertoire.faults().stream()
                        .filter(template -> template.verb().equals(verb))
                        .forEach(template ->
                                exclude(template, String.valueOf(fault.log().reason())));
            }
        }
    }

    /** Leaves a fault out of the search from now on. Some obstacles show only in a running cluster. */
    synchronized void exclude(FaultTemplate template, String reason) {
        consider(template.verb(), reason);
        repertoire = repertoire.withFaults(repertoire.faults().stream()
                .filter(other -> !other.equals(template))
                .toList());
    }

    /**
     * Returns whether a scenario keeps to the nodes, faults and guarantees of this search. The scenario of an earlier
     * search may demand what the user has since said that the store does not promise.
     */
    boolean admits(Scenario scenario) {
        List<String> verbs = faultNames();
        return repertoire.sizes().contains(scenario.nodes())
                && system.traits().promises().heldTo(scenario.holdTo()).equals(system.promises())
                && new Hazards(system.promises(), scenario.nodes()).of(scenario).isEmpty()
                && (crashRules().isStrict()
                        || scenario.faults().stream().map(Fault::line).noneMatch(CrashRecord::isStrict))
                && scenario.plan().steps().stream()
                        .allMatch(step ->
                                verbs.contains(FaultKind.nameOf(step.fault().line())))
                && repertoire.workloads().values().stream()
                        .map(source -> sample(source, scenario.nodes()))
                        .filter(clients -> obstacle(clients) == null)
                        .anyMatch(clients -> demands(system.fitted(clients)).equals(demands(scenario)));
    }

    private static List<Object> demands(Scenario scenario) {
        Map<String, String> settings = new HashMap<>(scenario.workload().kind().settings());
        settings.keySet().removeAll(Data.SETTINGS);
        // Drawn for each episode of a Maelstrom program.
        settings.keySet().removeAll(List.of("total-rate", "topology", "end-early", "add-for"));
        return List.of(
                scenario.workload().kind().word(), settings, scenario.workload().levels(), scenario.expectations());
    }

    /** Returns whether the other nodes can go on without one. Two can if a service decides between them. */
    boolean hasSpare(int nodes) {
        return nodes >= (system.services().isEmpty() ? 3 : 2);
    }

    /** Returns whether a search has tested too little unless another node has taken over from a leader. */
    boolean needsFailover() {
        boolean hasSpare = hasSpare(repertoire.sizes().get(0));
        return repertoire.reportsLeader()
                && repertoire.failsOver()
                && repertoire.removal() != null
                && hasSpare
                && !wish.onlyCrashPoints();
    }

    CrashPoints.Rules crashRules() {
        boolean isStrict = !wish.excluded().containsKey(FaultFamily.STRICT_DISK);
        return new CrashPoints.Rules(system.promises(), operations, isStrict, wish.onlyCrashPoints());
    }

    private boolean isSwept(AdminFault operation) {
        return operation.target() == Target.Role.ONE && !system.undoes(operation);
    }

    /**
     * Returns the sweep of this search. Replicas repair most damage, so a sweep has a single node if the store serves
     * with one.
     */
    Sweep sweep(Generator generator, Sweep.Part part, Sweep.Log log) {
        List<ClusterSettings> clusters = new ArrayList<>();
        if (system.sizes().contains(1) && !system.capabilities().contains(Capability.SHARDED)) {
            ClusterSettings single = new ClusterSettings(1, Map.of(), Set.of(Need.DISK));
            clusters.add(system.tick().isZero() ? single.withQuickElections(repertoire) : single);
            clusters.add(single);
        }
        clusters.add(new ClusterSettings(system.sizes().get(0), Map.of(), Set.of(Need.DISK)));
        List<AdminFault> swept = operations.stream().filter(this::isSwept).toList();
        return new Sweep(
                new CrashPoints.Rules(system.promises(), swept, crashRules().isStrict(), wish.onlyCrashPoints()),
                part,
                generator.context(clusters.get(0), StoreProfile.UNKNOWN),
                clusters.stream().distinct().toList(),
                log);
    }

    public Repertoire repertoire() {
        return repertoire;
    }

    List<String> faultNames() {
        return Stream.concat(
                        Stream.concat(repertoire.faults().stream(), upgrades.stream())
                                .map(FaultTemplate::text),
                        operations.stream().map(Fault::line))
                .map(FaultKind::nameOf)
                .distinct()
                .toList();
    }

    private List<String> triedFaults() {
        List<String> faults = new ArrayList<>(faultNames());
        if (crashRules().isStrict() && faults.contains(FaultKind.UNSYNC_DROP.verb())) {
            faults.add(FaultFamily.STRICT_DISK.text());
        }
        return faults;
    }

    /** Returns each reason, after the names of what it rules out. */
    private List<Obstacle> omissions() {
        List<Obstacle> lines =
                new ArrayList<>(hasOnlyWeakReads ? List.of(new Obstacle(NOT_LINEARIZABLE, true)) : List.of());
        Set<String> named = new HashSet<>(triedFaults());
        omitted.forEach((reason, names) -> {
            String missing =
                    names.stream().filter(named::add).map(FaultText::name).collect(Collectors.joining(", "));
            if (!missing.isEmpty()) {
                lines.add(reason.saying(missing + ": " + reason.text()));
            }
        });
        for (Promises.Hazard hazard : Promises.Hazard.values()) {
            if (!system.promises().survives().contains(hazard)
                    && (hazard != Promises.Hazard.FAILOVER || system.promises().failsOver())
                    && lines.stream().noneMatch(line -> line.hazards().contains(hazard))) {
                lines.add(new Obstacle(
                        "some targets and combinations: " + hazard.disclaimer() + " (--hold-to " + hazard.text()
                                + " tests that)",
                        true));
            }
        }
        return lines;
    }

    /** Returns what is left out because of the store's promises or the machine's equipment, each with the reason. */
    public synchronized List<String> notableOmissions() {
        return omissions().stream()
                .filter(Obstacle::isNotable)
                .map(Obstacle::text)
                .toList();
    }

    public synchronized Entry.Scope entry() {
        List<String> faults = triedFaults();
        if (wish.onlyCrashPoints()) {
            faults.removeIf(name ->
                    FaultKind.find(name).filter(kind -> !CrashPoints.owes(kind)).isPresent());
        }
        // Log lines, file operations and writes are instants, during which nothing else can happen, and a leader is
        // the usual state.
        EnumSet<Event> unlisted = EnumSet.of(Event.LOG, Event.FILE, Event.WRITE, Event.COMMIT, Event.LEADER);
        List<String> events = EnumSet.complementOf(unlisted).stream()
                .filter(repertoire.events()::contains)
                .map(Event::text)
                .toList();
        List<String> workloads = List.copyOf(repertoire.workloads().keySet());
        return new Entry.Scope(
                workloads,
                faults,
                events,
                omissions().stream().map(Obstacle::text).toList(),
                needsFailover(),
                wish.onlyCrashPoints(),
                hasCrashPoints(),
                needsFailover() ? Situation.reachable(repertoire) : List.of());
    }
}
