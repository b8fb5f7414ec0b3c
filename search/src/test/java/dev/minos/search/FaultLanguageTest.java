package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.scenario.Scenario;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.search.strategy.Nightly;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares what the parsers of plans and faults can produce with what a simulated search applies. The features come from
 * the parsers' records by reflection, so a new verb, variant or option fails here until it is drawn or has a reason.
 */
final class FaultLanguageTest {
    private static final int MOST_EPISODES = 2_000;
    private static final int SEARCHES = 2;

    /** Each reason follows a regular expression for the features that no search draws. */
    private static final Map<String, String> NEVER = Map.of(
            "SAVE|RESTORE", "No store promises to survive a node that returns with an old copy of its files.",
            "Event.LOG", "Only the store's author knows which of its lines mark a moment that matters.",
            "ADD", "It needs a spare node, and the healing of 'remove' adds a member too.",
            "Nice|Memory", "Neither can be undone in the user namespace that the disks need.",
            "DiskFault.(glob|seed)|PowerFault.glob|Faulty.glob",
                    "The episode's seed or the crash point selects the file.",
            "Role.MINORITY(_THIRD)?",
                    "The search names the nodes of a minority, so that later steps can refer to them.");

    private static final Map<String, String> WITHOUT_LEADER = Map.of(
            "Event.(ELECTION|NEW_LEADER|WRITE|COMMIT)|Role.(LEADER|FOLLOWERS?)|LEADER_MINORITY",
                    "It needs a reported leader.",
            "RaftFault|Failpoint|Measure|WIPE|Event.SNAPSHOT", "The simulated store has no Raft to control.");

    private static final Map<String, String> ON_ONE_NODE = Map.of(
            "Partition|Split|Isolate|LinkFault|LinkPattern|Ramp|Flaky|Trouble", "It needs a link.",
            "Event.(LEADER|CATCH_UP)|Role.MAJORITY|Start.AT", "It aims at what the other nodes do meanwhile.",
            "Event.RESTART|strikesAnyway", "Crash points strike during the recovery of a single node.",
            "DiskFault", "Only a replica can make up for a damaged file.");

    @Test
    void aClusterWithALeaderGetsEveryFeature() throws IOException {
        Map<String, Object> everything = new HashMap<>(Map.of("options", Set.of("snapshot-every", "failpoints")));
        everything.put("obstacle", null);
        assertApplied(SimulatedStore.LIGHT_RAFT, everything, List.of(NEVER));
    }

    @Test
    void aClusterWithoutALeaderGetsEveryFeature() throws IOException {
        assertApplied(SimulatedStore.LEADERLESS, Map.of(), List.of(NEVER, WITHOUT_LEADER));
    }

    @Test
    void aSingleNodeGetsEveryFeature() throws IOException {
        assertApplied(
                SimulatedStore.LEADERLESS, Map.of("sizes", List.of(1)), List.of(NEVER, WITHOUT_LEADER, ON_ONE_NODE));
    }

    @Test
    void aClusterThatCanHaveNoneOfTheFaultsIsNotKept() throws IOException {
        SimulatedStore store = SimulatedStore.HEAVY_RAFT;
        Map<FaultFamily, String> others = Stream.of(FaultFamily.values())
                .filter(family -> family != FaultFamily.CLOCK)
                .collect(Collectors.toMap(family -> family, family -> ""));

        assertTrue(episodes(store, store, scope(store, others), 3).anyMatch(Scenario::breaks));
    }

    @Test
    void episodesWithoutFaultsGetAtMostAThirdOfASearchOfOperations() throws IOException {
        SearchedSystem system = SimulatedStore.PRIMARY.on(1);
        Map<FaultFamily, String> others = Stream.of(FaultFamily.values())
                .filter(family -> family != FaultFamily.ADMIN)
                .collect(Collectors.toMap(family -> family, family -> ""));
        Scope scope = new Scope(
                system, new Scope.Wish(Repertoire.complete(BuiltIn::scenario).workloads(), others, false, Set.of()));
        List<CoverageProperties.Ran> all = CoverageProperties.search(
                SimulatedStore.PRIMARY, new Episodes(system, scope, 1, new SearchRecord()), ran -> ran.size() == 60);

        assertTrue(all.subList(0, 2).stream()
                .anyMatch(ran -> ran.episode().fitted().breaks()));
        assertEquals(
                1.0 / 3,
                CoverageProperties.millis(all, ran -> !ran.episode().fitted().breaks())
                        / CoverageProperties.millis(all, any -> true),
                0.07);
    }

    @Test
    void whatANarrowSearchAnnouncesItRuns() throws IOException {
        for (FaultFamily without : List.of(FaultFamily.POWER, FaultFamily.KILL)) {
            SearchedSystem system = SimulatedStore.PRIMARY.on(1);
            Scope scope = scope(system, Map.of(without, "", FaultFamily.STRICT_DISK, ""));
            Set<String> missing = new TreeSet<>(scope.entry().faults());
            CoverageProperties.search(
                    SimulatedStore.PRIMARY, new Episodes(system, scope, 1, new SearchRecord()), all -> {
                        all.stream()
                                .flatMap(ran -> ran.episode().fitted().faults().stream())
                                .forEach(fault -> missing.remove(FaultKind.nameOf(fault.line())));
                        return missing.isEmpty() || all.size() == MOST_EPISODES;
                    });
            assertEquals(Set.of(), missing, "without " + without);
        }
    }

