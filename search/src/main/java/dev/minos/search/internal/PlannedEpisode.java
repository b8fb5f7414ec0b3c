package dev.minos.search.internal;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.generate.Flow;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.Strategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An episode that is ready to run.
 *
 * @param parts the scenarios of the drawn parts, fitted to the store
 * @param expected faults for which its cluster is to be equipped
 */
record PlannedEpisode(
        Kind kind, @Nullable Strategy author, Generator.Episode drawn, List<Scenario> parts, List<Fault> expected) {
    /** What an episode is for. */
    enum Kind {
        /** The scenario of an earlier finding, or one that reports a crash between episodes. */
        REGRESSION,
        BURST,
        /** Removes a node for longer than a claimed staleness bound. */
        OUTLASTING,
        MEASURING,
        /** A burst that shows whether the store bears a shorter election timeout. */
        TRIAL,
        /** One of a {@link Strategy}. */
        SCHEDULED
    }

    static PlannedEpisode repeating(long number, Scenario scenario) {
        Generator.Episode again = new Generator.Episode(
                number,
                new Strategy.Draft(Flow.USUAL, scenario.plan().steps()),
                List.of(new Generator.Part(scenario.workload().kind().word(), scenario, 0)),
                List.of());
        return new PlannedEpisode(Kind.REGRESSION, null, again, List.of(scenario), List.of());
    }

    long number() {
        return drawn.number();
    }

    Scenario fitted() {
        return parts.get(0);
    }

    /** Whether its fault is the same in every search. Such episodes alone do not let a search pass. */
    boolean isProbe() {
        return kind == Kind.MEASURING || kind == Kind.OUTLASTING;
    }

    boolean aimsAtElections() {
        return author != null && author.aimsAtElections();
    }

    /** The same, of which no step lasts or waits longer than this. */
    PlannedEpisode within(Duration limit) {
        UnaryOperator<Duration> cut = time -> Collections.min(List.of(time, limit));
        List<Plan.Step> steps = new ArrayList<>();
        for (Plan.Step step : fitted().plan().steps()) {
            Trigger on = step.trigger();
            Plan.Until until = step.until();
            steps.add(new Plan.Step(
                    cut.apply(step.at()),
                    cut.apply(step.hold()),
                    step.fault(),
                    step.start(),
                    on == null || on.limit() == null
                            ? on
                            : new Trigger(on.event(), on.argument(), on.delay(), cut.apply(on.limit())),
                    until == null ? null : new Plan.Until(until.writes(), cut.apply(until.within()))));
        }
        List<Scenario> shorter = parts.stream()
                .map(part -> ScenarioBuilder.of(part, draft -> draft.plan = new Plan(steps)))
                .toList();
        return kind == Kind.REGRESSION ? this : new PlannedEpisode(kind, author, drawn, shorter, expected);
    }
}
