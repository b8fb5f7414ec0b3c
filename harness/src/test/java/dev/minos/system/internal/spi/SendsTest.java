package dev.minos.system.internal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.Reply;
import org.junit.jupiter.api.Test;

final class SendsTest {
    @Test
    void anAttemptThatNeverLeftTheClientIsNoSend() {
        try (Sends sends = Sends.open()) {
            Sends.changed(Reply.fail("not sent: connection refused", null));
            Sends.changed(Reply.fail("no leader", "n2"));
            Sends.changed(Reply.fail(Sends.withheld("it is starting"), null));
            Sends.changed(Reply.ok(null, -1, "n3"));
            assertEquals("'no leader' from n2", sends.causes());
        }
    }
}
