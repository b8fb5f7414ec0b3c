package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades a small store to a copy of itself, and to a build that cannot read its journal. */
final class UpgradeIT {
    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void install() throws Exception {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
        String store =
                Files.readString(Path.of(Objects.requireNonNull(getClass().getResource("journal_store.py"))
                        .toURI()));
        Files.writeString(directory.resolve("old.py"), store);
        Files.writeString(directory.resolve("compatible.py"), store);
        // It separates key and value with '=', and skips other lines.
        Files.writeString(
                directory.resolve("incompatible.py"),
                store.replace("' ', 1) for line in journal", "'=', 1) for line in journal if '=' in line")
                        .replace("{self.path} {", "{self.path}={"));
        Files.writeString(directory.resolve("system.yaml"), """
                name: journal
                description: Appends each write to a journal.
                nodes: 1
                command: [python3, '@/old.py', '{http}', '{data}', fsync]
                upgrade: {to: compatible.py, replaces: '@/old.py'}
                status: {get: /}
                requests:
                  write: {put: '/{key}', body: '{value}', answers: [{status: 200, means: ok}]}
                  read:
                    consistent: {get: '/{key}', answers: [{status: 404, means: absent}, {status: 200, means: ok}]}
                """.replace("@", directory.toString()));
    }

    private Shell.Said run(String fault, String rest) throws Exception {
        Files.writeString(directory.resolve("once.yaml"), """
                name: once
                description: One fault.
                nodes: 1
                workload: {keys: 30, clients: [{count: 2, rate: 50, mix: {write: 1, consistent-read: 1}}]}
                node-options: {upgrade-to: ''}
                warm-up: 500ms
                plan: ['500ms +200ms %s']
                quiet: 1s
                expect: {consistent: linearizable}
                """.formatted(fault));
        return new Shell(directory).run("./minos run once.yaml --system system.yaml " + rest);
    }

    private static void assertSaid(int code, String text, Shell.Said said) {
        assertEquals(code, said.code(), said.text());
        assertTrue(Printed.withVerdicts(said.text()).replaceAll("\\s+", " ").contains(text), said.text());
    }

    @ParameterizedTest
    @TakesLong
    @CsvSource(delimiter = '|', textBlock = """
            upgrade n1   | ''                  | 0  | Passed
            pause n1     | ''                  | 2  | was seen to run the second build
            downgrade n1 | ''                  | 64 | downgrade: true
            upgrade n1   | --upgrade-to old.py | 64 | that the nodes start with
            """)
    void onlyARealUpgradePasses(String fault, String options, int code, String text) throws Exception {
        assertSaid(code, text, run(fault, options));
    }

    @Test
    @TakesLong
    void anIncompatibleFormatFailsAndSoDoesItsReplayFromAnotherDirectory() throws Exception {
        assertSaid(1, "Failed: an acknowledged write", run("upgrade n1", "--upgrade-to incompatible.py"));
        assertSaid(1, "1 of 1 replay failed", new Shell(directory).run("cd runs && ../minos replay latest --times 1"));
    }
}
