package dev.minos.scenario.internal.judge.failure;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import org.junit.jupiter.api.Test;

final class StaleValuesTest {
    @Test
    void aReadIsStaleOnlyIfTheWriteThatItMissedIsReadAgain() {
        assertTrue(isStale("wa wb ra rb"));
        assertTrue(isStale("wa r ra"));
        assertTrue(isStale("wa wb ra wc ra rc"));
        assertFalse(isStale("wa wb rb ra ra"), "lost");
        assertFalse(isStale("wa wb ra wc rc"), "overwritten before the next read");
        assertFalse(isStale("wa wb ra wb rb"), "written again");
        assertFalse(isStale("wa rx ra"), "invented");
    }

    /** Each word is a write or a read, followed by its value. */
    private static boolean isStale(String operations) {
        HistoryBuilder history = History.builder();
        for (String word : operations.split(" ")) {
            String value = word.length() == 1 ? null : word.substring(1);
            if (word.startsWith("w")) {
                history.in(null).invoke(0, "write", "k", value).ok(0);
            } else {
                history.in("m").invoke(0, "read", "k").ok(0, value);
            }
        }
        return StaleValues.areIn(history.build(), "m");
    }
}
