package dev.minos.search.generate;

import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.search.generate.SearchParameters.Chance;
import dev.minos.search.generate.SearchParameters.Decay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the workloads for an episode's faults so that each workload soon meets each family of faults, as a greedy
 * covering array does (Cohen et al., IEEE TSE 1997). It belongs to one thread.
 */
public final class Pairs {
    /** It counts as a family, beside that of the fault which strikes there. */
    public static final String CRASH_POINT = "crash point";

    /** A pair that has been drawn so often without a verdict is left to chance. */
    private static final int ATTEMPTS = 3;

    private final Map<List<String>, Integer> attempts = new HashMap<>();

    /** Workloads of one kind take much the same path through a store. */
    public enum Kind {
        REGISTERS,
        TRANSACTIONS,
        OTHER;

        public static Kind of(String workload) {
            return workload.equals(WorkloadSource.REGISTERS)
                    ? REGISTERS
                    : WorkloadSource.TRANSACTIONS.contains(workload) ? TRANSACTIONS : OTHER;
        }
    }

    /** @param faults lines or names; one that has no family in this release is left out */
    public static Set<String> families(Stream<String> faults, boolean hasCrashPoint) {
        Stream<String> families = faults.flatMap(fault -> FaultKind.find(fault).flatMap(FaultFamily::of).stream())
                .map(FaultFamily::text);
        return Stream.concat(families, hasCrashPoint ? Stream.of(CRASH_POINT) : Stream.of())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** They have met on a full cluster, in an episode with a verdict. */
    public void met(String workload, Collection<String> families) {
        families.forEach(family -> attempts.put(List.of(workload, family), ATTEMPTS));
    }

    /** 0 once they have met, and the less the more often they have been drawn. */
    public int need(String workload, String family) {
        return Math.max(0, ATTEMPTS - attempts.getOrDefault(List.of(workload, family), 0));
    }

    /**
     * An episode usually has one of each kind, so a restart tests all. But one workload's writes can hide what happens to
     * another's, so some episodes have only one.
     */
    List<String> choose(DrawContext context, Strategy.Draft draft) {
        Predicate<String> sociable = context::canAccompany;
        Choices choices = context.choices();
        List<String> all = context.workloads();
        Set<String> families = context.isSingleNode() ? Set.of() : families(draft);
        ToIntFunction<String> need =
                name -> families.stream().mapToInt(family -> need(name, family)).sum();
        List<Kind> kinds =
                all.stream().map(Kind::of).distinct().sorted().collect(Collectors.toCollection(ArrayList::new));
        // Faults with exact timing are costly, so there one workload stands for its kind.
        // But single faults cannot make up for a crash point later.
        boolean isForAll = draft.traffic() == TrafficProfile.USUAL
                || (families.contains(CRASH_POINT)
                        && all.stream().anyMatch(name -> Kind.of(name) == Kind.OTHER && need(name, CRASH_POINT) > 0));
        Set<Kind> unmet = new HashSet<>(kinds);
        all.stream().filter(name -> need.applyAsInt(name) == 0).map(Kind::of).forEach(unmet::remove);
        boolean isDue = isForAll ? all.stream().anyMatch(name -> need.applyAsInt(name) > 0) : !unmet.isEmpty();
        TrafficProfile traffic = draft.traffic();
        double rarity = Math.max(Decay.STRONG, Decay.SLIGHT * context.profile().ease());
        // The next episode with a crash point may be minutes away.
        boolean owesCrashPoint = families.contains(CRASH_POINT) && !unmet.isEmpty();
        // One client, or an idle store, means nothing beside other workloads.
        boolean variesClients = !owesCrashPoint
                && new ClientChoices(context, draft).isFree()
                && (draft.steps().isEmpty() || !choices.either("usual clients", Decay.CLEAR));
        boolean needsAllTime = traffic.saturates() || variesClients;
        if (needsAllTime || (!isDue && !choices.either("together in " + traffic, rarity))) {
            // The others write too slowly.
            List<Kind> fit = Choices.preferring(kinds, kind -> kind == Kind.REGISTERS || !draft.waitsForManyWrites());
            kinds.retainAll(List.of(choices.leastTried(
                    "alone in " + draft.traffic(), fit, Kind::name, kind -> weight(kind, draft.traffic()))));
        } else if (kinds.size() > 1
                && all.stream().noneMatch(name -> Kind.of(name) == Kind.OTHER && need.applyAsInt(name) > 0)
                && choices.chance(Chance.ONLY_MAIN_WORKLOADS)) {
            kinds.remove(Kind.OTHER);
        }
        List<String> chosen = new ArrayList<>();
        for (Kind kind : kinds) {
            List<String> names = new ArrayList<>(
                    all.stream().filter(name -> Kind.of(name) == kind).toList());
            // Races take their own turns, the most telling workload first, whatever has run under faults.
            chosen.add(
                    traffic == TrafficProfile.DENSE
                            ? choices.leastTried("races of", names, Decay.CLEAR)
                            : take(names, need, choices));
            if (kind == Kind.OTHER
                    && isForAll
                    && !variesClients
                    && names.stream().anyMatch(name -> need.applyAsInt(name) > 0)) {
                // There are many of these.
                chosen.add(take(names, need, choices));
            }
        }
        chosen.stream()
                .filter(sociable.negate())
                .findFirst()
                .filter(alone -> need.applyAsInt(alone) > 0 || chosen.stream().noneMatch(sociable))
                .ifPresentOrElse(alone -> chosen.retainAll(List.of(alone)), () -> chosen.removeIf(sociable.negate()));
        chosen.forEach(name -> families.forEach(family -> attempts.merge(List.of(name, family), 1, Integer::sum)));
        return chosen;
    }

    /** Removes the most needed. Of equals, lists weigh most: they show every lost write, and not only the last. */
    private static String take(List<String> names, ToIntFunction<String> need, Choices choices) {
        int most = names.stream().mapToInt(need).max().orElse(0);
        List<String> needed = Choices.preferring(names, one -> need.applyAsInt(one) == most);
        String name = choices.leastTried("workload", needed, one -> one, one -> one.equals("list-append") ? 2.5 : 1);
        names.remove(name);
        return name;
    }

    private static double weight(Kind kind, TrafficProfile traffic) {
        return switch (kind) {
            case REGISTERS -> 1;
            case TRANSACTIONS -> traffic.saturates() ? 6 : traffic == TrafficProfile.SPREAD ? 0.5 : 1;
            case OTHER -> traffic == TrafficProfile.USUAL ? 0.4 : 0.1;
        };
    }

    private static Set<String> families(Strategy.Draft draft) {
        return families(
                draft.steps().stream().map(step -> step.fault().line()),
                draft.steps().stream()
                        .map(Plan.Step::trigger)
                        .anyMatch(on -> on != null
                                && on.event() == Trigger.Event.FILE
                                && on.delay().isZero()
                                && !FileStep.parse(on.argument()).previous().isEmpty()));
    }
}
