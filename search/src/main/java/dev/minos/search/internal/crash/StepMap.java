package dev.minos.search.internal.crash;

import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.scenario.internal.shrink.CrashRecord.Seen;
import dev.minos.search.internal.crash.StepCauses.Guess;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The steps that one kind of cluster takes, and how often. */
final class StepMap {
    private static final Pattern FILE_NAME = Pattern.compile("/.*?(\\.[^/]*)?$");

    final StepCauses causes = new StepCauses();
    private final Map<FileStep, Known> steps = new LinkedHashMap<>();
    private final Set<String> changedPaths = new HashSet<>();
    private final Map<FileStep, String> kinds = new HashMap<>();

    private final Map<String, Long> syncs = new HashMap<>();

    private Set<FileStep> busy = Set.of();

    private static final class Known {
        long count;
        long bursts;
    }

    void learn(CrashRecord run, Duration took) {
        causes.learn(run, took);
        kinds.clear();

        for (Seen seen : run.seen()) {
            if (seen.count() > 0) {
                Known known = steps.computeIfAbsent(seen.step(), unused -> new Known());
                known.count += seen.count();
                known.bursts += seen.occurrences().size();
                if (seen.step().operation().equals("fsync")) {
                    syncs.merge(seen.step().path(), seen.count(), Long::sum);
                } else {
                    changedPaths.add(seen.step().path());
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

    Set<FileStep> all() {
        return steps.keySet();
    }

    /**
     * Steps are of one kind if they do the same to files with the same top directory and extension, such as the tables
     * of a database. All fsyncs that follow no change, as those of a whole directory at a start, are one kind.
     */
    String kind(FileStep step) {
        return kinds.computeIfAbsent(step, this::classify);
    }

    private String classify(FileStep step) {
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
                .filter(step -> isBusy(step) || causes.best(step).isPresent())
                .sorted(Comparator.comparingLong((FileStep step) -> of(step).bursts)
                        .thenComparingLong(step -> of(step).count));
    }

    /** The load alone brings a busy step, and is the last resort for any other. */
    Guess guess(FileStep step) {
        return isBusy(step) ? StepCauses.OF_LOAD : causes.best(step).orElse(StepCauses.OF_LOAD);
    }

    /** The mean time between two of them, in milliseconds. */
    long interval(FileStep step) {
        return causes.millis() / Math.max(1, isBusy(step) ? of(step).count : of(step).bursts);
    }

    /** Returns whether it is among the most frequent, which carry the clients' writes. */
    boolean isBusy(FileStep step) {
        return busy.contains(step);
    }

    /** Returns whether its file is never synced, as a text log is not, while another is synced all the time. */
    boolean isDispensable(FileStep step) {
        return step.operation().equals("write")
                && step.previous().equals(action(step))
                && !syncs.containsKey(step.path())
                && syncs.values().stream().anyMatch(count -> count * 1_000 > causes.millis());
    }

    /** The step without its context. */
    static String action(FileStep step) {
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
