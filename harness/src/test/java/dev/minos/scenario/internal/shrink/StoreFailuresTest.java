package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoreFailuresTest {
    private static FailureKind exit(String lastLine) {
        String sentence = "node n1 crashed with exit code 1 (the end of its log: " + lastLine + ")";
        return StoreFailures.kinds(List.of(sentence), Path.of("nodes")).get(0);
    }

    @Test
    void exitsAreToldApartByTheReasonThatTheyLog() {
        FailureKind silent = exit("serving clients");
        FailureKind refusal = exit("745:M bad format in log.1");

        assertEquals(silent, exit("taking a snapshot"));
        assertEquals(refusal, exit("802:M bad format in log.2"));
        assertNotEquals(silent, refusal);
        assertNotEquals(refusal, exit("checksum mismatch"));
        assertTrue(silent.isCrash() && refusal.isCrash());
    }

    private static String titleAfter(String log, Path nodes) throws IOException {
        Files.writeString(Files.createDirectories(nodes.resolve("n1")).resolve("node.log"), log);
        return StoreFailures.kinds(List.of("node n1 exited with code 1"), nodes)
                .get(0)
                .description();
    }

    @Test
    void aJavaNodeThatExitsIsKnownByTheRootCauseOfItsLastStackTrace(@TempDir Path nodes) throws IOException {
        String trace = """
                java.lang.RuntimeException: Unable to run
                \tat a.Peer.start(Peer.java:12)
                Caused by: java.io.IOException: No snapshot found
                \tat a.Log.restore(Log.java:291)
                \t... 4 more
                """;
        String farewell = "ERROR Exiting\n";
        String title = "a node exits with code 1: ";

        assertEquals(title + "java.io.IOException: No snapshot found", titleAfter(trace, nodes));
        assertEquals(title + "java.io.IOException: No snapshot found", titleAfter(trace + farewell, nodes));
        assertEquals(title + "ERROR Exiting", titleAfter(trace + "serving\n".repeat(5) + farewell, nodes));
    }
}
