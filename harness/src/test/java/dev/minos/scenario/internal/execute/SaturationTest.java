package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.record.Saturation;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SaturationTest {
    private static final List<String> BEFORE = List.of(
            "cpu  300 0 0 300 0 0 0 0 0 0",
            "cpu0 100 0 0 100 0 0 0 0 0 0",
            "cpu1 100 0 0 100 0 0 0 0 0 0",
            "cpu2 100 0 0 100 0 0 0 0 0 0",
            "ctxt 12345");
    /** Of 100 ticks cpu0 was busy for all, cpu1 for none, and cpu2 for 50: user 30 (20 of them as a guest), steal 20. */
    private static final List<String> AFTER = List.of(
            "cpu  390 0 40 440 10 0 0 20 20 0",
            "cpu0 160 0 40 100 0 0 0 0 0 0",
            "cpu1 100 0 0 200 0 0 0 0 0 0",
            "cpu2 130 0 0 140 10 0 0 20 20 0",
            "ctxt 23456");

    private static double utilization(String allowed) {
        List<String> status = List.of("Name:\tjava", "Cpus_allowed_list:\t" + allowed);
        return CpuTimes.parse(AFTER, status).utilizationSince(CpuTimes.parse(BEFORE, status));
    }

    @Test
    void utilizationCoversOnlyTheProcessorsThatTheTestbedMayUse() {
        assertEquals(0.5, utilization("0-2"));
        assertEquals(1, utilization("0"));
        assertEquals(0, utilization("1"));
        assertEquals(0.75, utilization("0,2"));
    }

    @Test
    void countersThatDoNotAdvanceGiveNoUtilization() {
        assertTrue(Double.isNaN(new CpuTimes(0, 0).utilizationSince(new CpuTimes(0, 0))));
    }

    @Test
    void busyProcessorsOrLateThreadsMeanSaturation() {
        assertFalse(new Saturation(0.6, 0.3).saturated());
        assertTrue(new Saturation(0.97, 0.3).saturated());
        assertTrue(new Saturation(0.1, 25).saturated(), "a container's quota on an idle host");
        assertEquals("CPU 97%, scheduling delay 3.1 ms", new Saturation(0.97, 3.14).text());
    }
}
