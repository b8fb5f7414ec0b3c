package dev.minos.search.finding;

import dev.minos.scenario.internal.judge.failure.CrashKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The kept episodes that count as one finding.
 *
 * @param episodes the first has the fewest kinds of fault, and speaks for the others
 * @param isOutdated whether only invocations that have since been continued saw it
 */
public record FindingGroup(List<LocatedFinding> episodes, boolean isOutdated) {
    /** @param kept oldest first */
    static List<FindingGroup> of(List<LocatedFinding> kept, Predicate<LocatedFinding> isOutdated) {
        List<LocatedFinding> bestFirst = new ArrayList<>(kept);
        bestFirst.sort(Comparator.comparing(isOutdated::test)
                .thenComparing(one -> one.finding().identifyingFaults().size())
                .thenComparing(one -> -one.finding().reproduction().rate())
                .thenComparing(one -> isOutdated.test(one) ? -kept.indexOf(one) : 0));
        List<FindingGroup> groups = new ArrayList<>();
        for (LocatedFinding one : bestFirst) {
            boolean isOld = isOutdated.test(one);
            groups.stream()
                    .filter(group -> group.covers(one.finding(), isOld))
                    .findFirst()
                    .ifPresentOrElse(
                            group -> group.episodes.add(one),
                            () -> groups.add(new FindingGroup(new ArrayList<>(List.of(one)), isOld)));
        }
        groups.sort(Comparator.comparing(FindingGroup::isOutdated)
                .thenComparing(FindingGroup::isKnown)
                .thenComparing(FindingGroup::firstMillis));
        return groups;
    }

    private boolean covers(Entry.Finding other, boolean isOld) {
        Entry.Finding own = finding();
        boolean isSameEntry = own.known().equals(other.known());
        boolean isAlike = own.identity().covers(other.failure());
        // An earlier finding may have been accepted since, or have recurred with more faults or a finer key.
        boolean recurs = isOld && !isOutdated && other.identity().covers(own.failure());
        return (isSameEntry && isKnown())
                || ((isSameEntry || isOld) && isAlike)
                || recurs
                || (isSameEntry && isOld == isOutdated && looksLike(other));
    }

    /** Returns whether nothing that a user sees tells a failure from this finding. Two crashes differ by their stack frames. */
    private boolean looksLike(Entry.Finding other) {
        Entry.Finding own = finding();
        boolean areOtherCrashes =
                CrashKey.of(own.key()).isPresent() && !own.key().equals(other.key());
        return own.details().account() != null && own.headline().equals(other.headline()) && !areOtherCrashes;
    }

    /** Returns whether a failure has the identity of one of the episodes. */
    boolean covers(Identity.Failure failure) {
        return episodes.stream().anyMatch(one -> one.finding().identity().covers(failure));
    }

    /** Returns the episodes whose entries together accept this finding. */
    List<LocatedFinding> distinct() {
        List<LocatedFinding> distinct = new ArrayList<>();
        for (LocatedFinding one : episodes) {
            if (distinct.stream()
                    .noneMatch(other ->
                            other.finding().identity().covers(one.finding().failure())
                                    || other.finding().id().equals(one.finding().id()))) {
                distinct.add(one);
            }
        }
        return distinct;
    }

    public Entry.Finding finding() {
        return episodes.get(0).finding();
    }

    public boolean isKnown() {
        return !finding().known().isEmpty();
    }

    public boolean isNew() {
        return !isOutdated && !isKnown();
    }

    long firstMillis() {
        return episodes.stream()
                .mapToLong(one -> one.finding().afterMillis())
                .min()
                .orElseThrow();
    }
}
