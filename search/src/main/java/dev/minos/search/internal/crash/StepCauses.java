package dev.minos.search.internal.crash;

import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.shrink.CrashRecord.Occurrence;
import dev.minos.scenario.internal.shrink.CrashRecord.Seen;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Estimates what brings each step about. One run shows only what a step followed, so the chance of a cause is the part
 * of its occasions, in all runs, on which the step came.
 */
final class StepCauses {

    static final Guess OF_LOAD = new Guess(Activity.LOAD, new Occurrence(null, 0), 1);

    private final Map<FileStep, Known> steps = new HashMap<>();

    /** These occasions were not cut short by a crash point, so a step that they lack counts against them. */
    private final Map<Activity, Integer> completed = new HashMap<>();

    /** One draw asks for the guess of each step hundreds of times. */
    private final Map<FileStep, Optional<Guess>> guesses = new HashMap<>();

    private long millis;

    /** @param latest the occurrence whose fault is to be repeated */
    record Guess(Activity activity, Occurrence latest, double chance) {
        Cause cause() {
            return activity.cause();
        }

        /** Returns the step at which the cause struck, if the cause is a crash point. */
        Optional<FileStep> earlierStep() {
            return Optional.ofNullable(cause() == Cause.CRASH_POINT ? latest.cause() : null)
                    .map(fault -> fault.evidence().get(FileStep.EVIDENCE))
                    .map(FileStep::parse);
        }

        /** A single occurrence gives at most an even chance. */
        boolean hasRecurred() {
            return chance > 0.5;
        }

        /** The doubt is 0 for an even chance or more, 1 down to a quarter, and 2 below that. */
        int doubt() {
            return chance >= 0.5 ? 0 : chance >= 0.25 ? 1 : 2;
        }
    }

    private record Tally(Occurrence latest, int came, int cutShort) {
        Tally and(Tally later) {
            return new Tally(later.latest, came + later.came, cutShort + later.cutShort);
        }
    }

    private static final class Known {
        final Map<Activity, Tally> tallies =
                new LinkedHashMap<>(Map.of(Activity.LOAD, new Tally(OF_LOAD.latest(), 0, 0)));
        /** The step was awaited in vain after these, and has not followed them since. */
        final Set<Activity> refuted = new HashSet<>();

        int misses;
        boolean hasCome;
    }

    void learn(CrashRecord run, Duration took) {
        millis += took.toMillis();
        guesses.clear();
        Set<FaultWindow> whole = run.uninterrupted();
        whole.forEach(fault -> Activity.after(fault).forEach(activity -> completed.merge(activity, 1, Integer::sum)));
        Map<@Nullable FaultWindow, List<Activity>> activities = new HashMap<>();
        for (Seen seen : run.seen()) {
            Set<FaultWindow> counted = new HashSet<>();
            for (Occurrence one : seen.occurrences()) {
                FaultWindow fault = one.cause();
                if (seen.count() > 0 && (fault == null || counted.add(fault))) {
                    Tally tally = new Tally(one, 1, whole.contains(fault) ? 0 : 1);
                    for (Activity activity : activities.computeIfAbsent(fault, Activity::after)) {
                        of(seen.step()).tallies.merge(activity, tally, Tally::and);
                        of(seen.step()).refuted.remove(activity);
                    }
                }
            }
        }
    }

    /** Returns the time of all runs so far. */
    long millis() {
        return millis;
    }

    /** Returns the easiest of the likeliest causes; none once the step has been awaited in vain too often. */
    Optional<Guess> best(FileStep step) {
        return guesses.computeIfAbsent(step, unused -> likeliest(of(step)));
    }

    private Optional<Guess> likeliest(Known known) {
        return known.tallies.entrySet().stream()
                .filter(one -> known.misses < Share.MISSES_PER_STEP && !known.refuted.contains(one.getKey()))
                .map(one -> new Guess(one.getKey(), one.getValue().latest(), chance(one.getKey(), one.getValue())))
                .min(Comparator.comparing((Guess guess) -> guess.chance() == 0)
                        .thenComparingInt(Guess::doubt)
                        .thenComparing(Guess::cause)
                        .thenComparingDouble(guess -> -guess.chance()));
    }

    /** One occurrence may be an accident, above all under load or after one of many crash points. */
    private double chance(Activity activity, Tally tally) {
        double came = tally.came();
        int occasions = completed.getOrDefault(activity, 0) + tally.cutShort();
        return switch (activity.cause()) {
            case LOAD -> came / (came + 2) * Math.min(1, came * Millis.LIKELY_STEP_INTERVAL / (millis + 1));
            case CRASH_POINT -> came / (occasions + 2);
            default -> came / (occasions + 1);
        };
    }

    /** A step that has come when it was awaited gets another try after its next miss. */
    void awaited(FileStep step, Guess guess, boolean hasCome) {
        Known known = of(step);
        if (!hasCome && !known.hasCome && known.refuted.add(guess.activity())) {
            known.misses++;
            guesses.remove(step);
        }
        known.hasCome = hasCome;
    }

    int misses(FileStep step) {
        return of(step).misses;
    }

    private Known of(FileStep step) {
        return steps.computeIfAbsent(step, unused -> new Known());
    }
}
