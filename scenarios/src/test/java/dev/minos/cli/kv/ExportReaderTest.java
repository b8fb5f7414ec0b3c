package dev.minos.cli.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.cli.support.UnreadableInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExportReaderTest {
    /** Each character stands for one byte. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"value\":\"\u00c0\u00af\" | not valid UTF-8",
                "\"value\":\"\",\"expires\":\"9999-12-31T00:00:00Z\" | \"expires\" is more than ten years from now",
                "\"value\":\"\",\"expires\":\"+999999999-01-01T00:00:00Z\" | \"expires\" is more than ten years from now"
            })
    void aBadLineIsFoundBeforeTheFirstWrite(String fields, String message, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("keys"),
                "{\"key\":\"\u00c3\u00a9\",\"value\":\"\"}\r\n{\"key\":\"b\"," + fields + "}\n",
                StandardCharsets.ISO_8859_1);

        UnreadableInputException refused =
                assertThrows(UnreadableInputException.class, () -> ExportReader.validate(file, "keys", item -> {}));

        assertEquals("keys:2: " + message + ". Nothing was imported.", refused.getMessage());
    }
}
