package dev.minos.cli.internal.run;

import dev.minos.cli.UsageException;
import dev.minos.scenario.RunDirectory;
import dev.minos.system.local.LocalCluster;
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
                    "Compose project that defines the nodes; repeatable. Minos runs a private copy (docs/guides/compose.md).")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--compose-nodes",
            paramLabel = "SERVICE[:PORT],...",
            split = ",",
            hideParamSyntax = true,
            description = "Services that are the nodes, and their client ports. Default: found in the project.")
    private List<String> nodes = new ArrayList<>();

    /** Whether the options name a project. Throws if they are unusable. */
    public boolean isGiven() {
        if (files.isEmpty() && !nodes.isEmpty()) {
            throw new UsageException("--compose-nodes requires --compose.");
        }
        for (Path file : files) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new UsageException("There is no file " + file + ".");
            }
        }
        return !files.isEmpty();
    }

    public List<Path> files() {
        return List.copyOf(files);
    }

    public List<String> nodes() {
        return List.copyOf(nodes);
    }

    /** Makes the project's cluster, outside a run. */
    public LocalCluster.Maker maker(SystemChoice store) throws IOException {
        return ComposeChoice.of(store, files, nodes, List.of())::make;
    }

    /** The store in containers if the options ask for that; otherwise the store itself. */
    public SystemChoice around(SystemChoice store) throws IOException {
        if (!isGiven()) {
            if (store instanceof SystemChoice.Described described
                    && described.description().needsCompose()) {
                throw new UsageException(String.valueOf(described.description().obstacle()));
            }
            return store;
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
