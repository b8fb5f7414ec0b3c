package dev.minos.drivers.external;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.fault.Fault;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.system.described.SystemFileTest;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FaultCommandFileTest {
    private static final String FILE = """
            name: mine
            description: A store.
            endpoints: {n1: 'a:1', n2: 'b:1', n3: 'c:1'}
            faults: {%s}
            status: {get: /}
            requests:
              read: {consistent: {get: '/{key}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}}
              write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
            """;
    private static final String KILL = "kill: [k, '{id}'], start: [s]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            timeout: 1s                                    | Give 'kill' and 'start'
            kill: [k, '{id}']                              | 'kill' needs 'start' too
            resume: [r]                                    | 'resume' needs 'pause' too
            kill: [k], start: [s]                          | is the same for two nodes
            kill: [k, '{peer-id}'], start: [s]             | peer-id
            kill: [], start: [s]                           | kill
            KILL, reboot: [r]                              | reboot
            KILL, timeout: 0s                              | timeout
            KILL, nodes: {n1: {pod: a}}                    | n2
            KILL, nodes: {n1: {id: a}}                     | already exists
            partition: [p, '{id}'], heal: [h, '{peer-id}'] | only if 'partition' does
            partition: [p, '{id}'], heal: [h], reaches: [r] | must name the peer
            """)
    void aMistakeIsNamedWithItsLine(String faults, String words) {
        String message = mistake(FILE.formatted(faults.replace("KILL", KILL)));

        assertTrue(message.startsWith("mine.yaml:4") && message.contains(words), message);
    }

    @Test
    void faultsNeedEndpointsWithTheNamesOfScenarios() {
        String file = FILE.formatted(KILL);

        assertTrue(mistake(file.replace("n2:", "db2:")).contains("name the endpoints n1, n2, n3"));
        assertTrue(
                mistake(file.replaceFirst("endpoints.*", "command: [x]")).contains("applies to an external cluster"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            KILL                                          | restart leader   | possible
            KILL                                          | kill first-leader | possible
            KILL                                          | pause n1         | 'pause' and 'resume'
            KILL                                          | wipe n1          | cannot be injected
            KILL                                          | kill n4          | does not apply
            partition: [p, '{id}'], heal: [h]             | isolate leader   | possible
            partition: [p, '{id}'], heal: [h]             | partition bridge | names a peer
            partition: [p, '{id}', '{peer-id}'], heal: [h] | cut n1>n2       | 'reaches'
            partition: [p, '{id}', '{peer-id}'], heal: [h], reaches: [r, '{peer-id}'] | cut it>follower-1 | possible
            """)
    void theCommandsDecideWhichFaultsArePossible(String faults, String fault, String words) {
        SystemDescription description = SystemFile.parse("mine.yaml", FILE.formatted(faults.replace("KILL", KILL)));

        String obstacle = Objects.requireNonNullElse(description.faultObstacle(Fault.parse(fault)), "possible");
        assertTrue(obstacle.contains(words), obstacle);
    }

    @Test
    void theSchemaHasTheSameKeys() throws IOException {
        JsonNode schema = new ObjectMapper()
                .readTree(Path.of("../systems/system.schema.json").toFile());

        assertEquals(Set.copyOf(FaultCommandReader.KEYS), SystemFileTest.names(schema.at("/properties/faults")));
    }

    private static String mistake(String file) {
        return String.valueOf(assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", file))
                .getMessage());
    }
}
