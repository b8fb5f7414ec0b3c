package dev.minos.drivers.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.system.Capability;
import dev.minos.system.Port;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.yaml.FileMistakeException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of a system file that say how nodes start, whatever the driver. */
final class LaunchKeysTest {
    /** Six lines, with requests that nobody sends. */
    static final String BASE = """
            name: mine
            description: A store.
            status: {get: /status}
            requests:
              read: {stale: {get: '/{key}', answers: [{status: 200, means: ok}]}}
              write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
            """;

    private static SystemDescription with(String line) {
        return SystemFile.parse("mine.yaml", BASE + "command: [sh]\n" + line + "\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '^',
            quoteCharacter = '`',
            value = {
                "nodes: 0                        ^ expected at least 1",
                "nodes: 99                       ^ expected at most 15",
                "files: {../up: x}               ^ '../up' is not a path inside the node's directory",
                "files: {a/../../up: x}          ^ is not a path inside the node's directory",
                "files: {/absolute: x}           ^ is not a path inside the node's directory",
                "files: {'{id}.conf': x}         ^ is not a path inside the node's directory",
                "files: {node.log: x}            ^ Minos uses the name 'node.log'",
                "files: {data: x}                ^ Minos uses the name 'data'",
                "files: {a: x, a/b: y}           ^ 'a' is both a file and a directory",
                "files: {a: '{hom}'}             ^ Did you mean 'home'? For literal braces write {{hom}}.",
                "files: {a: '{id|ulr}'}          ^ There is no placeholder format 'ulr'",
                "init: []                        ^ 'init' is empty",
                "init: initdb -D here            ^ Write 'init' as a list",
                "init: [./setup]                 ^ must start with a program's name or absolute path",
                "processes: {command: [sh]}      ^ 'command' is not a valid name",
                "processes: {side: [sh, '{key}']} ^ '{key}' is not available here",
                "init: [sh, '{port}']            ^ The port numbers are {http-port}, {raft-port}.",
                "peers: {each: a, arguments: b}  ^ needs either 'each' or 'arguments'",
                "peers: {arguments: ['{data}']}  ^ '{data}' is not available here",
                "tls: {verify: false, ca: a.pem} ^ 'verify: false' cannot be combined",
                "stop: {signal: SIGKILL}         ^ 'SIGKILL' is not a stop signal",
                "stop: {within: 0s}              ^ 'within' must be between 1ms and 1h",
                "user: -x                        ^ '-x' is not the name of a user",
                "path: [bin]                     ^ starts with / or {here}",
                "path: ['/a:/b']                 ^ is one directory",
                "ready: [test, '{peers}']        ^ '{peers}' is not available here",
                "capabilities: [leader]          ^ or a command 'leads'",
                "capabilities: [failpoints]      ^ a SystemFactory class can provide it",
                "client: [python3]               ^ 'client' is a key of 'driver: process', but this file's driver is http",
            })
    void mistakesAreToldWithTheirLine(String line, String sentence) {
        String message = String.valueOf(
                assertThrows(FileMistakeException.class, () -> with(line)).getMessage());
        assertTrue(message.startsWith("mine.yaml:8: ") && message.contains(sentence), message);
    }

    @Test
    void thePlaceOfTheOptionsIsAnArgumentOfItsOwn() {
        String file = BASE + "options: {snapshot-every: ['-s', '{value}']}\ncommand: [sh, %s]\n";
        assertTrue(SystemFile.parse("mine.yaml", file.formatted("'{options}', last"))
                .options()
                .contains("snapshot-every"));
        FileMistakeException mistake = assertThrows(
                FileMistakeException.class, () -> SystemFile.parse("mine.yaml", file.formatted("'-x={options}'")));
        assertEquals("mine.yaml:8: '{options}' must be an argument of its own.", mistake.getMessage());
    }

    @Test
    void aFormOfTheElectionTimeoutGivesTheOption() {
        SystemDescription declared = with("election-timeout: {default: 1s..3s}");
        assertEquals(Duration.ofSeconds(1), declared.traits().electionTimeout());
        assertEquals(with("").options(), declared.options());
        assertNull(with("").traits().electionTimeout());
        assertTrue(with("election-timeout: {default: 1s}\nfiles: {a: '{election-min-ms}'}")
                .options()
                .contains("election-timeout"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            election-timeout: {default: 2s..1s}                   | is not an election timeout
            election-timeout: {default: 500}                      | is not an election timeout
            election-timeout: {tick: 0ms}                         | 'tick' is 0
            others: ['{election-min-ms}']                         | '{election-min-ms}' is not available here
            options: {election-timeout: ['{election-min-ticks}']} | '{election-min-ticks}' is not available here
            """)
    void aWrongElectionTimeoutIsAMistakeWithItsLine(String line, String sentence) {
        String message = String.valueOf(
                assertThrows(FileMistakeException.class, () -> with(line)).getMessage());
        assertTrue(message.startsWith("mine.yaml:8: ") && message.contains(sentence), message);
    }

    @Test
    void aCommandForLeadershipGivesTheCapability() {
        assertEquals(Set.of(), with("ready: ['true']").capabilities());
        assertEquals(Set.of(Capability.LEADER), with("leads: ['true']").capabilities());
    }

    @Test
    void portsMayBeNamedLikeThePlaceholdersHomeNumberAndIndex() {
        SystemDescription description =
                with("ports: {client: home, peer: [number, index]}\nothers: ['{first-number}']");
        assertEquals(List.of(Port.client("home"), Port.peer("number"), Port.peer("index")), description.ports());
    }

    @Test
    void everyProgramOfANodeMustBeInstalled() {
        for (String line : List.of("init: [minos-absent]", "processes: {a: [minos-absent]}", "ready: [minos-absent]")) {
            assertEquals(
                    "The program 'minos-absent', which mine needs, is not installed on this machine.",
                    with(line).obstacle());
        }
        assertEquals(
                "The program 'minos-absent', which mine needs, is not installed on this machine. (mine.yaml:7)",
                SystemFile.parse("mine.yaml", BASE + "command: [minos-absent]").obstacle());
        assertTrue(with("init: ['{home}/written-later']").isInstalled());
    }
}
