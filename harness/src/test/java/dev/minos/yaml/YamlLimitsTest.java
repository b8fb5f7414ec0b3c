package dev.minos.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

final class YamlLimitsTest {
    @Test
    void aFileMayHaveOneMebibyteEvenInOneLine(@TempDir Path directory) throws IOException {
        String value = "v".repeat((1 << 20) - "a: 1\nb: ".length());
        Path file = Files.writeString(directory.resolve("big.yaml"), "a: 1\nb: " + value);
        assertEquals(value, YamlMap.parse("big.yaml", YamlMap.textOf(file)).text("b"));
        Files.writeString(file, "a: 1\nb: v" + value);
        assertRefused(() -> YamlMap.textOf(file), "big.yaml:2", "1 MiB");
    }

    @Test
    void nestingEndsAtAHundredLevels() {
        assertTrue(YamlMap.parse("f", "a: " + "[".repeat(99) + "]".repeat(99)).has("a"));
        assertRefused(() -> YamlMap.parse("f", "a: 1\nb: " + "[".repeat(100) + "]".repeat(100)), "f:2", "100 levels");
        assertRefused(() -> YamlMap.parse("f", "a:\n" + "- ".repeat(20_000) + "b"), "f:2", "100 levels");
    }

    @Test
    void aliasesMayNeitherContainThemselvesNorMultiply() {
        assertEquals("1", YamlMap.parse("f", "a: &x {k: 1}\nb: *x").map("b").text("k"));
        assertRefused(() -> YamlMap.parse("f", "a: &x\n  b: *x"), "f:2", "nested");
        assertRefused(() -> YamlMap.parse("f", "a: &x [1]\nb: [" + "*x, ".repeat(1000) + "]"), "f:1", "aliases");
    }

    @Test
    void aMergeKeyAddsTheEntriesThatAMapLacks() {
        YamlMap merged = YamlMap.parse("f", "a: &x {k: 1, l: 2}\nb: {l: 3, <<: *x}\nc: <<")
                .map("b");
        assertEquals(List.of("1", "3", "f:1"), List.of(merged.text("k"), merged.text("l"), merged.location("k")));
        assertRefused(() -> YamlMap.parse("f", "a: 1\nb: {<<: 5}"), "f:2", "map");
        assertRefused(
                () -> YamlMap.parse("f", "a: &x {k: 1}\nb: {<<: *x, l: 1, l: 2}")
                        .map("b"),
                "f:2",
                "twice");
    }

    private static void assertRefused(Executable reading, String place, String reason) {
        String message =
                String.valueOf(assertThrows(FileMistakeException.class, reading).getMessage());
        assertTrue(message.contains(place) && message.contains(reason), message);
    }
}
