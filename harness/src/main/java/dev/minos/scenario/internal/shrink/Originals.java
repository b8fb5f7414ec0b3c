package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Plan;
import dev.minos.scenario.Replay;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A failed run, ready to be run again.
 *
 * @param forms its faults in several forms, the most promising first
 */
record Originals(Scenario scenario, long seed, List<Candidate> forms) {
    static Originals of(Scenario replay, long seed) {
        return new Originals(replay, seed, List.of(faults(replay)));
    }

    static Originals of(RunDirectory run, boolean hasLeader, List<Scenario> earlier) throws IOException {
        Replay recorded = Replay.of(run);
        Candidate alone = faults(recorded.scenario());
        List<Candidate> forms = new ArrayList<>(List.of(alone));
        if (!earlier.isEmpty()) {
            forms.add(after(earlier, alone));
        }
        return new Originals(recorded.scenario(), recorded.seed(), forms);
    }

    private static Candidate faults(Scenario scenario) {
        Duration tail = phase(scenario).minus(scenario.plan().length());
        return new Candidate(scenario.plan(), tail).readable();
    }

    /** The least length of its fault phase. */
    private static Duration phase(Scenario scenario) {
        return Collections.max(List.of(scenario.timing().time(), scenario.plan().length()));
    }

    private static Candidate after(List<Scenario> earlier, Candidate last) {
        Plan all = Plan.of();
        Duration offset = Duration.ZERO;
        for (Scenario episode : earlier) {
            all = all.and(episode.plan().after(offset));
            offset = offset.plus(phase(episode)).plus(episode.timing().quiet());
        }
        return new Candidate(all.and(last.plan().after(offset)), last.tail()).readable();
    }

    /** The run's scenario with other faults. */
    Scenario with(String name, Candidate candidate) {
        Timing timing = scenario.timing();
        boolean endsWithPlan = candidate.time().isZero()
                || (timing.time().equals(Timing.AS_PLANNED) && candidate.plan().isAdaptive());
        Duration time = endsWithPlan ? Timing.AS_PLANNED : candidate.time();
        return ScenarioBuilder.of(scenario, draft -> {
            draft.name = name;
            draft.plan = candidate.plan();
            draft.timing = new Timing(timing.warmUp(), time, timing.quiet(), timing.recoverWithin(), timing.endless());
            draft.seed = seed;
        });
    }
}
