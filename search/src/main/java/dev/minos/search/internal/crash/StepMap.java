package dev.minos.search.internal.crash;

import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.shrink.CrashRecord.Seen;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that one kind of cluster takes, and how to bring each about. A run shows only what a step followed, not what
 * caused it. So each such fault is a guess, and when a step does not come, the next guess gets its turn.
 */
final class StepMap {
    private static final Pattern FILE_NAME = Pattern.compile("/.*?(\\.[^/]*)?$");

    private final Map<FileStep, Known> steps = new LinkedHashMap<>();
    private final Set<String> changedPaths = new HashSet<>();

    private final Map<String, Long> syncs = new HashMap<>();

    private long millis;

    private static final class Known {
        final Map<Cause, Seen> guesses = new EnumMap<>(Cause.class);
        long count;
        int misses;
        boolean hasCome;
    }

    void learn(CrashRecord run, int nodes, Duration took) {
        millis += took.toMillis();
        for (Seen seen : run.seen()) {
            if (seen.count() > 0) {
                Known known = steps.computeIfAbsent(seen.step(), unused -> new Known());
                known.count += seen.count();
                if (seen.step().operation().equals("fsync")) {
                    syncs.merge(seen.step().path(), seen.count(), Long::sum);
                } else {
                    changedPaths.add(seen.step().path());
                }
                // What comes far more often than faults needs none.
                boolean isOfLoad = seen.count() > 10L * nodes * run.faults().size();
                Seen guess = isOfLoad ? new Seen(seen.step(), seen.count(), null) : seen;
                // What each node has done once without a fault is left over from its start.
                if (guess.cause() != null || seen.count() > nodes) {
                    known.guesses.put(Cause.of(guess.cause()), guess);
                }
            }
        }
    }

    Set<FileStep> all() {
        return steps.keySet();
    }

    /**
     * Steps are of one kind if they do the same to files with the same top directory and extension, such as the tables
     * of a database. All fsyncs that follow no change, as those of a whole directory at a start, are one kind.
     */
    String kind(FileStep step) {
        FileStep before = FileStep.parse(step.previous());
        boolean followsChange = !before.operation().equals("fsync") && changedPaths.contains(before.path());
        String files = FILE_NAME.matcher(step.path()).replaceFirst("/$1");
        return step.operation().equals("fsync") && !followsChange
                ? "idle fsync"
                : step.operation() + " " + files + " " + before.operation();
    }

    /** These steps are still worth waiting for, the rarest first. */
    Stream<FileStep> reachable() {
        return steps.keySet().stream()
                .filter(step -> misses(step) <= of(step).guesses.size())
                .sorted(Comparator.comparingLong(step -> of(step).count));
    }

    /** Returns null for the load alone, which is also the last guess. */
    @Nullable
    FaultWindow cause(FileStep step) {
        List<Seen> guesses = List.copyOf(of(step).guesses.values());
        return misses(step) < guesses.size() ? guesses.get(misses(step)).cause() : null;
    }

    /** The mean time between two of them, in milliseconds. */
    long interval(FileStep step) {
        return millis / Math.max(1, of(step).count);
    }

    /** Returns whether it is among the most frequent, which carry the clients' writes. */
    boolean isBusy(FileStep step) {
        return !isDispensable(step)
                && steps.keySet().stream()
                        .allMatch(other -> of(other).count <= 3 * of(step).count || isDispensable(other));
    }

    /** Returns whether its file is never synced, as a text log is not, while another is synced all the time. */
    boolean isDispensable(FileStep step) {
        return step.operation().equals("write")
                && step.previous().equals(action(step))
                && !syncs.containsKey(step.path())
                && syncs.values().stream().anyMatch(count -> count * 1_000 > millis);
    }

    /** Returns whether it may have come only by an accident of timing, or only once in a node's life. */
    boolean isDoubtful(FileStep step) {
        Cause cause = Cause.of(cause(step));
        boolean isVariant = !Set.of("write", "fsync").contains(step.operation())
                && steps.keySet().stream()
                        .anyMatch(other -> action(other).equals(action(step)) && of(other).count > 3 * of(step).count);
        return isVariant || (cause == Cause.LOAD ? of(step).count < 2 : cause != Cause.OPERATION);
    }

    /** The step without its context. */
    static String action(FileStep step) {
        return step.operation() + " " + step.path();
    }

    /** The most frequent one. */
    Optional<FileStep> busiest() {
        return reachable().filter(step -> !isDispensable(step)).reduce((rarer, next) -> next);
    }

    /** A step that has come when it was awaited gets another try after its next miss. */
    void struck(FileStep step) {
        of(step).hasCome = true;
    }

    int misses(FileStep step) {
        return of(step).misses;
    }

    void missed(FileStep step) {
        of(step).misses += of(step).hasCome ? 0 : 1;
        of(step).hasCome = false;
    }

    private Known of(FileStep step) {
        return steps.getOrDefault(step, new Known());
    }
}
