package dev.minos.search.internal.crash;

import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.shrink.CrashRecord.Seen;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that one kind of cluster takes, and how to bring each about. A run shows only what a step followed, not what
 * caused it. So each such fault is a guess, and when a step does not come, the next guess gets its turn.
 */
final class StepMap {
    private final Map<FileStep, Known> steps = new LinkedHashMap<>();
    private long millis;

    private static final class Known {
        final Map<Cause, Seen> guesses = new EnumMap<>(Cause.class);
        long count;
        int misses;
    }

    void learn(CrashRecord run, int nodes, Duration took) {
        millis += took.toMillis();
        for (Seen seen : run.seen()) {
            if (seen.count() > 0) {
                Known known = steps.computeIfAbsent(seen.step(), unused -> new Known());
                known.count += seen.count();
                // What comes far more often than faults needs none.
                boolean isOfLoad = seen.count() > 10L * nodes * run.faults().size();
                Seen guess = isOfLoad ? new Seen(seen.step(), seen.count(), null) : seen;
                known.guesses.put(Cause.of(guess.cause()), guess);
            }
        }
    }

    /** Those that are still worth waiting for, the rarest first. */
    Stream<FileStep> reachable() {
        return steps.keySet().stream()
                .filter(step -> misses(step) <= of(step).guesses.size())
                .sorted(Comparator.comparingLong(step -> of(step).count));
    }

    /** Null for the load alone, and for a step that is not known. */
    @Nullable
    FaultWindow cause(FileStep step) {
        List<Seen> guesses = List.copyOf(of(step).guesses.values());
        return guesses.isEmpty()
                ? null
                : guesses.get(misses(step) % guesses.size()).cause();
    }

    /** The mean time between two of them, in milliseconds; 0 if it has not come twice. */
    long interval(FileStep step) {
        return of(step).count < 2 ? 0 : millis / of(step).count;
    }

    /** Whether it is among the most frequent, which carry the clients' writes. */
    boolean isBusy(FileStep step) {
        return steps.values().stream().allMatch(other -> other.count <= 3 * of(step).count);
    }

    /** Whether the same change of a name mostly follows another step. Then this order may be an accident of timing. */
    boolean isVariant(FileStep step) {
        return !Set.of("write", "fsync").contains(step.operation())
                && steps.keySet().stream()
                        .anyMatch(other -> other.operation().equals(step.operation())
                                && other.path().equals(step.path())
                                && of(other).count > 3 * of(step).count);
    }

    int misses(FileStep step) {
        return of(step).misses;
    }

    void missed(FileStep step) {
        of(step).misses++;
    }

    private Known of(FileStep step) {
        return steps.getOrDefault(step, new Known());
    }
}
