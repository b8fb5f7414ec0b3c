package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.internal.support.Trees;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.failure.FailureKind.Category;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

final class KnownFindingsProperties {
    @Provide
    Arbitrary<List<FailureKind>> failures() {
        return Arbitraries.of(
                        FailureKind.LOST_WRITES,
                        new FailureKind(Category.ANOMALY, "m/order/stale-read", "", "m"),
                        new FailureKind(Category.ANOMALY, "m/invented-value", "", "m"),
                        crash("crashed/nil in apply"),
                        crash("crashed/nil in restore"),
                        crash("last-words/bad index"),
                        new FailureKind(Category.DIVERGED, "diverged", "", null),
                        new FailureKind(Category.STALL, "stall", "", null))
                .list()
                .uniqueElements()
                .ofMinSize(2)
                .ofMaxSize(5);
    }

    @Property(tries = 40)
    void addingAnyDifferentFailureToAKnownEpisodeMakesItNew(@ForAll("failures") List<FailureKind> all)
            throws IOException {
        List<FailureKind> accepted = all.subList(1, all.size());
        Path out = Files.createTempDirectory("known");
        try {
            Path run =
                    search(out.resolve("first"), "", accepted).findings().get(0).run();
            String file = Files.readString(run.resolve("known.yaml")).replace("reason: \"\"", "reason: reported");

            assertEquals(List.of(), newKeys(search(out.resolve("same"), file, accepted)));
            assertEquals(List.of(all.get(0).key()), newKeys(search(out.resolve("more"), file, all)));
        } finally {
            Trees.remove(out);
        }
    }

    /** All these crashes had one key in 0.5.0. */
    private static FailureKind crash(String key) {
        return new FailureKind(Category.EXIT, key, "", null, List.of("exit/1"), List.of());
    }

    private static SearchRecord search(Path out, String file, List<FailureKind> failures) throws IOException {
        Stream<FailureKind> sorted = failures.stream().sorted(Comparator.comparing(FailureKind::category));
        return new FindingsTest().search(out, file, sorted.toList(), "kill");
    }

    private static List<String> newKeys(SearchRecord search) {
        return search.newFindings().stream().map(Entry.Finding::key).toList();
    }
}
