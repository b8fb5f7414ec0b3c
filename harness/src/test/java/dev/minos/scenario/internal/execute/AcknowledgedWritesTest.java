package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.RecordedEvent;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.describe.workload.txn.IsolationWorkload;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AcknowledgedWritesTest {
    private final AcknowledgedWrites writes = new AcknowledgedWrites(RegisterWorkload.KIND);

    private void events(int process, String f, RecordedEvent.Type... types) {
        for (RecordedEvent.Type type : types) {
            writes.accept(new RecordedEvent(type, process, f, "k", null, f.equals("read") ? "stale" : null));
        }
    }

    @Test
    void onlyAcknowledgedChangesCount() {
        events(
                0,
                "write",
                RecordedEvent.Type.INVOKED,
                RecordedEvent.Type.OK,
                RecordedEvent.Type.INVOKED,
                RecordedEvent.Type.FAILED);
        events(
                1,
                "cas",
                RecordedEvent.Type.INVOKED,
                RecordedEvent.Type.REFUSED,
                RecordedEvent.Type.INVOKED,
                RecordedEvent.Type.OK);
        events(2, "read", RecordedEvent.Type.INVOKED, RecordedEvent.Type.OK);
        assertEquals(2, writes.count());
    }

    @Test
    void aTransactionCountsOnlyIfItWrites() {
        AcknowledgedWrites transactions = new AcknowledgedWrites(WorkloadKind.of(new IsolationWorkload.ListAppend()));
        for (String step : List.of("r", "append", "r")) {
            Object steps = List.of(List.of("r", "k", 1), List.of(step, "k", 2));
            transactions.accept(new RecordedEvent(RecordedEvent.Type.INVOKED, 0, "txn", null, steps, "stale"));
            transactions.accept(new RecordedEvent(RecordedEvent.Type.OK, 0, "txn", null, steps, "stale"));
        }
        assertEquals(1, transactions.count());
    }

    @Test
    void aWriteThatWasInFlightAtTheResetDoesNotCount() {
        events(0, "write", RecordedEvent.Type.INVOKED, RecordedEvent.Type.OK, RecordedEvent.Type.INVOKED);
        writes.reset();
        events(0, "write", RecordedEvent.Type.OK);
        assertEquals(0, writes.count());
        events(0, "write", RecordedEvent.Type.INVOKED, RecordedEvent.Type.OK);
        assertEquals(1, writes.count());
    }
}
