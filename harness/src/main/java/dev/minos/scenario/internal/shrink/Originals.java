package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Plan;
import dev.minos.scenario.Condition;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Replay;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Timing;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.result.RecordedRun;
import dev.minos.scenario.internal.result.RunInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A failed run, ready to be run again.
 *
 * @param forms its faults up to the violation: by role, aged, as recorded, and after those of earlier episodes; without
 *     repetitions
 * @param likeliest the form to offer while no replay has failed
 * @param suspects see {@link Reduction#guess}
 * @param nearest see {@link Onset#nearest}
 */
record Originals(
        Scenario scenario, long seed, List<Candidate> forms, Candidate likeliest, int suspects, List<String> nearest) {
    /** Older episodes are left out, or one replay would use up any budget. */
    private static final Duration LONGEST_PRELUDE = Duration.ofSeconds(40);

    /** The violation may come later the next time. */
    private static final Duration MARGIN = Duration.ofSeconds(2);

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    /** Stands for the final checks between two episodes. */
    private static final Duration RECOVERY = Duration.ofSeconds(2);

    static Originals of(Scenario replay, long seed) {
        return new Originals(
                replay,
                seed,
                List.of(faults(replay).readable()),
                faults(replay).readable(),
                replay.plan().steps().size(),
                List.of());
    }

    static Originals of(RunDirectory run, FailureKind kind, boolean hasLeader, List<Scenario> earlier)
            throws IOException {
        Replay recorded = Replay.of(run);
        Roles roles = Roles.read(run, recorded.scenario().timing().warmUp());
        Onset onset = Onset.of(run, kind);
        List<Long> starts = onset.starts(recorded.scenario().plan());
        Candidate all = faults(recorded.scenario());
        Candidate alone = all.keeping(position -> onset.follows(starts.get(position)));
        if (alone.size() < all.size() && !alone.endsWithPlan() && onset.nanos() != Onset.NEVER) {
            long idleNanos =
                    onset.nanos() - roles.phaseNanos() - alone.plan().length().toNanos();
            alone = new Candidate(alone.plan(), MARGIN.plusNanos(Math.max(0, idleNanos)));
        }
        Candidate byRole = new Candidate(hasLeader ? roles.in(all.plan(), starts) : all.plan(), all.tail())
                .keeping(position -> onset.follows(starts.get(position)));
        Candidate plain = new Candidate(byRole.plan(), alone.tail()).readable();
        Candidate aged = Aging.of(run, plain);
        Set<Candidate> forms = new LinkedHashSet<>(List.of(plain, aged));
        forms.add(alone.readable());
        forms.add(after(earlier, alone).readable());
        int suspects = (int) starts.stream().filter(onset::isUpToWrite).count();
        // A stop at the first violation would skip the later faults and final reads that a complete run failed in.
        OnlineResult.Stop stop =
                new RecordedRun(run.path()).verdict().recorded().online().stop();
        Scenario scenario =
                stop != null && stop.nanos() <= RunInfo.read(run.path()).endedNanos()
                        ? recorded.scenario()
                        : ScenarioBuilder.of(recorded.scenario(), draft -> draft.stopAt = Set.of());
        return new Originals(
                scenario, recorded.seed(), List.copyOf(forms), aged.repeatedIfLucky(), suspects, onset.nearest());
    }

    static Candidate faults(Scenario scenario) {
        Duration tail = scenario.timing().time().minus(scenario.plan().length());
        return new Candidate(scenario.plan(), tail.isNegative() ? Duration.ZERO : tail);
    }

    /** One plan with the faults of the latest episodes, and then these. */
    static Candidate after(List<Scenario> earlier, Candidate last) {
        Plan all = last.plan();
        Duration before = Duration.ZERO;
        for (int i = earlier.size() - 1; i >= 0 && before.compareTo(LONGEST_PRELUDE) < 0; i--) {
            Scenario episode = earlier.get(i);
            Duration length = faults(episode)
                    .time()
                    .plus(waits(episode.plan()))
                    .plus(episode.timing().quiet())
                    .plus(RECOVERY);
            all = episode.plan().and(all.after(length));
            before = before.plus(length);
        }
        return new Candidate(all, all.isAdaptive() && !last.plan().isAdaptive() ? Duration.ZERO : last.tail());
    }

    /** How much longer than its least length a plan may take. */
    static Duration waits(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> Stream.of(
                        step.trigger() == null ? null : step.trigger().limit(),
                        step.until() == null ? null : step.until().within()))
                .filter(Objects::nonNull)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** The run's scenario with other faults. */
    Scenario with(String name, Candidate candidate) {
        Timing timing = scenario.timing();
        Duration time =
                candidate.endsWithPlan() ? Timing.AS_PLANNED : candidate.time().isZero() ? SHORTEST : candidate.time();
        return ScenarioBuilder.of(scenario, draft -> {
            draft.name = name;
            draft.plan = candidate.plan();
            draft.timing = new Timing(
                    timing.warmUp().plus(candidate.age()),
                    time,
                    timing.quiet(),
                    timing.recoverWithin(),
                    timing.endless(),
                    timing.statesRecovery(),
                    timing.writeback());
            draft.seed = seed;
            // Fewer faults need not reach what all of them did. A slow failover stays excused only while it is asked
            // for.
            boolean isLong = candidate.plan().steps().stream()
                    .anyMatch(step -> step.hold().compareTo(timing.recoverWithin()) > 0);
            draft.reach = draft.reach.stream()
                    .filter(condition -> isLong && condition.kind() == Condition.Kind.FAILOVER)
                    .toList();
        });
    }
}
