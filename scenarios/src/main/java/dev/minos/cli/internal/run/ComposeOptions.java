package dev.minos.cli.internal.run;

import dev.minos.cli.UsageException;
import dev.minos.scenario.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that run a system in the containers of a Compose project; a mixin of commands. */
public final class ComposeOptions {
    private static final String FILE = "--compose=";
    private static final String NODE = "--compose-nodes=";

    @Option(
            names = "--compose",
            paramLabel = "FILE",
            description =
                    "Run the nodes as a private copy of this Compose project; repeatable (docs/guides/compose.md).")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--compose-nodes",
            paramLabel = "SERVICE[:PORT],...",
            split = ",",
            hideParamSyntax = true,
            description = "Services that are the nodes, and their client ports. Default: found in the project.")
    private List<String> nodes = new ArrayList<>();

    /** The store in containers if the options ask for that; otherwise the store itself. */
    public SystemChoice around(SystemChoice store) throws IOException {
        if (files.isEmpty()) {
            if (!nodes.isEmpty()) {
                throw new UsageException("--compose-nodes requires --compose.");
            }
            return store;
        }
        for (Path file : files) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new UsageException("There is no file " + file + ".");
            }
        }
        List<String> arguments = Stream.concat(
                        files.stream().map(file -> FILE + file.toAbsolutePath()),
                        nodes.stream().map(node -> NODE + node))
                .toList();
        return ComposeChoice.of(store, files, nodes, arguments);
    }

    /** The same for a recorded run, whose own options apply where none are given. */
    SystemChoice around(SystemChoice store, RunDirectory run) throws IOException {
        if (files.isEmpty() && Files.exists(run.compose())) {
            List<String> lines = Files.readAllLines(run.compose());
            files = values(lines, FILE).stream().map(Path::of).toList();
            nodes = nodes.isEmpty() ? values(lines, NODE) : nodes;
        }
        return around(store);
    }

    private static List<String> values(List<String> lines, String option) {
        return lines.stream()
                .filter(line -> line.startsWith(option))
                .map(line -> line.substring(option.length()))
                .toList();
    }
}
