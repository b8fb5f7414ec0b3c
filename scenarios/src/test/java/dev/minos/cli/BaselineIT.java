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
                honest = respond
                def respond(handler, status, body):
                    is_measured = status == 404 and 'baseline' in handler.path
                    honest(handler, *((200, b'junk') if is_measured else (status, body)))""", "");

        String said = store.minos(1, store.run());

        String wrong = "returned \"junk\" for a key that was never written";
        assertTrue(said.contains(wrong), said);
        String probed = store.minos(0, "probe" + store.system());
        assertTrue(probed.contains(wrong) && probed.contains("1 warning"), probed);
    }
}
