package dev.minos.drivers.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.system.Capability;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RedisKindTest {
    private static final String GOOD = """
            primary: role
            requests:
              read:
                stale:
                  commands: GET {key}
              write:
                commands:
                  - SET {key} {value}
                  - WAIT 1 100
              cas:
                commands: ['WATCH {key}', 'GET {key}', MULTI, 'SET {key} {value}', EXEC]
            errors: [{contains: quota, means: fail}]
            """;

    private static Driver read(String text) {
        DriverKind kind = RedisKind.KIND;
        return kind.read(YamlMap.parse("t.yaml", text), new NodeShape(kind.ports(), List.of("host")));
    }

    @Test
    void capabilitiesFollowTheRequests() {
        assertEquals(Set.of(Capability.CAS, Capability.LEADER), read(GOOD).capabilities());
        assertEquals(
                Set.of(Capability.CAS, Capability.TRANSACTIONS),
                read(GOOD.replace("role", "none").replace("  cas:", "  transaction: {}\n  cas:"))
                        .capabilities());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '^', quoteCharacter = '`', textBlock = """
                    primary: role    ^ primary: roll                   ^ 1  ^ Did you mean 'role'?
                    primary: role    ^ primary: sentinel               ^ 1  ^ 'sentinel' is missing.
                    primary: role    ^ sentinel: {name: m}             ^ 1  ^ 'sentinel' needs 'port'
                    primary: role    ^ sentinel: {name: m, port: s}    ^ 1  ^ There is no port 's'.
                    primary: role    ^ join: REPLICAOF {hots}          ^ 1  ^ Did you mean 'host'?
                    s: GET {key}     ^ s: GET key                      ^ 5  ^ does not include {key}
                    s: GET {key}     ^ s: []                           ^ 5  ^ 'commands' is empty.
                    s: GET {key}     ^ s: '{key}'                      ^ 5  ^ must begin with its name
                    s: GET {key}     ^ s: EVAL "return {key}" 1 {key}  ^ 5  ^ not filled inside a script
                    WAIT 1 100       ^ WAIT "1 100                     ^ 9  ^ must end with the same quote
                    WAIT 1 100       ^ MULTI                           ^ 7  ^ one EXEC after it
                    'GET {key}', MUL ^ MUL                             ^ 11 ^ must either pass {expected}
                    'WATCH {key}',   ^ ``                              ^ 11 ^ must either pass {expected}
                    cas:             ^ release:                        ^ 11 ^ '{value}' is not available here
                    contains: quota  ^ contains: ''                    ^ 12 ^ would match every error
                    means: fail      ^ means: ok                       ^ 12 ^ 'ok' is not a valid value
                    """)
    void mistakesAreReportedWithTheirLine(String right, String wrong, int line, String sentence) {
        String message = String.valueOf(assertThrows(FileMistakeException.class, () -> read(GOOD.replace(right, wrong)))
                .getMessage());
        assertTrue(message.startsWith("t.yaml:" + line + ": ") && message.contains(sentence), message);
    }

    @Test
    void locksNeedACasThatCreates() {
        String locks = GOOD.replace("  cas:", """
                  acquire: {commands: 'FCALL lock 1 {key} {value} {ttl-ms}'}
                  release: {commands: 'FCALL unlock 1 {key} {version}'}
                  cas:
                """.stripTrailing());
        assertTrue(read(locks).creates());
        String serverSide = locks.replace("'SET {key} {value}'", "'SET {key} {value} IFEQ {expected}'");
        assertEquals(
                "t.yaml:10: Locks also need the request 'create', such as 'SET {key} {value} NX'.",
                assertThrows(FileMistakeException.class, () -> read(serverSide)).getMessage());
    }

    @Test
    void credentialsAreMasked() {
        assertEquals("auth ***", RedisCommand.of("auth", "me", "secret").shown());
        assertEquals(
                "HELLO 2 AUTH ***",
                RedisCommand.of("HELLO", "2", "AUTH", "me", "x").shown());
        assertEquals(
                "CONFIG SET masterauth ***",
                RedisCommand.of("CONFIG", "SET", "masterauth", "x").shown());
        assertEquals("SET \"a b\" \"\"", RedisCommand.of("SET", "a b", "").shown());
    }
}
