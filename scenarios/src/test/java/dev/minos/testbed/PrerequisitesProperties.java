package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.Need;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import dev.minos.testbed.builtin.Catalogue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Exactly the scenarios that only the machine keeps from running are skipped, and never all of a suite. */
final class PrerequisitesProperties {
    enum Part {
        NAMESPACES,
        FUSE,
        TUN,
        FAKETIME
    }

    enum Where {
        PROXIES,
        NAMESPACES,
        ELSEWHERE
    }

    private static final Map<Need, List<Part>> PARTS = Map.of(
            Need.DISK, List.of(Part.NAMESPACES, Part.FUSE),
            Need.PACKETS, List.of(Part.NAMESPACES, Part.TUN),
            Need.CLOCK, List.of(Part.FAKETIME));

    private record Case(Scenario scenario, boolean isWrong, List<Part> parts) {}

    private static final List<Case> CASES = List.of(
            new Case(builtIn("halves"), false, List.of()),
            new Case(builtIn("unsync-drop"), false, List.of(Part.NAMESPACES, Part.FUSE)),
            new Case(own("at-fsync", "on: file fsync, fault: kill n1"), false, List.of(Part.NAMESPACES, Part.FUSE)),
            new Case(builtIn("lossy-links"), false, List.of(Part.NAMESPACES, Part.TUN)),
            new Case(builtIn("clock-skew"), false, List.of(Part.FAKETIME)),
            new Case(
                    own("all-three", "faults: [lose all 5%, unsync-drop n1, clock n2 +5s]"),
                    false,
                    List.of(Part.values())),
            new Case(builtIn("torn-write").withNodeOption(SystemFactory.UPGRADE_OPTION, ""), true, List.of()),
            new Case(own("both-networks", "faults: [lose all 5%, reset all]"), true, List.of()));

    @Property(tries = 2000)
    void onlyWhatTheMachineCannotRunIsSkipped(
            @ForAll Set<Part> lacking,
            @ForAll @IntRange(min = 1, max = 255) int subset,
            @ForAll Where where,
            @ForAll boolean skips)
            throws IOException {
        List<Case> cases = CASES.stream()
                .filter(one -> (subset & (1 << CASES.indexOf(one))) != 0)
                .toList();
        Suite suite = new Suite("s", "", cases.stream().map(Case::scenario).toList(), Map.of("log", "no logs"));
        Place local = Places.of(Places.MINOS);
        Place place = where == Where.ELSEWHERE ? elsewhere(local) : local;
        List<String> told = new ArrayList<>();

        Prerequisites prerequisites = new Prerequisites(
                place,
                where == Where.NAMESPACES ? Links.PACKETS : Links.AS_NEEDED,
                need -> PARTS.getOrDefault(need, List.of()).stream()
                        .filter(lacking::contains)
                        .map(Part::name)
                        .toList());
        Suite result = prerequisites.applyTo(suite, skips, told::add);

        List<Case> runnable = cases.stream()
                .filter(one -> Collections.disjoint(needed(one, where), lacking))
                .toList();
        List<Case> kept = skips && !runnable.isEmpty() ? runnable : cases;
        assertEquals(kept.stream().map(Case::scenario).toList(), result.scenarios());
        assertEquals("no logs", result.skipped().get("log"));
        assertEquals(cases.size() - kept.size() + 1, result.skipped().size());
        assertEquals(runnable.equals(cases), told.isEmpty(), told::toString);
        for (Case one : cases) {
            String name = one.scenario().name();
            for (Part part : Part.values()) {
                boolean isReason = lacking.contains(part) && needed(one, where).contains(part);
                long lines = told.stream()
                        .filter(line -> line.contains(name) && line.contains(part.name()))
                        .count();
                assertEquals(isReason ? 1 : 0, lines, told::toString);
                assertEquals(
                        isReason && !kept.contains(one),
                        result.skipped().getOrDefault(name, "").contains(part.name()));
            }
        }
    }

    private static List<Part> needed(Case one, Where where) {
        List<Part> parts = new ArrayList<>(one.parts());
        if (where == Where.NAMESPACES) {
            parts.addAll(List.of(Part.NAMESPACES, Part.TUN));
        }
        return where == Where.ELSEWHERE || one.isWrong() ? List.of() : parts;
    }

    private static Place elsewhere(Place local) {
        return new Place() {
            @Override
            public Store store() {
                return local.store();
            }

            @Override
            public SystemUnderTest make(Scenario scenario, RunDirectory directory, long seed, Links links) {
                throw new AssertionError("nothing may start");
            }
        };
    }

    private static Scenario builtIn(String name) {
        return Catalogue.scenario(name).orElseThrow();
    }

    private static Scenario own(String name, String step) {
        return ScenarioFile.parse("s.yaml", """
                name: %s
                description: One step.
                nodes: 3
                workload: {keys: 2, clients: [{count: 3, rate: 10, mix: {write: 1, consistent-read: 1}}]}
                time: 5s
                schedule: [{%s, for: 1s}]
                expect: {consistent: linearizable}
                """.formatted(name, step));
    }
}
