package dev.minos.drivers.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class TemplateTest {
    @Test
    void onlyPlacesAreFilledAndValuesStayText() {
        Map<String, String> values = Map.of("key", "$1\\{key}", "value", "é");

        assertEquals("{$1\\{key}w6k=:{}{\"a\"}{key{", new Template("{{key}{value|base64}:{}{\"a\"}{key{").fill(values));
        assertEquals("/a/0", new Template("/a/0").fill(values));
        assertThrows(IllegalArgumentException.class, () -> new Template("{other}").fill(values));
    }
}
