package dev.minos.scenario;

import dev.minos.scenario.internal.describe.file.ScenarioReader;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.NodeOptionCheck;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Reads a scenario from YAML. The published schema is {@code scenario.schema.json}; what it cannot express is checked
 * here.
 */
public final class ScenarioFile {
    private ScenarioFile() {}

    /** Reads a scenario whose read modes may have any names. */
    public static Scenario read(Path file) throws IOException {
        return parse(file.toString(), YamlMap.textOf(file));
    }

    /**
     * Reads a scenario for a system with these read modes; a mode that is neither one of them nor a role is an error.
     */
    public static Scenario read(Path file, List<ReadMode> modes) throws IOException {
        return ScenarioReader.read(yaml(file), modes);
    }

    /**
     * Reads the scenario of a recorded run, whose flags may have removed nodes or time that its faults name or need.
     */
    public static Scenario readRecorded(Path file) throws IOException {
        return ScenarioReader.readRecorded(yaml(file));
    }

    /** Reads a scenario for Minos' own nodes, and rejects node options that they do not accept. */
    public static Scenario readForMinos(Path file) throws IOException {
        YamlMap yaml = yaml(file);
        Scenario scenario = ScenarioReader.read(yaml, ReadMode.STANDARD);
        ServiceLoader.load(NodeOptionCheck.class, ScenarioFile.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Minos' own nodes need dev.minos:scenarios"))
                .check(scenario.nodeOptions(), scenario.nodes(), yaml);
        return scenario;
    }

    /** Reads the {@code workload} section alone. */
    public static Workload workload(String file, String text) {
        return WorkloadReader.read(YamlMap.parse(file, text), null);
    }

    /** Reads a scenario from text; {@code file} is its name in messages. */
    public static Scenario parse(String file, String text) {
        return ScenarioReader.read(YamlMap.parse(file, text), null);
    }

    private static YamlMap yaml(Path file) throws IOException {
        return YamlMap.parse(file.toString(), YamlMap.textOf(file));
    }
}
