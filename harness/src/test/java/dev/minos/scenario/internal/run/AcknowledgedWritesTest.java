package dev.minos.scenario.internal.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.RecordedEvent;
import dev.minos.history.RecordedEvent.Type;
import dev.minos.scenario.internal.workload.RegisterWorkload;
import org.junit.jupiter.api.Test;

final class AcknowledgedWritesTest {
    private final AcknowledgedWrites writes = new AcknowledgedWrites(new RegisterWorkload());

    private void events(int process, String f, Type... types) {
        for (Type type : types) {
            writes.accept(new RecordedEvent(type, process, f, "k", null, f.equals("read") ? "stale" : null));
        }
    }

    @Test
    void onlyAcknowledgedChangesCount() {
        events(0, "write", Type.INVOKED, Type.OK, Type.INVOKED, Type.FAILED);
        events(1, "cas", Type.INVOKED, Type.REFUSED, Type.INVOKED, Type.OK);
        events(2, "read", Type.INVOKED, Type.OK);
        assertEquals(2, writes.count());
    }

    @Test
    void aWriteThatWasInFlightAtTheResetDoesNotCount() {
        events(0, "write", Type.INVOKED, Type.OK, Type.INVOKED);
        writes.reset();
        events(0, "write", Type.OK);
        assertEquals(0, writes.count());
        events(0, "write", Type.INVOKED, Type.OK);
        assertEquals(1, writes.count());
    }
}
