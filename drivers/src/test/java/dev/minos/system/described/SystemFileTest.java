package dev.minos.system.described;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.file.Drivers;
import dev.minos.system.Capability;
import dev.minos.system.LogRules;
import dev.minos.system.ReadMode;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

public final class SystemFileTest {
    private static final Path SYSTEMS = Path.of("..", "systems");
    private static final String GOOD = """
            name: mine
            description: A store.
            command: [mine, '--id={id}', '--peers={peers}']
            peers: {each: '{id}={raft}'}
            status: {get: /status, leader: /leader}
            requests:
              read:
                stale:
                  get: '/kv/{key|url}'
                  answers:
                    - {status: 200, means: ok, value: /value}
              write:
                put: '/kv/{key|url}'
                body: '{value}'
                answers: [{status: 2xx, means: ok}]
            """;

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "rqlite", "raftdb"})
    void shippedFilesAreRead(String name) throws IOException {
        SystemDescription description = SystemFile.read(SYSTEMS.resolve(name + ".yaml"));
        assertEquals(name, description.name());
        assertTrue(
                Set.copyOf(description.readModes().stream().map(ReadMode::name).toList())
                        .contains("consistent"));
        assertTrue(description.needsNamespaces());
        assertFalse(description.isOnlyDriven());
    }

    @Test
    void whatASystemCannotDoIsKnown() {
        SystemDescription description = SystemFile.parse("mine.yaml", GOOD);
        assertEquals(
                Set.of("stale"),
                Set.copyOf(description.readModes().stream().map(ReadMode::name).toList()));
        assertFalse(description.capabilities().contains(Capability.DELETE));
        assertFalse(description.capabilities().contains(Capability.CAS));
        assertFalse(description.needsNamespaces());
        assertEquals("mine", description.program());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '^',
            value = {
                "description: A store.  ^ descripton: A store.  ^ 2 ^ Unknown key 'descripton'. Did you mean 'description'?",
                "'{id}={raft}'          ^ '{id}={raff}'         ^ 4 ^ The placeholder '{raff}' is not available here. Did you mean 'raft'?",
                "stale:                 ^ linearizable:         ^ 8 ^ The read mode 'linearizable' needs a 'guarantee'",
                "{key|url}              ^ {key|ulr}             ^ 9 ^ There is no placeholder format 'ulr'. Did you mean 'url'?",
                "value: /value          ^ value: value          ^ 11 ^ 'value' is not a JSON pointer",
                "means: ok, value       ^ means: okay, value    ^ 11 ^ 'okay' is not a valid value here. Did you mean 'ok'?",
                "status: 2xx            ^ status: 2             ^ 15 ^ '2' is not a valid status",
                "command: [             ^ endpoints: [          ^ 3 ^ 'endpoints' must be a map.",
                "put: '/kv              ^ put: 'kv             ^ 13 ^ A path must begin with '/'.",
                "put: '/kv/{key|url}'   ^ headers: {}           ^ 15 ^ Give one of get, put, post or delete, with the path.",
                "put: '/kv/{key|url}'   ^ put: '/kv/{Key}'      ^ 13 ^ This request does not include its key: add {key} to it.",
                "body: '{value}'        ^ body: '{ value }'     ^ 13 ^ This request does not include its value",
                "'{id}={raft}'          ^ '{id}={first-raft}'   ^ 4 ^ The placeholder '{first-raft}' is not available here.",
                "command: [mine         ^ command: [./mine      ^ 3 ^ which has no './mine'; use '{here}' for the directory",
                "name: mine             ^ name: My Store        ^ 1 ^ 'My Store' is not a valid name",
            })
    void mistakesAreToldWithTheirLine(String right, String wrong, int line, String sentence) {
        String text = GOOD.replace(right, wrong);
        FileMistakeException mistake =
                assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", text));
        String message = String.valueOf(mistake.getMessage());
        assertTrue(message.startsWith("mine.yaml:" + line + ": "), message);
        assertTrue(message.contains(sentence), message);
    }

    @Test
    void theProgramMayLieWhereMinosWasStarted() {
        SystemDescription description = SystemFile.parse("mine.yaml", GOOD.replace("[mine", "['{here}/mine'"));
        assertEquals(Path.of("").toAbsolutePath().resolve("mine").toString(), description.program());
    }

    @ParameterizedTest
    @CsvSource({"'status: 503', 1", "'status: 504', 1", "'status: 503, contains: no leader', 0", "'status: 400', 0"})
    void aFailRuleThatCanMatchATimeoutGetsAWarning(String condition, int count) throws IOException {
        List<String> warnings = new ArrayList<>();
        SystemFile.parse("mine.yaml", GOOD + "errors: [{" + condition + ", means: fail}]")
                .driver()
                .review(warnings::add);
        assertEquals(count, warnings.size(), warnings::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "rqlite", "raftdb", "pysyncobj", "mariadb", "postgres"})
    void shippedRulesGetNoWarning(String name) throws IOException {
        List<String> warnings = new ArrayList<>();
        SystemFile.read(SYSTEMS.resolve(name + ".yaml")).driver().review(warnings::add);
        assertEquals(List.of(), warnings);
    }

    @ParameterizedTest
    @CsvSource({"redis, REDIS", "redis, VALKEY", "redis-sentinel, REDIS", "redis-sentinel, VALKEY"})
    void aBugReportOfRedisOrValkeyIsACrash(String name, String server) throws IOException {
        LogRules log = SystemFile.read(SYSTEMS.resolve(name + ".yaml")).log();
        assertTrue(log.isCrash("=== " + server + " BUG REPORT START: Cut & paste ===", Set.of(), Set.of()));
    }

    @Test
    void whatTellsOfACrashIsAPattern() {
        String rules = "log: {crash: [dead], allow: [{line: 'dead code', because: it is only a name}]}\n";
        LogRules log = SystemFile.parse("mine.yaml", GOOD + rules).log();
        assertTrue(log.isCrash("node is dead", Set.of(), Set.of()));
        assertTrue(log.isCrash("panic: no memory", Set.of(), Set.of()));
        assertFalse(log.isCrash("removed dead code", Set.of(), Set.of()));
        FileMistakeException mistake = assertThrows(
                FileMistakeException.class, () -> SystemFile.parse("mine.yaml", GOOD + "log: {crash: '('}\n"));
        assertTrue(
                String.valueOf(mistake.getMessage()).contains("'(' is not a valid regular expression"),
                mistake::getMessage);
    }

    /** The published schema and the reader know the same words. */
    @Test
    void schemaNamesWhatTheReaderReads() throws IOException {
        JsonNode schema = new ObjectMapper()
                .readTree(SYSTEMS.resolve("system.schema.json").toFile());
        assertEquals(Set.copyOf(SystemFile.KEYS), names(schema));
        for (DriverKind kind : Drivers.ALL) {
            assertEquals(Set.copyOf(kind.keys()), names(schema.at("/$defs/" + kind.name())), kind.name());
            assertTrue(schema.at("/properties/driver/enum").toString().contains('"' + kind.name() + '"'));
        }
        for (String reference : schema.findValuesAsText("$ref")) {
            assertTrue(schema.at(reference.substring(1)).isObject(), reference);
        }
    }

    public static Set<String> names(JsonNode term) {
        return term.path("properties").properties().stream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Test
    void nodesAreStartedOrThereAndNotBoth() {
        String both = GOOD + "endpoints: {n1: 127.0.0.1:80}\n";
        assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", both));
        String driven = both.replaceFirst("command: .*\n", "").replaceFirst("peers: .*\n", "");
        assertTrue(SystemFile.parse("mine.yaml", driven).isOnlyDriven());
        FileMistakeException mistake = assertThrows(
                FileMistakeException.class, () -> SystemFile.parse("mine.yaml", driven + "again: [--rejoin]\n"));
        assertTrue(String.valueOf(mistake.getMessage()).contains("'again' applies to nodes that Minos starts"));
        String noPort = driven.replace("127.0.0.1:80", "127.0.0.1");
        assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", noPort));
    }
}
