package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Plan;
import dev.minos.scenario.Condition;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.ClusterAge;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A failed run, ready to be run again.
 *
 * @param untried what is offered while no replay has been made
 * @param nearest see {@link Onset#nearest}
 * @param patience how long final checks may take to show the failure again
 */
record Originals(
        Scenario scenario,
        long seed,
        Forms forms,
        Candidate untried,
        List<String> nearest,
        Duration patience,
        Widening.Recorded recorded) {
    /** The networks of which any link can be delayed. */
    private static final Set<String> DELAYABLE = Set.of("proxy", "namespace", "messages");

    /** Older episodes are left out, or one replay would use up any budget. */
    private static final Duration LONGEST_PRELUDE = Duration.ofSeconds(40);

    /** Final checks may take so much longer than those of the failed run. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    /** Stands for the final checks between two episodes. */
    private static final Duration RECOVERY = Duration.ofSeconds(2);

    /** @param mayDelay whether the user has allowed delays as faults */
    static Originals of(RecordedRun run, FailureKind kind, boolean hasLeader, boolean mayDelay) throws IOException {
        Replay recorded = Replay.of(run);
        Roles roles = Roles.read(run, recorded.scenario().timing().warmUp());
        Onset onset = Onset.of(run, kind);
        List<Long> starts = onset.starts(recorded.scenario().plan());
        Candidate all = faults(recorded.scenario());
        Candidate alone = upTo(onset, all, starts, roles.phaseNanos());
        Candidate byRole = onset.trimmed(
                        new Candidate(hasLeader ? roles.in(all.plan(), starts) : all.plan(), all.tail()), starts)
                .keeping(position -> onset.follows(starts.get(position)));
        Candidate aimed = alone.with(byRole.plan(), alone.tail()).readable();
        RunInfo info = run.info();
        Candidate plain = info.clusterSize() == 1 ? aimed.restartingAfterErrors() : aimed;
        boolean seeksLoss = kind.equals(FailureKind.LOST_WRITES)
                && recorded.scenario().workload().kind().isOfRegisters();
        long earlierWrites = ClusterAge.read(run.files().path()).writes();
        Duration stepTime = Duration.ofNanos(Math.min(onset.nanos(), info.endedNanos()) - roles.phaseNanos())
                .dividedBy(Math.max(1, plain.size()));
        Widening.Recorded known = new Widening.Recorded(
                earlierWrites, stepTime, recorded.scenario().beside());
        Forms forms = new Forms(
                plain,
                (int) starts.stream().filter(onset::isUpToWrite).count(),
                Widening.sets(mayDelay && canDelay(info, plain), seeksLoss, known),
                lastResorts(run.files(), alone, plain));
        Duration took = Duration.ofNanos(info.endedNanos() - roles.phaseNanos());
        Candidate untried = earlierWrites > 0 && plain.rounds() == 1 ? inUntriedRounds(plain, took) : plain;
        Duration checks = Duration.ofMillis(info.millis()).minusNanos(info.endedNanos());
        return new Originals(
                stoppingAsRecorded(recorded.scenario(), run),
                recorded.seed(),
                forms,
                untried,
                onset.nearest(),
                checks.plus(PATIENCE),
                known);
    }

    /** Returns the faults that began before the violation, in a run that lasts a little beyond it. */
    private static Candidate upTo(Onset onset, Candidate all, List<Long> starts, long phaseNanos) {
        Candidate kept = all.keeping(position -> onset.follows(starts.get(position)));
        if (kept.size() == all.size() || kept.endsWithPlan() || onset.nanos() == Onset.NEVER) {
            return kept;
        }
        long idleNanos = onset.nanos() - phaseNanos - kept.plan().length().toNanos();
        return kept.with(kept.plan(), Onset.MARGIN.plusNanos(Math.max(0, idleNanos)));
    }

    private static boolean canDelay(RunInfo info, Candidate faults) {
        return info.clusterSize() > 1
                && DELAYABLE.contains(info.network())
                && faults.plan().steps().stream().noneMatch(Widening::delaysLinks);
    }

    /** Returns the candidates for {@link Forms#lastResorts}. */
    private static List<Candidate> lastResorts(RunDirectory run, Candidate atRecordedNodes, Candidate tried)
            throws IOException {
        return Stream.of(atRecordedNodes, after(EarlierEpisodes.read(run.path()), atRecordedNodes))
                .map(Candidate::readable)
                .filter(form -> !form.equals(tried))
                .distinct()
                .toList();
    }

    /**
     * Returns the replay, which stops at a violation only if the recorded run did. A stop at the first violation would
     * skip the later faults and final reads that a complete run failed in.
     */
    private static Scenario stoppingAsRecorded(Scenario replay, RecordedRun run) throws IOException {
        OnlineResult.Stop stop = run.verdict().recorded().online().stop();
        return stop != null && stop.nanos() <= run.info().endedNanos()
                ? replay
                : ScenarioBuilder.of(replay, draft -> draft.stopAt = Set.of());
    }

    /**
     * Returns the faults in rounds, for a run that has not been replayed. Rounds age a fresh cluster too, although more
     * slowly than {@link Widening#EARLIER_WRITES}, which needs a replay.
     */
    private static Candidate inUntriedRounds(Candidate faults, Duration took) {
        return faults.inRounds(Repeating.untriedRounds(faults, Collections.max(List.of(took, faults.leastTime()))));
    }

    static Candidate faults(Scenario scenario) {
        Duration tail = scenario.timing().time().minus(scenario.plan().length());
        return new Candidate(scenario.plan(), tail.isNegative() ? Duration.ZERO : tail).inRounds(scenario.rounds());
    }

    /** Returns one plan with the faults of the latest episodes, and then those of {@code last}. */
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
        return last.with(all, all.isAdaptive() && !last.plan().isAdaptive() ? Duration.ZERO : last.tail());
    }

    /** Returns how much longer than its least length a plan may take. */
    static Duration waits(Plan plan) {
        return plan.steps().stream()
                .flatMap(step -> Stream.of(
                        step.trigger() == null ? null : step.trigger().limit(),
                        step.until() == null ? null : step.until().within()))
                .filter(Objects::nonNull)
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Returns the run's scenario with other faults. */
    Scenario with(String name, Candidate candidate) {
        Timing timing = scenario.timing();
        Duration time =
                candidate.endsWithPlan() ? Timing.AS_PLANNED : candidate.time().isZero() ? SHORTEST : candidate.time();
        return ScenarioBuilder.of(scenario, draft -> {
            draft.name = name;
            if (!candidate.plan().lines().equals(scenario.plan().lines())) {
                // The original's description may tell of faults that are gone.
                draft.description = "Derived from a failed run of " + scenario.name() + ".";
            }
            draft.plan = candidate.plan();
            draft.rounds = candidate.rounds();
            draft.beside = List.of();
            draft.setPhases(timing.warmUp(), time);
            candidate.widenings().forEach(change -> change.apply(draft, candidate, recorded));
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

    /** Returns the candidate with the workloads that ran beside the failed one. Only a failure without them may drop them. */
    Candidate withOtherWorkloads(Candidate candidate) {
        return recorded.beside().isEmpty()
                ? candidate
                : candidate.widened(Stream.concat(candidate.widenings().stream(), Stream.of(Widening.OTHER_WORKLOADS))
                        .collect(Collectors.toSet()));
    }
}
