package dev.minos.search.finding;

import dev.minos.scenario.internal.judge.failure.FailureKind;
import java.util.List;
import java.util.Optional;

/**
 * Finds the entry or the finding that each failure of an episode counts for.
 *
 * @param groups the findings of this invocation so far
 * @param known the entries whose log text the episode has
 * @param faults the kinds of fault in the episode
 * @param call the disk call that it aimed at; empty unless it was a trial of the sweep
 */
public record Triage(List<FindingGroup> groups, KnownFindings known, List<String> faults, String call) {
    /** Many kinds of fault can trigger one bug, for example by causing an election. */
    private static final int MAX_OF_A_SYMPTOM = 3;

    private static final int MAX_NEW = 50;

    Identity.Failure failure(FailureKind kind) {
        return new Identity.Failure(kind.key(), kind.releasedKeys(), faults, faults, false, call);
    }

    Optional<KnownFindings.Known> entryOf(FailureKind kind) {
        return known.covering(failure(kind));
    }

    public boolean isNew(FailureKind kind) {
        return entryOf(kind).isEmpty() && groupOf(kind).isEmpty();
    }

    /**
     * Returns the group that a failure belongs to. The result is empty if the failure is the first of its finding or
     * entry.
     */
    Optional<FindingGroup> groupOf(FailureKind kind) {
        String name = entryOf(kind).map(KnownFindings.Known::name).orElse("");
        List<FindingGroup> candidates = groups.stream()
                .filter(group -> group.finding().known().equals(name))
                .toList();
        if (!name.isEmpty()) {
            return candidates.stream().findFirst();
        }
        return candidates.stream()
                .filter(group -> group.covers(failure(kind)))
                .findFirst()
                .or(() -> beyondLimits(kind, candidates));
    }

    /**
     * Returns the group that takes a new failure if there is no room for another finding. The limits apply only once a
     * new finding has failed the search, so they hide nothing from a green one.
     */
    private Optional<FindingGroup> beyondLimits(FailureKind kind, List<FindingGroup> fresh) {
        List<FindingGroup> alike = fresh.stream()
                .filter(group -> group.finding().key().equals(kind.key()))
                .toList();
        boolean narrows = alike.stream()
                .map(group -> group.finding().failure())
                .anyMatch(other -> other.mayNeedOnly(faults) && (call.isEmpty() || call.equals(other.call())));
        boolean hasRoom = narrows || (alike.size() < MAX_OF_A_SYMPTOM && fresh.size() < MAX_NEW);
        return hasRoom ? Optional.empty() : Optional.of((alike.isEmpty() ? fresh : alike).get(0));
    }
}
