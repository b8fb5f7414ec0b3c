package dev.minos.search.internal;

import dev.minos.scenario.internal.failure.FailureKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a failed episode is. It counts for a finding if it has that finding's symptom and every kind of fault
 * that the finding needs. Otherwise it is a new finding.
 *
 * @param groups the findings of this invocation so far
 * @param known the entries that apply to the episode
 * @param faults the kinds of fault in the episode
 */
record Triage(List<FindingGroup> groups, KnownFindings known, List<String> faults) {
    /** Many kinds of fault can trigger one bug, for example by causing an election. */
    private static final int MAX_OF_A_SYMPTOM = 3;

    private static final int MAX_NEW = 50;

    /**
     * @param symptoms those that no known finding lists, or else all
     * @param group null if the episode is the first of its finding
     */
    record Decision(
            FailureKind kind,
            List<FailureKind> symptoms,
            @Nullable FindingGroup group,
            boolean isKnown) {
        boolean isNew() {
            return group == null && !isKnown;
        }

        /** Accepting wrong data must not accept a crash beside it, nor the reverse. */
        List<String> keys() {
            return symptoms.stream()
                    .filter(one -> one.isWrongData() == kind.isWrongData())
                    .map(FailureKind::key)
                    .toList();
        }
    }

    Decision decide(List<FailureKind> all) {
        List<FailureKind> symptoms = known.without(all);
        if (symptoms.isEmpty()) {
            String name = known.listing(all.get(0).key()).orElseThrow().name();
            Stream<FindingGroup> same =
                    groups.stream().filter(group -> group.finding().known().equals(name));
            return new Decision(all.get(0), all, same.findFirst().orElse(null), true);
        }
        List<FindingGroup> fresh =
                groups.stream().filter(group -> !group.isKnown()).toList();
        List<FindingGroup> applying = fresh.stream()
                .filter(group -> faults.containsAll(group.finding().faults()))
                .toList();
        Symptoms seen = new Symptoms();
        applying.forEach(
                group -> seen.add(group.finding().key(), group.finding().symptoms()));
        FailureKind kind = seen.unexplained(symptoms);
        if (kind == null) {
            return new Decision(
                    symptoms.get(0),
                    symptoms,
                    withKey(applying, seen.findingOf(symptoms)).get(0),
                    false);
        }
        // The limits apply only once a new finding has failed the search, so they hide nothing from a green one.
        List<FindingGroup> alike = withKey(fresh, kind.key());
        boolean narrows = alike.stream().anyMatch(group -> group.finding().mayNeedOnly(faults));
        boolean hasRoom = narrows || (alike.size() < MAX_OF_A_SYMPTOM && fresh.size() < MAX_NEW);
        return new Decision(kind, symptoms, hasRoom ? null : (alike.isEmpty() ? fresh : alike).get(0), false);
    }

    private static List<FindingGroup> withKey(List<FindingGroup> groups, @Nullable String key) {
        return groups.stream()
                .filter(group -> group.finding().key().equals(key))
                .toList();
    }
}
