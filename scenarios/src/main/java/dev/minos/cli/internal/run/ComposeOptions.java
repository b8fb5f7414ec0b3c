package dev.minos.cli.internal.run;

import dev.minos.testbed.internal.Place;
import dev.minos.testbed.internal.Places;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that run a system in the containers of a Compose project; a mixin of commands. */
public final class ComposeOptions {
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
        return Places.namesProject(files, nodes);
    }

    public List<Path> files() {
        return List.copyOf(files);
    }

    public List<String> nodes() {
        return List.copyOf(nodes);
    }

    /** The same store in containers if the options ask for that. */
    public Place around(Place place) throws IOException {
        return Places.in(place, files, nodes);
    }
}
