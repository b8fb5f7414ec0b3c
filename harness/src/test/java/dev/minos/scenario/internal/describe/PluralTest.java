package dev.minos.scenario.internal.describe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class PluralTest {
    @Test
    void onlyOneTakesTheSingular() {
        assertEquals("0 keys", Plural.count(0, "key"));
        assertEquals("1 key", Plural.count(1, "key"));
        assertEquals("2 earlier changes", Plural.count(2, "earlier change"));
    }

    @Test
    void onlyAGroupedCountSeparatesThousands() {
        assertEquals("1200 keys", Plural.count(1_200, "key"));
        assertEquals("1,200 keys", Plural.groupedCount(1_200, "key"));
        assertEquals("1 key", Plural.groupedCount(1, "key"));
    }
}
