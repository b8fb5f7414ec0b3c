package dev.minos.scenario.internal.judge.mode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class VacuityTest {
    private final HistoryBuilder builder = History.builder();

    @Test
    void deletesAndIndeterminateWritesAreNotEnough() {
        builder.invoke(0, "delete", "k", null);
        builder.ok(0, null);
        builder.invoke(0, "write", "k", "a");
        builder.info(0, "timeout");
        read("consistent", "a");
        assertEquals("no write was acknowledged", Vacuity.ofRegisters(builder.build(), "consistent"));
    }

    @Test
    void eachModeNeedsOneReadThatSawAWrite() {
        builder.invoke(0, "write", "k", "a");
        builder.ok(0, null);
        read("consistent", "a");
        read("default", null);
        assertNull(Vacuity.ofRegisters(builder.build(), "consistent"));
        assertEquals("no default read returned an acknowledged write", Vacuity.ofRegisters(builder.build(), "default"));
    }

    @Test
    void anEmptySetHasSeenNothing() {
        builder.invoke(0, "add", "k", "a");
        builder.ok(0, null);
        read("consistent", List.of("a"));
        read("stale", List.of());
        assertNull(Vacuity.ofWrites(builder.build(), "add"::equals));
        assertNull(Vacuity.ofReads(builder.build(), "consistent", "add"::equals));
        assertEquals(
                "no stale read returned an acknowledged write",
                Vacuity.ofReads(builder.build(), "stale", "add"::equals));
    }

    private void read(String mode, @Nullable Object result) {
        builder.in(mode).invoke(1, "read", "k", null);
        builder.ok(1, result);
    }
}
