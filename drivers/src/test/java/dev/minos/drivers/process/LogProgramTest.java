package dev.minos.drivers.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.DrivenSystem;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.described.SystemFile;
import dev.minos.system.internal.spi.Logs;
import dev.minos.testing.TakesLong;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client program is a shell script that connects to nothing. Every log has the preflight's message at offset 7. */
final class LogProgramTest {
    private static final String SCRIPT = """
            while read -r line; do
              n=${line##*:}; n=${n%?}
              key=${line#*'"offsets":{'}; key=${key%%:*}
              case $line in
                *'"init"'*) body='"init_ok"' ;;
                *'"status"'*) body='"status_ok"' ;;
                *'"send"'*) body='"send_ok", "offset": '$OFFSET ;;
                *'"poll"'*) body='"poll_ok", "msgs": {'$key': [[7, 900]]}' ;;
                *) exit 1 ;;
              esac
              echo '{"in_reply_to": '$n', "type": '$body'}'
            done
            """;
    private static final String FILE = """
            name: mine
            description: A broker.
            driver: process
            endpoints: {n1: '127.0.0.1:1'}
            client: {command: [sh, '%s'], supports: [%s], environment: {OFFSET: '7'}}
            write-modes:
              weak: {guarantee: none, client: {environment: {OFFSET: '%d'}}}
            """;

    @TempDir
    private Path directory = Path.of("");

    private DrivenSystem system(String supports, int weakOffset) throws IOException {
        Path script = Files.writeString(directory.resolve("client.sh"), SCRIPT);
        return new DrivenSystem(SystemFile.parse("mine.yaml", FILE.formatted(script, supports, weakOffset)));
    }

    @Test
    void aSendInAWriteModeGoesToThatModesProgram() throws IOException {
        try (DrivenSystem system = system("log, log-only, status", 8);
                SystemClient client = system.client("n1", Duration.ofSeconds(30))) {
            assertEquals(7L, client.execute(new Logs.Send("k", 1, null)).data());
            assertEquals(8L, client.execute(new Logs.Send("k", 2, "weak")).data());
            assertEquals(
                    List.of(List.of(7L, 900L)),
                    client.execute(new Logs.Poll("k", 0, "consistent")).data());
            assertTrue(client.execute(new Request.Write("k", "v")).isUnsupported());
        }
    }

    @Test
    void thePreflightOfAProgramWithOnlyLogsAsksForNoKey() throws Exception {
        try (DrivenSystem system = system("log, log-only, status", 7)) {
            assertTrue(system.preflight(warning -> {}, () -> false));
        }
    }

    @Test
    @TakesLong
    void thePreflightFindsAnOffsetAtWhichNoPollHasTheMessage() throws Exception {
        try (DrivenSystem system = system("log, log-only, status", 8)) {
            String message = assertThrows(
                            DescriptionMismatchException.class, () -> system.preflight(warning -> {}, () -> false))
                    .getMessage();
            assertTrue(String.valueOf(message).contains("'weak' was acknowledged, but a poll does not"), message);
        }
    }

    @Test
    void aProgramWithOnlyLogsNeedsLogsAndAStatus() {
        for (String supports : List.of("log, log-only", "log-only, status")) {
            String message = assertThrows(FileMistakeException.class, () -> system(supports, 7))
                    .getMessage();
            assertTrue(String.valueOf(message).startsWith("mine.yaml:5: With 'log-only'"), message);
        }
    }
}
