package dev.minos.kv.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CapacityTest {
    @Test
    void oneGroupHasTheLimitsInTheManual() {
        Capacity capacity = new Capacity(384 << 20, 1024, 2, 1);
        assertEquals(List.of(540, 90, 360), List.of(capacity.connections(), capacity.reserve(), capacity.waiting()));
    }

    @Test
    void sixteenGroupsStartWithTheTraditionalLimitOfOpenFiles() {
        int connections = new Capacity(768 << 20, 1024, 16, 16).connections();
        assertTrue(connections >= 64, connections + " connections");
    }
}
