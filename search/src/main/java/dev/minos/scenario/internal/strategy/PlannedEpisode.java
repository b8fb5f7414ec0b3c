package dev.minos.scenario.internal.strategy;

import dev.minos.fault.Fault;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Handling;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.generate.TrafficProfile;
import java.time.Duration;
import java.util.List;

/**
 * An episode that is ready to run.
 *
 * @param parts the scenarios of the drawn parts, fitted to the store
 * @param expected faults for which its cluster is to be equipped
 * @param budget the time after its first step at which its faults are healed
 */
public record PlannedEpisode(
        Strategy author, Generator.Episode drawn, List<Scenario> parts, List<Fault> expected, Duration budget) {
    public static PlannedEpisode repeating(long number, Scenario scenario) {
        Strategy.Draft draft =
                new Strategy.Draft(TrafficProfile.USUAL, scenario.plan().steps());
        Generator.Part part = new Generator.Part(scenario.workload().kind().word(), scenario, 0);
        Generator.Episode again = new Generator.Episode(number, draft, List.of(part), List.of());
        return new PlannedEpisode(new Repeat(), again, List.of(scenario), List.of(), Timing.ENDLESS);
    }

    public long number() {
        return drawn.number();
    }

    public String strategy() {
        return author.name();
    }

    public Scenario fitted() {
        return parts.get(0);
    }

    public Handling handling() {
        return drawn.draft().handling();
    }

    public boolean isRepeat() {
        return author.equals(new Repeat());
    }

    public boolean isProbe() {
        return handling().measures() == Handling.Measures.FAILOVER;
    }

    /** Returns whether so long a time without a write proves a stall, after which its further steps would wait in vain. */
    public boolean hasStalled(Duration withoutWrite) {
        Duration proof = fitted().timing().recoverWithin().plusMillis(Millis.BEYOND_A_STALL);
        return handling().measures() == Handling.Measures.SITUATIONS && withoutWrite.compareTo(proof) > 0;
    }

    public boolean aimsAtElections() {
        return handling().measures() == Handling.Measures.ELECTIONS;
    }
}
