package dev.minos.scenario.internal.shrink;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the form of a failed run that has the most failures per minute, and for the number of rounds in which it
 * nearly always fails. Belongs to one thread and is used once.
 *
 * <p>The faults are first tried once, which is enough for a failure that takes no luck. After that, each run repeats
 * them in rounds, and goes to the form with the best score if it were to fail soon once more. A form that has not been
 * tried therefore takes its turn when the others fail rarely or slowly.
 */
final class Repeating {
    /** How long the rounds of a trial take, if it does not fail. */
    private static final Duration TRIAL = Duration.ofSeconds(20);
    /** The same for the result. A run ends at its failure, so only a fixed store needs that long. */
    private static final Duration LONGEST = Duration.ofSeconds(90);
    /** For the writes that follow a round. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** This and one round are added to the time of each form, so that one quick failure does not decide. */
    private static final Duration PRIOR = Duration.ofSeconds(6);

    /** With five times the rounds that a failure took on average, over 99 % of runs fail, or 92 % at half the rate. */
    private static final int MARGIN = 5;
    /** For a failure that shows only at the end of a run, and so may have needed fewer rounds than it had. */
    private static final int MARGIN_OF_WHOLE_RUNS = 3;

    private final FreshRuns runs;
    private final BooleanSupplier isLate;
    private final int replays;
    /** By the form with one round. */
    private final Map<Candidate, Score> scores = new LinkedHashMap<>();
    /** How much time each step has added to a round at least, because steps wait for events, writes and restarts. */
    private @Nullable Duration waiting;

    /** @param endsEarly whether a run has failed before its last round */
    private record Score(int failures, int rounds, double seconds, boolean endsEarly) {
        static final Score NONE = new Score(0, 0, 0, false);
    }

    /** @param isLate whether the rest of the time is needed to confirm a result */
    Repeating(FreshRuns runs, BooleanSupplier isLate, int replays) {
        this.replays = replays;
        this.runs = runs;
        this.isLate = isLate;
    }

    /** Returns the best form with its rounds; null if none has failed. */
    @Nullable
    Candidate best(Forms forms) throws IOException, InterruptedException, Trials.Stopped {
        Candidate cut = forms.cut();
        Candidate whole = forms.whole();
        boolean isShort = whole.time().compareTo(TRIAL) <= 0;
        for (Candidate form : Stream.of(Candidate.NO_FAULT, cut, isShort ? whole : cut)
                .distinct()
                .toList()) {
            if (run(form) && (isSettled(form) || run(form))) {
                return form;
            }
        }
        List<Candidate> candidates = new ArrayList<>();
        if (score(Candidate.NO_FAULT).failures > 0) {
            candidates.add(Candidate.NO_FAULT);
        }
        for (Set<Widening> changes : forms.widenings()) {
            candidates.add(cut.widened(changes).inRounds(1));
            candidates.add(whole.widened(changes).inRounds(1));
        }
        List<Candidate> distinct = candidates.stream().distinct().toList();
        for (int left = distinct.size() + replays; left > 0 && !isSettled(leader()); left--) {
            Candidate next = highest(distinct, 1);
            run(next.inRounds(within(TRIAL, next)));
        }
        for (Candidate form : forms.lastResorts()) {
            if (leader() == null) {
                run(form.inRounds(within(TRIAL, form)));
            }
        }
        Candidate best = leader();
        return best == null ? null : withMargin(best);
    }

    /** One failure may be luck. */
    private boolean isSettled(@Nullable Candidate form) {
        return form != null && (score(form.inRounds(1)).failures >= Math.min(2, replays) || isLate.getAsBoolean());
    }

    /** The form with the most failures per minute; null if none has failed. */
    private @Nullable Candidate leader() {
        Candidate best = highest(List.copyOf(scores.keySet()), 0);
        return score(best).failures > 0 ? best : null;
    }

    /** Of equal forms, the first is chosen. */
    private Candidate highest(List<Candidate> forms, int furtherFailures) {
        return forms.stream()
                .max(Comparator.comparingDouble(form -> (score(form).failures + furtherFailures)
                        / (score(form).seconds + PRIOR.plus(round(form)).toMillis() / 1e3)))
                .orElseThrow();
    }

    private Candidate withMargin(Candidate form) {
        Score score = score(form);
        int rounds = (score.endsEarly ? MARGIN : MARGIN_OF_WHOLE_RUNS) * score.rounds / score.failures;
        return form.inRounds(Math.min(rounds, within(LONGEST, form)));
    }

    /** Returns a candidate that has missed with the first widenings, and with as many more rounds as it likely needs. */
    Candidate longer(Candidate candidate, Forms forms) {
        int rounds = Math.max(candidate.rounds(), Math.min(MARGIN * candidate.rounds(), within(LONGEST, candidate)));
        return candidate
                .widened(candidate.widenings().isEmpty() ? forms.widenings().get(0) : candidate.widenings())
                .inRounds(rounds);
    }

    private int within(Duration time, Candidate form) {
        return within(time, form, round(form));
    }

    private static int within(Duration time, Candidate form, Duration round) {
        return form.damagesFiles() ? 1 : (int) Math.max(1, time.dividedBy(round.plus(PAUSE)));
    }

    /** How long a round takes, going by the runs so far. */
    Duration round(Candidate form) {
        return waiting == null ? form.time() : form.leastTime().plus(waiting.multipliedBy(form.size()));
    }

    /** The rounds of a file that is not replayed, given the time of one. */
    static int untriedRounds(Candidate form, Duration round) {
        return within(TRIAL, form, round);
    }

    private boolean run(Candidate candidate) throws IOException, InterruptedException, Trials.Stopped {
        Trials.Trial trial = runs.run(candidate);
        Candidate form = candidate.inRounds(1);
        Score old = score(form);
        scores.put(
                form,
                new Score(
                        old.failures + (trial.fails() ? 1 : 0),
                        old.rounds + trial.rounds(),
                        old.seconds + trial.time().toMillis() / 1e3,
                        old.endsEarly || (trial.fails() && trial.rounds() < candidate.rounds())));
        if (form.size() > 0) {
            // A stall prolongs a round, so the shortest one counts.
            Duration excess = Collections.max(List.of(
                    Duration.ZERO,
                    trial.time()
                            .dividedBy(trial.rounds())
                            .minus(form.leastTime())
                            .dividedBy(form.size())));
            waiting = waiting == null ? excess : Collections.min(List.of(waiting, excess));
        }
        return trial.fails();
    }

    private Score score(Candidate form) {
        return scores.getOrDefault(form, Score.NONE);
    }
}
