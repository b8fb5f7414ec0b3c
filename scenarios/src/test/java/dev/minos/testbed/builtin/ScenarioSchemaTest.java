package dev.minos.testbed.builtin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.ScenarioReader;
import dev.minos.scenario.internal.describe.file.ScheduleReader;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ScenarioSchemaTest {
    /** The published schema and the reader know the same words. */
    @Test
    void schemaNamesWhatTheReaderReads() throws IOException {
        JsonNode schema;
        try (InputStream in = Catalogue.class.getResourceAsStream("/dev/minos/scenarios/scenario.schema.json")) {
            schema = new ObjectMapper().readTree(in);
        }
        assertEquals(Set.copyOf(ScenarioReader.KEYS), names(schema.path("properties")));
        assertEquals(Set.copyOf(ScheduleReader.STEP_KEYS), names(schema.at("/properties/schedule/items/properties")));
        Set<String> workload = new HashSet<>(WorkloadKinds.COMMON_KEYS);
        Set<String> kinds = new HashSet<>();
        Set<String> expectations = new HashSet<>();
        for (WorkloadKind kind : WorkloadKinds.load().usable()) {
            workload.addAll(kind.settingKeys());
            kinds.add(kind.word());
        }
        for (Expectation expectation : Expectation.values()) {
            expectations.add(expectation.text());
        }
        assertEquals(workload, names(schema.at("/properties/workload/properties")));
        assertEquals(kinds, words(schema.at("/properties/workload/properties/kind/examples")));
        assertEquals(expectations, words(schema.at("/properties/expect/additionalProperties/examples")));
        String mix = schema.at("/properties/workload/properties/clients/items/properties/mix/patternProperties")
                .fieldNames()
                .next();
        for (String word : List.of(
                "default-read", "write", "delete", "cas", "add", "remove", "hold", "overstay", "watch", "other")) {
            assertTrue(word.matches(mix), word);
        }
        assertEquals(
                Set.copyOf(WorkloadReader.GROUP_KEYS),
                names(schema.at("/properties/workload/properties/clients/items/properties")));
    }

    private static Set<String> words(JsonNode array) {
        Set<String> words = new HashSet<>();
        array.forEach(word -> words.add(word.asText()));
        return words;
    }

    private static Set<String> names(JsonNode object) {
        Set<String> names = new HashSet<>();
        object.properties().forEach(property -> names.add(property.getKey()));
        return names;
    }
}
