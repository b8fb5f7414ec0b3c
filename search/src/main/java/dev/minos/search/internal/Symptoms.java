package dev.minos.search.internal;

import dev.minos.scenario.Cause;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.failure.FailureKind.Category;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which failed episodes have one cause. One bug shows with more symptoms in some episodes than in others: a lost
 * write is also a stale read, if it is read before it is overwritten. But a known crash or stall never explains wrong
 * data, and nothing explains a new crash. It belongs to one thread.
 */
final class Symptoms {
    /** A store may be unable to keep a leader with too short an election timeout. */
    static final Set<Category> EXCUSED_IN_A_TRIAL = Set.of(Category.NO_RECOVERY, Category.STALL);
    /** A signal to the process group may have hit the nodes too, and it cuts the final checks short. */
    static final Set<Category> EXCUSED_BY_A_SIGNAL = Set.of(
            Category.CRASH_LINE,
            Category.EXIT,
            Category.OTHER,
            Category.DIVERGED,
            Category.NO_RECOVERY,
            Category.STALL);

    /** The key of the finding of each symptom that has been seen. */
    private final Map<String, String> findings = new HashMap<>();

    /** The symptoms that count. An episode with another cause than a failure of its nodes always keeps one. */
    static List<FailureKind> without(Set<Category> excused, Cause cause, List<FailureKind> symptoms) {
        List<FailureKind> kept = symptoms.stream()
                .filter(kind -> !excused.contains(kind.category()))
                .toList();
        return kept.isEmpty() && cause != Cause.SYSTEM_FAILURE ? symptoms : kept;
    }

    /**
     * The symptom that makes an episode a new finding; null if there is none.
     *
     * @param symptoms the most specific first
     */
    @Nullable
    FailureKind unexplained(List<FailureKind> symptoms) {
        if (findingOf(symptoms) == null) {
            return symptoms.get(0);
        }
        return symptoms.stream()
                .filter(kind -> kind.isCrash() && !findings.containsKey(kind.key()))
                .findFirst()
                .orElse(null);
    }

    /** The key of the finding that explains the first symptom; null if none does. */
    @Nullable
    String findingOf(List<FailureKind> symptoms) {
        FailureKind first = symptoms.get(0);
        if (findings.containsKey(first.key())) {
            return findings.get(first.key());
        }
        return symptoms.stream()
                .filter(kind -> first.isWrongData() && kind.isWrongData())
                .map(FailureKind::key)
                .filter(findings::containsValue)
                .findFirst()
                .orElse(null);
    }

    void add(String finding, List<String> symptoms) {
        symptoms.forEach(key -> findings.putIfAbsent(key, finding));
    }
}
