package dev.minos.scenario.internal.judge.failure;

import dev.minos.scenario.internal.judge.failure.FailureKind.Category;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.system.LogRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of the failures that no history shows. */
public final class StoreFailures {
    /** A node that stays away explains these. */
    private static final Set<Category> AFTER_AN_EXIT = EnumSet.of(Category.NO_RECOVERY, Category.STALL);

    private static final int DESCRIBED = 200;

    private StoreFailures() {}

    /**
     * Returns every different failure, except those that follow from a node's exit or from a cluster that does not
     * recover.
     */
    public static List<FailureKind> kinds(List<Note> failures, Path nodes) {
        Map<String, List<Note>> crashes = new HashMap<>();
        List<FailureKind> kinds = new ArrayList<>();
        for (Note failure : failures) {
            if (failure.kind() == Clause.Kind.CRASH_LINE
                    || failure.kind() == Clause.Kind.EXIT
                    || CrashKey.of(failure.symptom()).isPresent()) {
                Note crash = withLog(failure, nodes);
                String key = crash.symptom().isEmpty() ? ReleasedKeys.of(crash.clause()) : crash.symptom();
                crashes.computeIfAbsent(key, none -> new ArrayList<>()).add(crash);
            } else {
                kinds.add(kind(failure));
            }
        }
        crashes.forEach((key, occurrences) -> kinds.add(crash(key, occurrences)));
        if (failures.stream().anyMatch(failure -> failure.clause().kind() == Clause.Kind.EXIT)) {
            kinds.removeIf(kind -> AFTER_AN_EXIT.contains(kind.category()));
        } else if (kinds.stream().anyMatch(kind -> kind.category() == Category.NO_RECOVERY)) {
            kinds.removeIf(kind -> kind.category() == Category.STALL);
        }
        return kinds.stream()
                .distinct()
                .sorted(Comparator.comparing(FailureKind::category).thenComparing(FailureKind::key))
                .toList();
    }

    /** Returns the failure with what its node logged. A system that reports an exit itself does not read the log. */
    private static Note withLog(Note failure, Path nodes) {
        Clause crash = failure.clause();
        if (!crash.logged().isEmpty() || !Files.isDirectory(nodes.resolve(crash.node()))) {
            return failure;
        }
        try {
            return new CrashScan(nodes, LogRules.general(), node -> List.of())
                    .ended(crash.node(), crash.exitCode())
                    .get(0);
        } catch (IOException unreadable) {
            // The exit is a failure all the same.
            return failure;
        }
    }

    private static FailureKind crash(String key, List<Note> occurrences) {
        Note first = occurrences.get(0);
        List<Clause> clauses = occurrences.stream().map(Note::clause).toList();
        boolean isLogged = clauses.stream().anyMatch(one -> one.kind() == Clause.Kind.CRASH_LINE);
        boolean isService = first.clause().kind() == Clause.Kind.OTHER;
        String text = LogLine.cut(CrashKey.textOf(key), DESCRIBED);
        String exit = (isService ? "a service" : "a node") + " exits with "
                + (first.symptom().isEmpty() ? "code " : "");
        return new FailureKind(
                isLogged ? Category.CRASH_LINE : Category.EXIT,
                key,
                (isLogged ? "a node logs a crash: " : exit) + text,
                null,
                Stream.concat(
                                (isService
                                                ? List.of(other(first.clause().sentence())
                                                        .key())
                                                : ReleasedKeys.of(clauses))
                                        .stream(),
                                occurrences.stream()
                                        .map(one -> one.details().releasedSymptom())
                                        .filter(old -> !old.isEmpty())
                                        .distinct())
                        .toList(),
                first.trace());
    }

    /** Returns the kind of a failure that is no crash. */
    public static FailureKind kind(Note failure) {
        return switch (failure.kind()) {
            case DIVERGED -> new FailureKind(Category.DIVERGED, "diverged", "the replicas do not converge", null);
            // One long run with the same faults shows this as lost writes, so a scenario file can reproduce it.
            case CHANGED_KEY -> FailureKind.LOST_WRITES;
            case NO_RECOVERY ->
                new FailureKind(
                        Category.NO_RECOVERY, "no-recovery", "the cluster stops serving, and does not recover", null);
            case STALL ->
                new FailureKind(Category.STALL, "stall", "the cluster stalls although a majority is connected", null);
            default -> failure.symptom().isEmpty() ? other(failure.sentence()) : ofSymptom(failure.symptom());
        };
    }

    /**
     * Returns the kind of a failure that is known only by its sentence. A workload or a program may fail in any words.
     * What follows a colon is the occurrence, such as a node's line.
     */
    static FailureKind other(String sentence) {
        return ofSymptom(symptom(sentence.split(": ", 2)[0]));
    }

    /** Returns the symptom of a failure without a category, in which names and numbers are masked. */
    public static String symptom(String words) {
        return Note.OTHER_FAILURE + ReleasedKeys.masked(words);
    }

    private static FailureKind ofSymptom(String key) {
        String text = key.substring(key.indexOf('/') + 1);
        return new FailureKind(Category.OTHER, key, text.isEmpty() ? "the store failed" : text, null);
    }
}
