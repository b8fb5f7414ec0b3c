package dev.minos.scenario.internal.execute.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class CasRacesProperties {
    private record Cas(int target, int from, int length, boolean won) {
        boolean isOpenAt(int tick) {
            return from <= tick && tick < from + length;
        }
    }

    @Property(tries = 200)
    void countsTheRequestsThatWereOpenTogetherWithAWinner(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Cas> all = Stream.generate(() ->
                        new Cas(random.nextInt(3), random.nextInt(40), random.nextInt(1, 6), random.nextInt(3) == 0))
                .distinct()
                .limit(25)
                .toList();
        long expected = IntStream.range(0, 45 * 3)
                .mapToObj(i -> all.stream()
                        .filter(cas -> cas.target == i % 3 && cas.isOpenAt(i / 3))
                        .toList())
                .filter(open -> open.size() > 1 && open.stream().anyMatch(Cas::won))
                .flatMap(List::stream)
                .distinct()
                .count();

        CasRaces races = new CasRaces();
        assertEquals(
                expected,
                all.stream()
                        .mapToInt(cas -> races.add(cas.target, cas.from, cas.from + cas.length, cas.won))
                        .sum());
    }
}
