package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Compose projects without an engine. */
final class Projects {
    private Projects() {}

    /** Of a store named etcd, with the file in this directory. */
    static ProjectLayout layout(Path directory, String yaml, String... nodes) throws IOException {
        return new ProjectLayout(
                roles(directory, yaml), new ProjectLayout.Store("etcd", Map.of("http", 2379), List.of(nodes)));
    }

    static Roles roles(Path directory, String yaml) throws IOException {
        Path file = Files.writeString(directory.resolve("compose.yaml"), yaml);
        ObjectNode root =
                Engine.JSON.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
        return new Roles(new ComposeFile(file, root), Map.of());
    }
}
