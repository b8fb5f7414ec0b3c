package dev.minos.cli.run;

import dev.minos.cli.init.ComposeDraft;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.compose.Engine;
import dev.minos.drivers.compose.Roles;
import dev.minos.testbed.ComposeChoice;
import dev.minos.testbed.ComposeProject;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that run a system in the containers of a Compose project; a mixin of commands. */
public final class ComposeOptions {
    private static final Path DRAFT = Path.of("my-system.yaml");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--compose",
            paramLabel = "FILE",
            description = "Compose project of the nodes; repeatable (docs/guides/compose.md).")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--compose-nodes",
            paramLabel = "NAME[:PORT],...",
            split = ",",
            hideParamSyntax = true,
            description = "Services that are the nodes, and their ports. Default: found in the project.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = ComposeChoice.PRIVILEGED,
            description =
                    "Allow services with 'privileged', 'pid: host' or 'ipc: host', which can change this machine.")
    private boolean allowsPrivileged;

    private @Nullable Roles roles;

    /** Returns whether the options name a project, and throws if they are unusable. */
    public boolean isGiven() {
        return Places.namesProject(files, nodes);
    }

    public ComposeChoice choice() {
        return new ComposeChoice(files, nodes, allowsPrivileged);
    }

    /**
     * Returns the value of {@code --system}, or without it the project's system. The result is empty for an unknown
     * store.
     */
    private String recognized(String given) throws IOException {
        if (!isGiven() || command.commandLine().getParseResult().hasMatchedOption("--system")) {
            return given;
        }
        roles = Roles.of(Engine.find(), files);
        return roles.system(nodes);
    }

    /**
     * Returns the system to run. An image can hide that it runs Minos' own nodes, so an unknown store is taken for
     * those.
     */
    public String systemOrOwn(String given) throws IOException {
        String found = recognized(given);
        if (isGiven() && found.isEmpty()) {
            command.commandLine()
                    .getErr()
                    .println("compose  The store is not recognized, so it is taken for Minos' own nodes. For another"
                            + " store, draft a file for --system with 'minos init system --compose FILE'.");
            return given;
        }
        return found;
    }

    /** Returns the system to run. For an unknown store, it writes a draft of a system file and throws. */
    public String system(String given) throws IOException {
        String found = recognized(given);
        if (!isGiven() || !found.isEmpty()) {
            return found;
        }
        if (!Files.exists(DRAFT)) {
            ComposeDraft.write(DRAFT, choice(), command.commandLine().getErr());
        }
        throw new UsageException("This store needs a system file: complete " + DRAFT
                + ", and name it with --system. If the project runs Minos' own nodes, use --system minos.");
    }

    /**
     * Returns the place's store in the containers of a Compose project if the options name one, and otherwise the place
     * itself.
     */
    public Place around(Place place) throws IOException {
        return isGiven() ? project(place) : Places.in(place, choice());
    }

    public ComposeProject project(Place place) throws IOException {
        return ComposeProject.of(place, choice(), roles);
    }
}
