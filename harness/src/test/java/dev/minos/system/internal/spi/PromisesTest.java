package dev.minos.system.internal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.api.Test;

final class PromisesTest {
    @Test
    void aDemandForAnyMajorityNeverWeakensAPromise() {
        for (int nodes = 1; nodes <= 7; nodes++) {
            for (int tolerates = Promises.A_MINORITY; tolerates < nodes; tolerates++) {
                Promises own = new Promises(true, tolerates, Set.of());
                Promises held = own.heldTo(Set.of(Promises.MAJORITY));
                assertEquals(Math.min(own.quorum(nodes), nodes / 2 + 1), held.quorum(nodes), nodes + " nodes, " + own);
            }
        }
    }
}
