package dev.minos.system.internal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The time for a node to catch up runs out during the first poll, which finds nothing. */
final class LogsTest {
    private static final Logs.FinalRead READ = new Logs.FinalRead(Map.of("k", List.of(1L)), "weak");

    private int polls;

    private Reply poll(Request request, List<?> log) {
        boolean isFirst = polls++ == 0;
        return Reply.data(isFirst || ((Logs.Poll) request).offset() > 0 ? List.of() : log, null);
    }

    @Test
    void aNodeThatCaughtUpDuringASlowReadHasLostNothing() {
        List<?> log = List.of(List.of(0L, 1L));

        Reply reply = READ.perform(request -> poll(request, log), () -> polls == 0);

        assertEquals(Map.of("k", log), reply.data());
    }

    @Test
    void aReadThatBeginsAfterThatTimeIsTheLast() {
        Reply reply = READ.perform(request -> poll(request, List.of()), () -> polls == 0);

        assertEquals(Map.of("k", List.of()), reply.data());
        assertEquals(2, polls);
    }
}
