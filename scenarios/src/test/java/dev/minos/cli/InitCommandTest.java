package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.support.ExitCode;
import dev.minos.scenario.ScenarioFile;
import dev.minos.system.Capability;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InitCommandTest {
    private final StringWriter output = new StringWriter();

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"system", "scenario"})
    void theSchemaLineNamesAFileBesideIt(String kind) throws IOException {
        assertEquals(0, init(kind, directory));

        String line =
                Files.readAllLines(directory.resolve("my-" + kind + ".yaml")).get(0);
        Path schema = directory.resolve(line.replace("# yaml-language-server: $schema=", ""));
        assertTrue(new ObjectMapper().readTree(schema.toFile()).has("properties"));
    }

    @ParameterizedTest
    @CsvSource({"mine, mine.yaml, mine", "My Test_2.yml, My Test_2.yml, my-test-2", "_.yaml, _.yaml, my-scenario"})
    void aScenarioIsValidAndNamedAfterItsFile(String argument, String file, String name) throws IOException {
        assertEquals(0, init("scenario", directory.resolve(argument)));

        assertEquals(name, ScenarioFile.read(directory.resolve(file)).name());
    }

    @Test
    void aSystemIsValidWithItsOptionalPartsToo() throws IOException {
        Path file = directory.resolve("store.yaml");
        assertEquals(0, init("system", file));
        assertFalse(SystemFile.read(file).capabilities().contains(Capability.CAS));

        String text = Files.readString(file);
        int optional = text.indexOf("  # delete:");
        Files.writeString(
                file,
                text.substring(0, optional) + text.substring(optional).replaceAll("(?m)^( *)# (?=\\w+:$| )", "$1"));
        SystemDescription system = SystemFile.read(file);
        assertTrue(system.capabilities().contains(Capability.CAS)
                && system.capabilities().contains(Capability.DELETE));
    }

    @Test
    void nothingIsOverwritten() throws IOException {
        Path file = Files.writeString(directory.resolve("old.yaml"), "mine");
        Path link = Files.createSymbolicLink(directory.resolve("link.yaml"), directory.resolve("absent"));
        Path schema = Files.writeString(directory.resolve("scenario.schema.json"), "{}");

        assertEquals(ExitCode.USAGE, init("scenario", file));
        assertEquals(ExitCode.USAGE, init("scenario", link));
        assertEquals(0, init("scenario", directory.resolve("new.yaml")));

        assertEquals("mine", Files.readString(file));
        assertEquals("{}", Files.readString(schema));
        assertFalse(Files.exists(directory.resolve("absent")));
        assertTrue(output.toString().contains("kept " + schema), output.toString());
    }

    private int init(String kind, Path file) {
        PrintWriter both = new PrintWriter(output, true);
        return Main.execute(both, both, "init", kind, file.toString());
    }
}
