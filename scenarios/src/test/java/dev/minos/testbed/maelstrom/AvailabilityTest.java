package dev.minos.testbed.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import org.junit.jupiter.api.Test;

final class AvailabilityTest {
    private static String text(String... errors) {
        HistoryBuilder history = History.builder();
        for (String error : errors) {
            history.invoke(0, "add", null, 1L).fail(0, error);
        }
        return new Availability(history.build()).text();
    }

    @Test
    void errorsWithOneCodeAreCountedTogether() {
        assertEquals(
                "0 of 5 requests were served; 3 ended with 'error 22 (x)'.",
                text("timeout", "timeout", "error 22 (x): 1", "error 22 (x): 2", "error 22 (x): 3"));
        assertEquals("0 of 1 requests were served; 1 ended with 'error 13 (x): a: b'.", text("error 13 (x): a: b"));
    }

    @Test
    void requestsWithheldAfterAFailureDoNotCount() {
        assertEquals(
                "0 of 1 requests were served; 1 ended with 'timeout'.",
                text("timeout", "not sent: a node has failed", "not sent: a node has failed"));
    }
}
