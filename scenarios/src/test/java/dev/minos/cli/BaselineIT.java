package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.TakesLong;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests that measure a healthy store are evidence too. */
final class BaselineIT {
    @Test
    @TakesLong
    void aValueThatNoClientWroteFailsTheRun(@TempDir Path directory) throws Exception {
        ScriptedStore store = new ScriptedStore(directory);
        store.write("""
                honest, reads = respond, []
                def respond(handler, status, body):
                    reads.extend([handler.path] * (status == 404))
                    is_first = status == 404 and len(reads) == 1 and not restarted
                    honest(handler, *((200, b'junk') if is_first else (status, body)))""", "");

        String said = store.minos(1, store.run());

        assertTrue(said.contains("returned \"junk\" for a key that was never written"), said);
    }
}
