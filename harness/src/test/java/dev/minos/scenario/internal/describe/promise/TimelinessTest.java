package dev.minos.scenario.internal.describe.promise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The limit is two seconds. */
final class TimelinessTest {
    private static final long SECOND = 1_000_000_000;

    private final HistoryBuilder history = History.builder();
    private long now;

    @Test
    void silenceCountsFromTheAcknowledgementOfAnUndeliveredWrite() {
        write(5);
        silence("n1", "5.0", 10);
        write(6);
        silence("n1", "5.0", 2);
        assertEquals(Validity.VALID, check().validity());
        silence("n1", "5.0", 1);
        assertEquals("silent-watch", check().anomalies().get(0).name());
    }

    @Test
    void anErrorAnEventOrAnotherNodeEndsTheSilence() {
        write(9);
        silence("n1", "1", 2);
        listen("n1", "1", 1).fail(1);
        silence("n1", "1", 2);
        listen("n1", "1", 1).ok(1, List.of(List.of("put", "w.0", "v2", 2L)));
        silence("n1", "2", 2);
        silence("n2", "2", 2);
        assertEquals(Validity.VALID, check().validity());
    }

    @Test
    void aPausedClientConvictsNoNode() {
        write(9);
        listen("n1", "1", 60).ok(1, List.of());
        assertEquals(Validity.VALID, check().validity());
    }

    @Test
    void anIndeterminateWriteProvesNothing() {
        history.at(now).invoke(0, "write", "w.0", "v").info(0);
        silence("n1", "1", 10);
        assertEquals(Validity.UNKNOWN, check().validity());
    }

    private void write(long version) {
        history.at(now)
                .invoke(0, "write", "w.0", "v" + version)
                .at(now)
                .version(version)
                .ok(0);
    }

    private void silence(String node, String cursor, int seconds) {
        for (int i = 0; i < seconds; i++) {
            listen(node, cursor, 1).ok(1, List.of());
        }
    }

    private HistoryBuilder listen(String node, String cursor, int seconds) {
        history.at(now).on(node).invoke(1, "watch", "w.", cursor);
        now += seconds * SECOND;
        return history.at(now).on(node);
    }

    private CheckResult check() {
        return Timeliness.check(history.snapshot(), WatchPromise.WATCH, Duration.ofSeconds(2));
    }
}
