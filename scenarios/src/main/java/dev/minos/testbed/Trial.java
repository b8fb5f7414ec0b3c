package dev.minos.testbed;

import static dev.minos.drivers.compose.Roles.where;

import dev.minos.drivers.compose.ComposeSystem;
import dev.minos.drivers.compose.Engine;
import dev.minos.drivers.compose.ProjectLayout;
import dev.minos.drivers.compose.Roles;
import dev.minos.fault.internal.support.Trees;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Lifecycle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Finds out whether doubtful services are nodes, by starting the project and asking them in the store's protocol. */
record Trial(Engine engine, Roles roles, ComposeProject.Contents contents, Consumer<String> told) {
    private static final String LOGS = "(?s)\\.?( The containers' logs.*)?$";
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /** The nodes, as {@code --compose-nodes} would name them. Only a set that has become ready is returned. */
    List<String> nodes(List<String> nodes, List<String> doubtful) throws IOException {
        String doubt = "The file does not show whether these are nodes: " + String.join(", ", doubtful);
        ProjectLayout layout = new ProjectLayout(roles, contents.known().withNodes(nodes));
        told.accept(doubt + ". Starting the project to ask them.");
        List<String> left = new ArrayList<>(nodes);
        Path logs = Files.createTempDirectory("minos-trial");
        try (ComposeSystem system = contents.maker().make(new ComposeSystem.Site(engine, layout, logs, told))) {
            try {
                system.start(PATIENCE);
                if (!contents.traits().has(Capability.LEADER)) {
                    told.accept("warning: They serve, but name no leader. Check that they are one cluster.");
                }
                return nodes;
            } catch (IOException e) {
                List<String> sure = where(layout.nodes(), node -> !doubtful.containsAll(layout.entries(List.of(node))));
                List<String> out = layout.entries(where(layout.nodes(), node -> isOut(system, node, sure)));
                if (!left.removeAll(out) || left.isEmpty()) {
                    throw roles.unclear(doubt + ". " + ("" + e.getMessage()).replaceFirst(LOGS, ""));
                }
                told.accept("not members of the cluster: " + String.join(", ", out));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("The trial start was interrupted.", e);
        } finally {
            Trees.remove(logs);
        }
        return nodes(left, doubtful);
    }

    /** A job has ended well, an arbiter does not serve, and a separate server leads beside the cluster's leader. */
    private static boolean isOut(ComposeSystem system, String node, List<String> sure) {
        if (sure.contains(node) || !system.crashes().isEmpty()) {
            return !sure.contains(node) && system.process(node).exitCode().orElse(-1) == 0;
        }
        Lifecycle lifecycle = new Lifecycle(system::status);
        return system.isUp(node)
                ? lifecycle.leader(List.of(node)) != null && lifecycle.leader(sure) != null
                : system.nodes().stream().anyMatch(system::isUp);
    }
}
