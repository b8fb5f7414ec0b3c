package dev.minos.scenario.internal.execute.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.fault.internal.plan.Events;
import dev.minos.fault.internal.support.DiskCall;
import dev.minos.fault.internal.support.FileStep;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskCallsTest {

    private static final String STEP = "fsync table-N following write table-N";

    private final EventLog log = new EventLog(line -> {}, () -> 0);
    private final long started = System.nanoTime() - 1;

    private static DiskCall call(String file, long processNanos) {
        return new DiskCall(FileStep.parse(STEP), file.hashCode(), file.equals("idle"), processNanos);
    }

    @Test
    void eachListedCallIsATriggerThatHoldsItsOwnFile() throws IOException {
        List<String> files = List.of("table-7", "table-7", "idle", "table-3", "table-7", "table-5");
        CallList list = new CallList();
        list.add("n1", call("table-1", started));
        list.begin("admin checkpoint n1");
        files.forEach(file -> list.add("n1", call(file, started)));

        List<String> held = new ArrayList<>();
        new ObjectMapper().readTree(list.json()).at("/phases/0/calls").forEachEntry((name, millis) -> {
            try (Events.Watch watch = log.watch(Trigger.parse("file " + name + " within 1s"))) {
                files.stream()
                        .filter(file -> log.called("n1", call(file, started)).getAsBoolean())
                        .forEach(held::add);
            }
        });

        assertEquals(List.of("table-7", "table-3", "table-5"), held);
    }

    @Test
    void sinceRestartCountsOnlyTheFilesOfOneNewProcess() {
        try (Events.Watch watch = log.watch(Trigger.parse("file " + STEP + " in file 2 since restart"))) {
            long restarted = System.nanoTime() + 1;
            assertFalse(log.called("n1", call("table-1", started)).getAsBoolean());
            assertFalse(log.called("n1", call("table-2", started)).getAsBoolean());
            assertFalse(log.called("n1", call("table-3", restarted)).getAsBoolean());
            assertFalse(log.called("n2", call("table-4", restarted)).getAsBoolean());
            assertTrue(log.called("n1", call("table-1", restarted)).getAsBoolean());
        }
    }

    @Test
    void filesAndWritesCountFromOne() {
        assertEquals(20, Trigger.parse("write 20 within 1s").writes());
        for (String wrong : List.of("file fsync a in file 0", "file fsync a since restart", "write 0", "write many")) {
            assertThrows(IllegalArgumentException.class, () -> Trigger.parse(wrong), wrong);
        }
    }
}
