package dev.minos.search.strategy;

import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.shrink.CrashRecord.Seen;
import dev.minos.search.generate.SearchParameters.Share;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The steps that one kind of cluster takes, and how often. */
public final class StepMap {

    private final Map<FileStep, Known> steps = new LinkedHashMap<>();
    private long millis;

    private final Map<String, Long> syncs = new HashMap<>();

    private Set<FileStep> busy = Set.of();

    private static final class Known {
        long count;
        long bursts;
        int misses;
        Cause cause = Cause.OPERATION;
    }

    void learn(CrashRecord run, Duration took) {
        millis += took.toMillis();

        for (Seen seen : run.seen()) {
            if (seen.count() > 0) {
                Known known = steps.computeIfAbsent(seen.step(), unused -> new Known());
                known.count += seen.count();
                known.bursts += seen.bursts();
                known.cause = Collections.min(List.of(known.cause, Cause.after(seen.cause())));
                if (seen.step().operation().equals("fsync")) {
                    syncs.merge(seen.step().path(), seen.count(), Long::sum);
                }
            }
        }
        List<FileStep> needed =
                steps.keySet().stream().filter(step -> !isDispensable(step)).toList();
        // A file that is written in one go has many steps too, but few bursts.
        busy = Set.copyOf(foremost(foremost(needed, step -> of(step).bursts), step -> of(step).count));
    }

    private static List<FileStep> foremost(List<FileStep> some, ToLongFunction<FileStep> measure) {
        long most = some.stream().mapToLong(measure).max().orElse(0);
        return some.stream()
                .filter(step -> most <= 3 * measure.applyAsLong(step))
                .toList();
    }

    void awaited(FileStep step, boolean hasCome) {
        of(step).misses = hasCome ? 0 : of(step).misses + 1;
    }

    /** These steps are still worth waiting for, the rarest first. Those of operations are left to the sweep. */
    Stream<FileStep> reachable() {
        return steps.keySet().stream()
                .filter(step -> isBusy(step)
                        || (cause(step) != Cause.OPERATION
                                && of(step).misses < Share.MISSES_PER_STEP
                                && !isDispensable(step)))
                .sorted(Comparator.comparingLong((FileStep step) -> of(step).bursts)
                        .thenComparingLong(step -> of(step).count));
    }

    Cause cause(FileStep step) {
        return isBusy(step) ? Cause.LOAD : of(step).cause;
    }

    /** The mean time between two of them, in milliseconds. */
    long interval(FileStep step) {
        return millis / Math.max(1, isBusy(step) ? of(step).count : of(step).bursts);
    }

    /** Returns whether it is among the most frequent, which carry the clients' writes. */
    boolean isBusy(FileStep step) {
        return busy.contains(step);
    }

    /** Returns whether its file is never synced, as a text log is not, while another is synced all the time. */
    private boolean isDispensable(FileStep step) {
        return step.operation().equals("write")
                && step.previous().equals(action(step))
                && !syncs.containsKey(step.path())
                && syncs.values().stream().anyMatch(count -> count * 1_000 > millis);
    }

    /** The step without its context. */
    public static String action(FileStep step) {
        return step.operation() + " " + step.path();
    }

    /** The most frequent one. */
    Optional<FileStep> busiest() {
        return reachable().filter(this::isBusy).reduce((rarer, next) -> next);
    }

    private Known of(FileStep step) {
        return steps.getOrDefault(step, new Known());
    }
}
