package dev.minos.scenario.internal.describe.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.Request;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class KeysAtRiskTest {
    private final AtomicLong disturbedNanos = new AtomicLong(-1);
    private final KeysAtRisk keys = new KeysAtRisk(disturbedNanos::get);
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void eachNodeAndModeReturnsTheLatestKeysAfterEachFault() {
        for (int i = 0; i < 10; i++) {
            keys.succeeded(new Request.Write("once-" + i, "v"), "n1");
            keys.succeeded(new Request.Write("k1", "v"), "n1");
        }
        assertEquals("", reread("n1", "stale"));
        for (int fault = 1; fault <= 2; fault++) {
            disturbedNanos.set(fault);
            assertEquals("98765432", reread("n1", "stale"));
            assertEquals("98765432", reread("n1", "consistent"));
            assertEquals("98765432", reread("n2", "stale"));
        }
    }

    /** Every other read fails. */
    private String reread(String node, String mode) {
        StringBuilder read = new StringBuilder();
        for (int i = 0; i < 400; i++) {
            Request request = keys.divert(new Request.Read("k0", mode), node, random);
            if (i % 2 == 0) {
                keys.succeeded(request, node);
                read.append(request.key().replaceFirst("k0|once-", ""));
            }
        }
        return read.toString();
    }
}