    @Test
    void aSingleNodeGetsNoDiskErrorUnlessACrashFollows() {
        Scope scope = scope(SimulatedStore.PRIMARY.on(1), Map.of(FaultFamily.KILL, "", FaultFamily.POWER, ""));
        Set<String> verbs = new TreeSet<>(scope.entry().faults());
        Nightly.suite(Repertoire.complete(BuiltIn::scenario).forCluster(1, true), 1, Duration.ofHours(1))
                .scenarios()
                .forEach(scenario -> scenario.faults().forEach(fault -> verbs.add(FaultKind.nameOf(fault.line()))));
        verbs.retainAll(Set.of("slow-fsync", "disk-error", "disk-full"));
        assertEquals(Set.of("slow-fsync"), verbs);
    }

    @Test
    void anOperationWithAnUndoLastsUntilSomethingHasChanged() throws IOException {
        SearchedSystem system = SimulatedStore.LIGHT_RAFT.with(Map.of("undoes", true));
        assertEquals(
                Set.of(true),
                episodes(SimulatedStore.LIGHT_RAFT, system, scope(system, Map.of()), 60)
                        .flatMap(episode -> episode.plan().steps().stream())
                        .filter(step -> step.fault() instanceof AdminFault)
                        .map(step -> step.hold().toMillis() >= 600 && step.until() != null)
                        .collect(Collectors.toSet()));
    }

    private static Scope scope(SearchedSystem system, Map<FaultFamily, String> excluded) {
        Map<String, WorkloadSource> workloads = WorkloadSource.builtIn(BuiltIn::scenario);
        workloads.keySet().retainAll(Set.of(WorkloadSource.REGISTERS));
        return new Scope(system, new Scope.Wish(workloads, excluded, false, Set.of()));
    }

    private static Stream<Scenario> episodes(SimulatedStore store, SearchedSystem system, Scope scope, int count)
            throws IOException {
        return CoverageProperties.search(
                        store, new Episodes(system, scope, 1, new SearchRecord()), all -> all.size() == count)
                .stream()
                .map(ran -> ran.episode().fitted());
    }

    private static void assertApplied(
            SimulatedStore store, Map<String, Object> traits, List<Map<String, String>> reasons) throws IOException {
        Map<String, Object> upgradable = new HashMap<>(traits);
        upgradable.put("secondBuild", "v2");
        SearchedSystem system = store.with(upgradable);
        Set<String> missing = possible(Plan.Step.class).collect(Collectors.toCollection(TreeSet::new));
        for (String excused :
                reasons.stream().flatMap(table -> table.keySet().stream()).toList()) {
            assertTrue(
                    missing.removeIf(Pattern.compile("\\b(" + excused + ")\\b").asPredicate()), "outdated: " + excused);
        }
        // Whether one search draws the rarest features depends on its seed, so a second one gets half of the episodes.
        for (int seed = 1; seed <= SEARCHES && !missing.isEmpty(); seed++) {
            Episodes episodes = new Episodes(system, scope(system, Map.of()), seed, new SearchRecord());
            CoverageProperties.search(store, episodes, all -> {
                if (!all.isEmpty()) {
                    Scenario latest = all.get(all.size() - 1).episode().fitted();
                    assertNull(latest.misfit(), latest.plan().lines()::toString);
                    applied(latest.plan().steps()).forEach(missing::remove);
                }
                return missing.isEmpty() || all.size() == MOST_EPISODES / SEARCHES;
            });
        }
        assertEquals(Set.of(), missing);
    }

    /** The features are the constants, the records and the components that can be reached from a type. */
    private static Stream<String> possible(Type any) {
        if (any instanceof ParameterizedType list) {
            return possible(list.getActualTypeArguments()[0]);
        }
        Class<?> type = (Class<?>) any;
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants()).flatMap(FaultLanguageTest::applied);
        } else if (type.isSealed()) {
            return Stream.of(type.getPermittedSubclasses()).flatMap(FaultLanguageTest::possible);
        } else if (!type.isRecord()) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.of(name(type)),
                Stream.of(type.getRecordComponents())
                        .flatMap(part -> Stream.concat(Stream.of(name(part)), possible(part.getGenericType()))));
    }

    /** A component counts as applied if it differs from what a parser puts there for an absent word. */
    private static Stream<String> applied(Object value) {
        if (value instanceof Collection<?> all) {
            return all.stream().flatMap(FaultLanguageTest::applied);
        } else if (value instanceof Enum<?> constant) {
            return Stream.of(name(constant.getDeclaringClass()) + "." + constant.name());
        } else if (!(value instanceof Record)) {
            return Stream.empty();
        }
        Stream<String> parts = Stream.of(value.getClass().getRecordComponents()).flatMap(part -> {
            Object content = assertDoesNotThrow(() -> part.getAccessor().invoke(value));
            return content == null
                            || Set.of("", "**", false, 0L, Long.MAX_VALUE, Duration.ZERO)
                                    .contains(content)
                    ? Stream.empty()
                    : Stream.concat(Stream.of(name(part)), applied(content));
        });
        return Stream.concat(Stream.of(name(value.getClass())), parts);
    }

    private static String name(Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    private static String name(RecordComponent part) {
        return name(part.getDeclaringRecord()) + "." + part.getName();
    }
}
