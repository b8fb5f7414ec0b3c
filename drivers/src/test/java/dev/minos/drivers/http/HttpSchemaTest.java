package dev.minos.drivers.http;

import static dev.minos.system.described.SystemFileTest.names;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.system.ReadMode;
import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HttpSchemaTest {
    @Test
    void theSchemaNamesWhatTheReaderReads() throws IOException {
        JsonNode schema = new ObjectMapper()
                .readTree(new File("../systems/system.schema.json"))
                .at("/$defs/http");
        JsonNode terms = schema.path("$defs");
        assertEquals(Set.copyOf(RequestReader.REQUEST), names(terms.path("request")));
        Set<String> ask = new HashSet<>(names(terms.path("request")));
        ask.addAll(names(terms.path("ask")));
        assertTrue(ask.remove("before"));
        assertEquals(Set.copyOf(RequestReader.ASK), ask);
        assertEquals(Set.copyOf(OperationReader.REQUESTS), names(schema.at("/properties/requests")));
        assertEquals(Set.copyOf(OperationReader.MEMBERS), names(schema.at("/properties/members")));
        assertEquals(Set.copyOf(OperationReader.PARTS), names(terms.at("/transaction/properties/parts")));
        assertEquals(Set.copyOf(RequestReader.STATUS), names(schema.at("/properties/status")));
        assertEquals(Set.copyOf(RequestReader.RULE), names(terms.path("rule")));
        assertEquals(Set.copyOf(ReadMode.STANDARD_NAMES), names(schema.at("/properties/requests/properties/read")));
        for (ResponseRule.Meaning meaning : ResponseRule.Meaning.values()) {
            assertTrue(terms.at("/rule/properties/means/enum").toString().contains('"' + meaning.text() + '"'));
        }
    }
}
