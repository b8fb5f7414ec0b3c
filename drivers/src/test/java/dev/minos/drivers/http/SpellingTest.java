package dev.minos.drivers.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;

final class SpellingTest {
    @Test
    void findsOneEditInQueriesBodiesAndHeaders() {
        assertEquals(new Spelling.Typo("consistant", "consistent"), Spelling.find("?consistant"));
        assertEquals(new Spelling.Typo("stong", "strong"), Spelling.find("?level=stong"));
        assertEquals(new Spelling.Typo("serializabel", "serializable"), Spelling.find("{\"serializabel\":true}"));
        assertEquals(new Spelling.Typo("Consitency", "consistency"), Spelling.find("X-ReadConsitency all"));
    }

    @Test
    void acceptsRealWords() {
        assertNull(Spelling.find("?level=strong&type=string&state=1&linearisable&consistently&store=x"));
        assertNull(Spelling.find("[[\"SELECT v FROM kv WHERE k = ?\", {key|json}]]"));
    }
}
