package dev.minos.scenario.internal.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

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
}
