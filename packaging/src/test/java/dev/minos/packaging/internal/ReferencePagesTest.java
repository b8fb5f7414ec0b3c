package dev.minos.packaging.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.ShippedSystems;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.file.Drivers;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.testbed.builtin.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Holds the tables of the scenario and system references to the schemas and to what is built in. */
final class ReferencePagesTest {
    private static final Path SCENARIOS = Path.of("../docs/reference/scenario.md");
    private static final Path SYSTEMS = Path.of("../docs/reference/system.md");
    private static final String SYSTEM_SCHEMA = "../systems/system.schema.json";

    @Test
    void theScenarioPageHasExactlyTheKeysOfTheSchema() throws IOException {
        assertListed(
                keys(schema("../scenarios/src/main/resources/dev/minos/scenarios/scenario.schema.json")),
                SCENARIOS,
                "key");
    }

    @Test
    void theSystemPageHasExactlyTheKeysOfTheSchema() throws IOException {
        JsonNode schema = schema(SYSTEM_SCHEMA);
        schema.at("/properties/driver/enum")
                .forEach(driver -> ((ObjectNode) schema.path("$defs")).remove(driver.asText()));
        assertListed(keys(schema), SYSTEMS, "key");
    }

    @Test
    void eachDriverHasAPageWithExactlyTheKeysOfItsDefinition() throws IOException {
        JsonNode definitions = schema(SYSTEM_SCHEMA).path("$defs");
        List<String> drivers = Drivers.ALL.stream().map(DriverKind::name).toList();
        assertListed(drivers, SYSTEMS, "driver");
        for (String driver : drivers) {
            assertListed(keys(definitions.path(driver)), SYSTEMS.resolveSibling("drivers/" + driver + ".md"), "key");
        }
    }

    @Test
    void thePagesListWhatIsBuiltIn() throws IOException {
        assertListed(ShippedSystems.names(), Path.of("../systems/README.md"), "shipped system");
        assertListed(
                WorkloadKinds.load().usable().stream().map(WorkloadKind::word).toList(), SCENARIOS, "kind");
        assertListed(Catalogue.suites().stream().map(Suite::name).toList(), SCENARIOS, "suite");
        String page = Files.readString(SCENARIOS);
        assertEquals(
                List.of(),
                Catalogue.scenarios().stream()
                        .map(Scenario::name)
                        .filter(name -> !page.contains("`" + name + "`"))
                        .toList(),
                "scenarios missing from " + SCENARIOS);
    }

    private static void assertListed(List<String> expected, Path page, String heading) throws IOException {
        assertFalse(expected.isEmpty());
        List<String> missing = new ArrayList<>(expected);
        List<String> unknown = new ArrayList<>();
        for (String name : Markdown.read(page).firstColumn(heading)) {
            if (!missing.remove(name)) {
                unknown.add(name);
            }
        }
        assertEquals(List.of(), missing, "missing from the '" + heading + "' tables of " + page);
        assertEquals(List.of(), unknown, "unknown or repeated in the '" + heading + "' tables of " + page);
    }

    private static JsonNode schema(String file) throws IOException {
        return new ObjectMapper().readTree(Path.of(file).toFile());
    }

    /** Nested keys as {@code outer.inner}. Keys of shared definitions occur in many places, and have no prefix. */
    private static List<String> keys(JsonNode schema) {
        Set<String> shared = new HashSet<>();
        schema.path("$defs").forEach(definition -> shared.addAll(keys(definition, "")));
        List<String> keys = keys(schema, "");
        keys.addAll(shared);
        return keys;
    }

    private static List<String> keys(JsonNode schema, String prefix) {
        List<String> keys = schema.has("items") ? keys(schema.path("items"), prefix) : new ArrayList<>();
        for (var property : schema.path("properties").properties()) {
            keys.add(prefix + property.getKey());
            keys.addAll(keys(property.getValue(), prefix + property.getKey() + "."));
        }
        return keys;
    }
}
