package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stores around their death and their start. */
final class StoreStartIT {
    private static final String ALLOW = "log: {allow: [{line: in use, because: its lock expires, faults: [kill]}]}\n";
    private static final String ONCE = "if restarted and not os.path.exists('tried'): open('tried', 'w'); ";

    private ScriptedStore store = new ScriptedStore(Path.of(""));

    @BeforeEach
    void place(@TempDir Path directory) {
        store = new ScriptedStore(directory);
    }

    @Test
    @TakesLong
    void aNodeThatRefusesToStartWithAnAllowedLineIsStartedAgain() throws Exception {
        store.write(ONCE + "raise RuntimeError('the directory is in use')", ALLOW);

        String said = store.minos(0, store.run());

        assertTrue(said.contains("the directory is in use"), said);
    }

    @Test
    void anAllowedLineExcusesNoOtherReason() throws Exception {
        store.write(ONCE + "print('the directory is in use'); sys.exit('the journal is damaged')", ALLOW);

        assertTrue(store.minos(1, store.run()).contains("crashed"));
    }

    @Test
    @TakesLong
    void aNodeThatRefusesBeyondTheDeadlineFails() throws Exception {
        store.write("if restarted: sys.exit('the directory is in use')", ALLOW);

        String said = store.minos(1, store.run());

        assertFalse(said.contains("crashed"), said);
    }

    @Test
    void aBodyThatEndsWithTheConnectionOfAKilledNodeShowsNothing() throws Exception {
        store.write("""
                def respond(handler, status, body):
                    handler.wfile.write(b'HTTP/1.0 %d X\\r\\n\\r\\n' % status)
                    if body and not restarted: time.sleep(60)
                    handler.wfile.write(body)""", "");

        assertFalse(store.minos(0, store.run()).contains("violation"));
    }

    @Test
    void aSearchKeepsTheLogsAndTheWholeMessageOfAFailedStart() throws Exception {
        store.write("print('waiting ' * 20 + 'for the licence'); time.sleep(60)", "start-within: 1s\n");

        store.minos(3, store.search());

        String page = Files.readString(store.runs().resolve("latest/report.html"));
        Matcher logs = Pattern.compile("logs are in (\\S+)\\.").matcher(page);
        assertTrue(page.contains("end of node.log") && logs.find(), page);
        assertTrue(Files.exists(Path.of(logs.group(1), "n1/node.log")), logs.group());
    }
}
