package dev.minos.testbed;

import dev.minos.fault.Need;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.system.SystemFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds what this machine lacks for a place's faults. It starts nothing, so it cannot hide a failure. Instances are for
 * one thread.
 */
public final class Prerequisites {
    private final Map<Need, List<String>> probed = new EnumMap<>(Need.class);
    private final Function<Need, List<String>> machine;
    private final boolean needsPackets;

    /** @param machine the missing prerequisites of a need, each with its remedy */
    public Prerequisites(Place place, Links links, Function<Need, List<String>> machine) {
        this.machine = place.isLocal() ? machine : need -> List.of();
        this.needsPackets = links != Links.AS_NEEDED || place.needsNamespaces();
    }

    public List<String> missing(Set<Need> needs) {
        return Stream.of(Need.values())
                .filter(need -> needs.contains(need) || (need == Need.PACKETS && needsPackets))
                .flatMap(need -> probed.computeIfAbsent(need, machine).stream())
                .distinct()
                .toList();
    }

    /** Reports the scenarios that cannot run. If {@code skips}, it leaves them out, unless no scenario would remain. */
    public Suite applyTo(Suite suite, boolean skips, Consumer<String> told) {
        List<Scenario> kept = new ArrayList<>();
        Map<String, String> skipped = new LinkedHashMap<>(suite.skipped());
        Map<String, String> namesByReason = new LinkedHashMap<>();
        for (Scenario scenario : suite.scenarios()) {
            List<String> missing = runsNowhere(scenario) ? List.of() : missing(scenario.needs());
            missing.forEach(reason -> namesByReason.merge(reason, scenario.name(), (a, b) -> a + ", " + b));
            if (missing.isEmpty()) {
                kept.add(scenario);
            } else {
                skipped.put(scenario.name(), String.join("; ", missing));
            }
        }
        if (!namesByReason.isEmpty()) {
            told.accept("This machine cannot run these scenarios (docs/guides/in-ci.md#in-a-container):");
            namesByReason.forEach((reason, names) -> told.accept("  " + names + "\n    " + reason));
            String outcome = skips ? "They are skipped." : "The run cannot pass unless you add --skip-unavailable.";
            told.accept(kept.isEmpty() ? "No scenario remains, so the run cannot pass." : outcome);
        }
        return skips && !kept.isEmpty() ? new Suite(suite.name(), suite.description(), kept, skipped) : suite;
    }

    /**
     * Returns whether no machine could run the scenario, because it lacks its second build, or needs both packets and
     * the streams of a proxy.
     */
    private static boolean runsNowhere(Scenario scenario) {
        boolean needsStreams = scenario.faults().stream()
                .map(fault -> FaultKind.of(fault).mechanism())
                .anyMatch(Set.of(Mechanism.RESETTING, Mechanism.LATE_CLOSING)::contains);
        String build = scenario.nodeOptions().getOrDefault(SystemFactory.UPGRADE_OPTION, "-");
        return build.isBlank() || (needsStreams && scenario.needs().contains(Need.PACKETS));
    }
}
