package dev.minos.history.internal.column;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.edn.FormScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedStepsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[[:r 1 nil] [:append -7 300]\n[:r :k [1 -2 999999999999999999]] [:r \"k\" []]]",
                "[[:r 1 [1\n:a]] [:w [1 2] [[:r 1 2]]] [:r 1 (1 2)]]",
                "[[:r 1 2]\n[:r 1]]",
                "[[:r 1 2] [:w 1 2 3]]",
                "[[:r 1 2] [:read 1 2]]",
                "[[\"r\" 1 2]]",
                "[]"
            })
    void scanningAndStoringKeepTheValue(String text) throws IOException {
        Object expected = new EdnReader(text).next();
        FormScanner scanner = new FormScanner(FormScanner.Syntax.EDN);
        scanner.reset(text.getBytes(StandardCharsets.UTF_8), 0, text.length());
        Object scanned = scanner.value();
        assertEquals(expected, scanned);
        assertEquals(text.lines().count() - 1, scanner.lineEnds());
        byte[] encoded = ValueCodec.encode(scanned);
        assertArrayEquals(ValueCodec.encode(expected), encoded);
        assertEquals(expected, ValueCodec.decode(encoded, 0, encoded.length));
    }

    @Test
    void wholeNumbersOfAnyTypeAndSizeSurvive() {
        byte[] encoded = ValueCodec.encode(List.of(List.of("r", 1, List.of(Long.MAX_VALUE, Long.MIN_VALUE, 3))));
        Object decoded = assertInstanceOf(PackedSteps.class, ValueCodec.decode(encoded, 0, encoded.length));
        assertEquals(List.of(List.of("r", 1L, List.of(Long.MAX_VALUE, Long.MIN_VALUE, 3L))), decoded);
    }
}
