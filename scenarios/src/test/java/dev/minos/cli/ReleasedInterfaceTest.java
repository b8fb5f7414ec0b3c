package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.command.Subcommands;
import dev.minos.kv.NodeMain;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The commands, flags, HTTP routes and request parameters of every release still exist. */
final class ReleasedInterfaceTest {
    private final Set<String> offered = new HashSet<>();

    @Test
    void nothingWasRemoved() throws IOException {
        List<String> released = Files.readAllLines(StoredFilesIT.RECORDS.resolve("interface.txt"));
        assertTrue(released.containsAll(List.of("minos run --seed", "GET /key/{key}")), "an incomplete record");

        addCommand("minos", Subcommands.addAllTo(new CommandLine(new Main())));
        addRoutes();

        assertEquals(
                List.of(),
                released.stream().filter(line -> !offered.contains(line)).toList());
    }

    private void addCommand(String name, CommandLine command) {
        offered.add(name);
        command.getCommandSpec().optionsMap().keySet().forEach(flag -> offered.add(name + " " + flag));
        command.getSubcommands().forEach((word, child) -> addCommand(name + " " + word, child));
    }

    private void addRoutes() throws IOException {
        try (InputStream in = NodeMain.class.getResourceAsStream("http/openapi.json")) {
            for (Map.Entry<String, JsonNode> path :
                    new ObjectMapper().readTree(in).path("paths").properties()) {
                for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                    String route = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                    offered.add(route);
                    for (JsonNode parameter : method.getValue().path("parameters")) {
                        offered.add(route + " " + parameter.path("name").asText());
                    }
                }
            }
        }
    }
}
