package dev.minos.system.internal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.Promises.Hazard;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TraitNamesTest {
    private static final List<ReadMode> MODES = ReadMode.ofNames(Set.of("read_only"));

    private static Set<Capability> names(String words) {
        return Stream.of(words.split(" ")).map(Capability::new).collect(Collectors.toSet());
    }

    @Test
    void theDocumentedNamesBecomeTraitsAndComeBack() {
        Set<Capability> declared = names("cas own no-failover tolerates-2 loses-in-power-failure max-value-255"
                + " serializable-transactions-in-read-only");

        StoreTraits traits = TraitNames.parse(MODES, declared);

        Promises promises = new Promises(false, 2, Set.of(Hazard.FAILOVER, Hazard.CRASH));
        assertEquals(
                new StoreTraits(names("cas own"), promises, Map.of("read_only", Guarantee.SERIALIZABLE), 255), traits);
        assertEquals(declared, TraitNames.of(traits));
    }

    @Test
    void theLowestLimitCounts() {
        assertEquals(
                TraitNames.parse(MODES, names("tolerates-2 max-value-900")),
                TraitNames.parse(MODES, names("tolerates-2 tolerates-10 max-value-900 max-value-1000")));
    }

    @Test
    void aStoreWithoutFailoverNeedsEveryNodeUnlessItReportsItsLeader() {
        assertEquals(3, TraitNames.parse(MODES, names("no-failover")).promises().quorum(3));
        assertEquals(
                2,
                TraitNames.parse(MODES, names("no-failover leader")).promises().quorum(3));
    }
}
