package dev.minos.checker.measure.internal.metric;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.measure.Consistency;
import dev.minos.checker.measure.Definitions;
import dev.minos.checker.measure.internal.metric.Sessions.Guarantee;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import org.junit.jupiter.api.Test;

/** A read of a value whose write had not begun is no dependency of the reader's later writes. */
class SessionCheckTest {
    private final HistoryBuilder history = History.builder();

    @Test
    void aWriteDoesNotFollowAReadOfItsOwnValue() {
        // p1: |r a|  |w a|
        // p2:               |r a|         |r b|  |r a|
        // p3:                      |w b|
        read(1, "a").write(1, "a");
        read(2, "a").write(3, "b").read(2, "b").read(2, "a");

        assertViolations(1, Guarantee.MONOTONIC_READS);
        assertViolations(0, Guarantee.WRITES_FOLLOW_READS);
    }

    @Test
    void aWriteDoesNotFollowAReadFromTheFuture() {
        // p1: |r a|         |w b|
        // p2:        |w a|
        // p3:                      |r b|  |r a|
        read(1, "a").write(2, "a").write(1, "b").read(3, "b").read(3, "a");

        assertViolations(1, Guarantee.MONOTONIC_READS);
        assertViolations(0, Guarantee.WRITES_FOLLOW_READS);
    }

    @Test
    void aReadFromTheFutureDoesNotHideALaterReadOfTheSameValue() {
        // p1: |r a|         |r a|  |w b|
        // p2:        |w a|
        // p3:                             |r b|  |r a|
        read(1, "a").write(2, "a").read(1, "a").write(1, "b").read(3, "b").read(3, "a");

        assertViolations(1, Guarantee.WRITES_FOLLOW_READS);
    }

    private SessionCheckTest write(int process, String value) {
        history.invoke(process, "write", "x", value).ok(process);
        return this;
    }

    private SessionCheckTest read(int process, String value) {
        history.invoke(process, "read", "x").ok(process, value);
        return this;
    }

    private void assertViolations(int expected, Guarantee guarantee) {
        History built = history.build();
        Sessions measured = Consistency.measure(built, CheckOptions.defaults())
                .modes()
                .get(0)
                .sessions();
        assertEquals(expected, measured.of(guarantee).operations(), "measured");
        assertEquals(expected, new Definitions(built).broken(guarantee), "by definition");
    }
}
