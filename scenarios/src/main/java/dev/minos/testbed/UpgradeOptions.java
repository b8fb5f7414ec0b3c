package dev.minos.testbed;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.support.Builds;
import dev.minos.scenario.Scenario;
import dev.minos.search.strategy.Upgrades;
import dev.minos.system.Capability;
import dev.minos.system.described.SystemDescription;
import dev.minos.testbed.fit.Fitting;
import dev.minos.testbed.minos.Build;
import org.jspecify.annotations.Nullable;

/** Writes the second build into a scenario's node options, where a replay and a shrunk scenario find it again. */
public final class UpgradeOptions {
    private UpgradeOptions() {}

    /** The build of {@code --upgrade-to}, or else that of the system file; empty if there is neither. */
    public static String build(Place place, @Nullable String named) {
        SystemDescription description = place.store().description();
        return named != null && !named.isBlank()
                ? named
                : description == null ? "" : description.traits().secondBuild();
    }

    /** Unchanged if the scenario upgrades no node, or the build is empty. */
    public static Scenario naming(String build, Scenario scenario) {
        return upgrades(scenario) && !build.isEmpty() ? scenario.withNodeOption(Build.UPGRADE, build) : scenario;
    }

    /** A shrunk scenario may still name a second build that it never starts. */
    public static boolean changesBuilds(Scenario scenario) {
        return Upgrades.areIn(scenario) || (upgrades(scenario) && Builds.changeOnRestart(scenario.nodeOptions()));
    }

    private static boolean upgrades(Scenario scenario) {
        return Upgrades.areIn(scenario) || scenario.nodeOptions().containsKey(Build.UPGRADE);
    }

    /** @throws Fitting.UnfitException if the place cannot upgrade nodes; a mere restart must not pass for an upgrade */
    static Scenario fitted(Scenario scenario, Place place) {
        if (!upgrades(scenario)) {
            return scenario;
        }
        SystemDescription description = place.store().description();
        boolean isMinos = place.fitting().capabilities().contains(Capability.MINOS_NODE);
        boolean upgradesItself =
                !Upgrades.areIn(scenario) && place.fitting().options().contains(Build.UPGRADE);
        if (!place.isLocal() || !(isMinos || description != null || upgradesItself)) {
            throw new Fitting.UnfitException(
                    "an upgrade needs Minos' own nodes or those of a system file's 'command', as processes on this machine");
        }
        if (description == null || !description.traits().allowsDowngrade()) {
            Place.require(
                    scenario,
                    fault -> FaultKind.of(fault) == FaultKind.DOWNGRADE
                            ? "needs a system file with 'upgrade: {downgrade: true}'"
                            : null);
        }
        String onRestart = scenario.nodeOptions().getOrDefault(Builds.ON_RESTART, "false");
        if (!onRestart.matches("true|false")) {
            throw new UnusableException("'" + Builds.ON_RESTART + "' is '" + onRestart + "', expected true or false.");
        }
        String build = build(place, scenario.nodeOptions().get(Build.UPGRADE));
        try {
            build = build.isEmpty() || description == null
                    ? build
                    : description.traits().buildPath().apply(build);
        } catch (IllegalArgumentException e) {
            throw new UnusableException(String.valueOf(e.getMessage()));
        }
        // Stated, so that a kill does not become an upgrade when shrinking drops the last 'upgrade'.
        return (Upgrades.areIn(scenario) ? scenario.withNodeOption(Builds.ON_RESTART, onRestart) : scenario)
                .withNodeOption(Build.UPGRADE, build);
    }
}
