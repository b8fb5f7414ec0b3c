package dev.minos.kv.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated // listens to a logger of the process
final class ClientLogTest {
    private final Logger logger = Logger.getLogger("dev.minos.kv.client");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord record) {
            lines.add(record.getLevel() + " " + record.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    @BeforeEach
    void listen() {
        logger.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        logger.removeHandler(handler);
    }

    @Test
    void aFailingNodeIsLoggedOnceAndALostLeaseIsAWarning() throws Exception {
        try (FakeNode node = new FakeNode();
                KvClient client =
                        KvClient.builder(node.address()).token("secret").build()) {
            node.thenHangUp().thenHangUp().then(200, "{\"lease\":31}").then(404, "{\"error\":\"not_found\"}");
            client.holdLease(Duration.ofSeconds(3)).lost().get(30, TimeUnit.SECONDS);

            assertEquals(2, lines.size(), lines::toString);
            assertTrue(lines.get(0).startsWith("INFO") && lines.get(0).contains(node.address()), lines::toString);
            assertTrue(lines.get(1).startsWith("WARNING") && lines.get(1).contains("31"), lines::toString);
            assertFalse(lines.toString().contains("secret"));
        }
    }
}
