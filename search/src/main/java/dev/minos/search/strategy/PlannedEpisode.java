package dev.minos.search.strategy;

import dev.minos.fault.Fault;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.judge.service.MajorityHealth;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Handling;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import java.time.Duration;
import java.util.List;

/**
 * An episode that is ready to run.
 *
 * @param parts the scenarios of the drawn parts, fitted to the store
 * @param expected faults for which its cluster is to be equipped
 */
public record PlannedEpisode(Strategy author, Generator.Episode drawn, List<Scenario> parts, List<Fault> expected) {
    public static PlannedEpisode repeating(long number, Scenario scenario) {
        Strategy.Draft draft =
                new Strategy.Draft(TrafficProfile.USUAL, scenario.plan().steps());
        Generator.Part part = new Generator.Part(scenario.workload().kind().word(), scenario, 0);
        Generator.Episode again = new Generator.Episode(number, draft, List.of(part), List.of());
        return new PlannedEpisode(new Repeat(), again, List.of(scenario), List.of());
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

    /** Returns whether the store has stopped serving. A fault under which it owes service has proved a stall by then. */
    public boolean hasStalled(Duration withoutWrite) {
        Duration proof = fitted().timing().recoverWithin().plusNanos(MajorityHealth.STARTING_NANOS);
        return withoutWrite.compareTo(proof.plusMillis(2 * Millis.BEYOND_A_STALL)) > 0;
    }

    public boolean aimsAtElections() {
        return handling().measures() == Handling.Measures.ELECTIONS;
    }
}
