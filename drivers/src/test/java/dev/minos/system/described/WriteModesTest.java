package dev.minos.system.described;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.DrivenSystem;
import dev.minos.system.internal.spi.WriteModes;
import dev.minos.yaml.FileMistakeException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WriteModesTest {
    private static final String FILE = """
            name: mine
            description: A store.
            driver: process
            endpoints: {n1: '127.0.0.1:1'}
            client: {command: [client], environment: {W: majority}}
            write-modes:
              majority: {guarantee: durable}
            """;

    @Test
    void aModeNeedsOnlyTheKeysThatItChanges() {
        String text = FILE + "  w1: {guarantee: none, client: {environment: {W: '1'}}}\n";
        assertEquals(
                List.of(new WriteModes.Mode("majority", true), new WriteModes.Mode("w1", false)),
                new DrivenSystem(SystemFile.parse("mine.yaml", text)).writeModes());
    }

    @Test
    void aModeCanRemoveAKeyToUseAnotherHttpMethod() {
        String text = """
                name: mine
                description: A store.
                endpoints: {n1: '127.0.0.1:1'}
                status: {get: /status}
                requests:
                  read:
                    consistent: {get: '/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}
                  write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
                write-modes:
                  queued: {guarantee: none, requests: {write: {put: null, post: '/queue/{key}'}}}
                """;
        assertEquals(
                List.of(new WriteModes.Mode("queued", false)),
                new DrivenSystem(SystemFile.parse("mine.yaml", text)).writeModes());
        assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", text.replace("put: null, ", "")));
    }

    @Test
    void aMistakeIsReportedAtTheModesLine() {
        assertMistake("w1: {}", "needs a 'guarantee'");
        assertMistake("w1: {guarantee: safe}", "'safe' is not a valid value");
        assertMistake("../w1: {guarantee: none}", "not a valid name");
        assertMistake("w1: {guarantee: none, session: x}", "Unknown key 'session'");
        assertMistake("w1: {guarantee: none, client: {environment: {W: '{w}'}}}", "'{w}' is not available");
    }

    private static void assertMistake(String mode, String expected) {
        String message = String.valueOf(
                assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", FILE + "  " + mode))
                        .getMessage());
        assertTrue(message.startsWith("mine.yaml:8") && message.contains(expected), message);
    }
}
