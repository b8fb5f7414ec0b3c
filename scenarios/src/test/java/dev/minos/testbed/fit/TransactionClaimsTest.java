package dev.minos.testbed.fit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.ShippedSystems;
import dev.minos.scenario.Scenario;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.testbed.builtin.Catalogue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransactionClaimsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            galera,  halves,      sync-wait, LINEARIZABLE,   true
            galera,  counter,     sync-wait, LINEARIZABLE,   true
            galera,  isolation,   sync-wait, READ_COMMITTED, true
            galera,  rw-register, local,     READ_COMMITTED, true
            galera,  bank,        sync-wait, READ_COMMITTED, false
            patroni, healthy,     primary,   NONE,           true
            patroni, halves,      primary,   NONE,           false
            patroni, isolation,   primary,   SERIALIZABLE,   true
            patroni, list-append, primary,   SERIALIZABLE,   true
            patroni, bank,        primary,   SERIALIZABLE,   true
            """)
    void aShippedModeIsHeldToItsClaimForTheWorkload(
            String name, String scenario, String mode, Guarantee claim, boolean isRequired) {
        SystemDescription system = ShippedSystems.named(name).orElseThrow();
        Scenario fitted = new Fitting(system.readModes(), system.capabilities(), Set.of())
                .of(Catalogue.scenario(scenario).orElseThrow())
                .scenario();

        assertTrue(fitted.workload().readModes().contains(mode));
        assertEquals(
                claim,
                ReadMode.named(fitted.workload().systemModes(), mode)
                        .orElseThrow()
                        .guarantee());
        assertEquals(isRequired, fitted.expected(mode).isStrict());
    }

    @Test
    void aClaimAppliesOnlyToTheTransactionsOfItsMode() {
        ReadMode other = new ReadMode("local", Guarantee.EVENTUAL, ReadMode.Role.OTHER);
        for (ReadMode.Role role : ReadMode.Role.values()) {
            for (String name : List.of("read_only", role.text())) {
                for (Guarantee claim : Guarantee.values()) {
                    List<ReadMode> modes = List.of(new ReadMode(name, Guarantee.LINEARIZABLE, role), other);
                    StoreTraits claims = new StoreTraits(Set.of(), Promises.DEFAULT, Map.of(name, claim), null);
                    List<ReadMode> seen = claims.modesFor(modes, Set.of(Capability.TRANSACTIONS));

                    assertEquals(claim, seen.get(0).guarantee());
                    assertEquals(other, seen.get(1));
                    assertEquals(modes, claims.modesFor(modes, Set.of(Capability.CAS)));
                }
            }
        }
    }
}
