package dev.minos.system.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.system.Port;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PortPlanTest {
    private static final PortPlan FOUR =
            new PortPlan(List.of(Port.client("api"), Port.client("admin"), Port.peer("quorum"), Port.peer("election")));

    @Test
    void theFirstPortOfEachKindGetsItsBaseAndNoNumberIsUsedTwice() throws IOException {
        assertEquals(Map.of("api", 80, "admin", 81, "quorum", 90, "election", 91), FOUR.numbered(80, 90));
        assertEquals(Map.of("api", 80, "admin", 82, "quorum", 81, "election", 83), FOUR.numbered(80, 81));
        assertThrows(IOException.class, () -> FOUR.numbered(80, 65_535));
    }

    @Test
    void withoutAPeerPortNodesMeetAtTheClientPort() throws IOException {
        PortPlan one = new PortPlan(List.of(Port.client("resp")));
        assertEquals("resp", one.peer());
        assertEquals(Map.of("resp", 80), one.numbered(80, 90));
    }

    @Test
    void namesAreUniqueAndClientsNeedAPort() {
        assertThrows(IllegalArgumentException.class, () -> new PortPlan(List.of(Port.peer("raft"))));
        assertThrows(IllegalArgumentException.class, () -> new PortPlan(List.of(Port.client("a"), Port.peer("a"))));
    }
}
