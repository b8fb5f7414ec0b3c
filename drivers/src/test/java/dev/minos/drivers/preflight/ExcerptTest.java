package dev.minos.drivers.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class ExcerptTest {
    @Test
    void aRecordedErrorHasNoPartOfAWord() {
        String start = "x".repeat(190);

        assertEquals("HTTP 401: " + start + " short", Excerpt.ofError(401, start + " short"));
        assertEquals("HTTP 401: " + start + "... (206 characters)", Excerpt.ofError(401, start + " a-long-password"));
    }
}
