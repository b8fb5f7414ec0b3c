package dev.minos.report.internal.section;

import dev.minos.checker.measure.ReadStaleness;
import dev.minos.report.internal.data.Tally;
import dev.minos.report.internal.data.Traffic;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.service.Availability.Scope;
import dev.minos.scenario.internal.judge.service.Availability.Share;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one read mode, or the writes, cost in one run or in several. It keeps samples, so that the quantiles of several runs
 * are those of all their operations.
 *
 * @param all the operations that started before the final reads
 * @param reads the reads whose staleness was measured, final reads included
 * @param ageNanos of the stale reads with a known age, ascending
 */
public record ModeFigures(Tally all, Map<Scope, Share> availability, long reads, long stale, List<Long> ageNanos) {
    public ModeFigures {
        ageNanos = ageNanos.stream().sorted().toList();
    }

    /** Returns the figures by the name of the mode, or {@code write} for the writes. */
    static Map<String, ModeFigures> of(Traffic traffic, List<ReadStaleness> staleness, Availability availability) {
        Map<String, ModeFigures> figures = new LinkedHashMap<>();
        for (int kind = 0; kind < traffic.kinds().size(); kind++) {
            String name = traffic.kinds().get(kind);
            List<ReadStaleness> own =
                    staleness.stream().filter(one -> name.equals(one.mode())).toList();
            figures.put(
                    name,
                    new ModeFigures(
                            traffic.whole(kind),
                            byScope(scope -> availability.share(name, scope)),
                            own.stream().mapToLong(ReadStaleness::size).sum(),
                            own.stream().mapToLong(ReadStaleness::stale).sum(),
                            own.stream().flatMap(ModeFigures::ages).toList()));
        }
        return figures;
    }

    private static Stream<Long> ages(ReadStaleness reads) {
        return IntStream.range(0, reads.size())
                .filter(read -> reads.versionsMissed(read) > 0 && reads.staleNanos(read) >= 0)
                .mapToObj(reads::staleNanos);
    }

    public static ModeFigures merge(List<ModeFigures> parts) {
        return new ModeFigures(
                Tally.merge(parts.stream().map(ModeFigures::all).toList()),
                byScope(scope ->
                        parts.stream().map(part -> part.availability(scope)).reduce(Share.NONE, Share::plus)),
                parts.stream().mapToLong(ModeFigures::reads).sum(),
                parts.stream().mapToLong(ModeFigures::stale).sum(),
                parts.stream().flatMap(part -> part.ageNanos.stream()).toList());
    }

    private static Map<Scope, Share> byScope(Function<Scope, Share> share) {
        return Stream.of(Scope.values()).collect(Collectors.toUnmodifiableMap(scope -> scope, share));
    }

    public Share availability(Scope scope) {
        return availability.getOrDefault(scope, Share.NONE);
    }

    /** Returns a percentile of the ages, by nearest rank. There must be at least one age. */
    public long ageNanos(int percentile) {
        return ageNanos.get((int) ((ageNanos.size() * (long) percentile + 99) / 100) - 1);
    }
}
