package dev.minos.scenario.internal.describe.promise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExclusionTest {
    private static CheckResult check(HistoryBuilder history) {
        return Exclusion.check(history.snapshot(), "acquire", "release");
    }

    private static HistoryBuilder acquired() {
        return History.builder().invoke(1, "acquire", "l0", "a").ok(1, 10L);
    }

    @Test
    void anAcquireBeforeTheReleaseIsInvokedMakesTwoHolders() {
        HistoryBuilder history = acquired().invoke(2, "acquire", "l0", "b").ok(2, 11L);
        history.invoke(2, "release", "l0", 11L)
                .ok(2)
                .invoke(1, "release", "l0", 10L)
                .fail(1);

        assertEquals(
                List.of("two-holders"),
                check(history).anomalies().stream().map(Anomaly::name).toList());
    }

    @Test
    void anAcquireDuringTheReleaseDoesNot() {
        HistoryBuilder history = acquired().invoke(2, "acquire", "l0", "b");
        history.invoke(1, "release", "l0", 10L)
                .ok(2, 11L)
                .ok(1)
                .invoke(2, "release", "l0", 11L)
                .ok(2);

        assertEquals(Validity.VALID, check(history).validity());
    }

    @Test
    void holdersOfDifferentLocksProveNothing() {
        HistoryBuilder history = acquired().invoke(2, "acquire", "l1", "b").ok(2, 11L);
        history.invoke(2, "release", "l1", 11L)
                .ok(2)
                .invoke(1, "release", "l0", 10L)
                .ok(1);

        assertEquals(Validity.UNKNOWN, check(history).validity());
    }
}
