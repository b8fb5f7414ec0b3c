package dev.minos.testbed.internal;

import dev.minos.fault.Trees;
import dev.minos.system.internal.compose.ComposeSystem;
import dev.minos.system.internal.compose.Engine;
import dev.minos.system.internal.compose.Layout;
import dev.minos.system.internal.compose.Roles;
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
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /** The nodes, as {@code --compose-nodes} would name them. Only a set that has formed one cluster is returned. */
    List<String> nodes(List<String> nodes, List<String> doubtful) throws IOException {
        String doubt = "The file does not show whether these are nodes: " + String.join(", ", doubtful);
        Layout layout = new Layout(roles, contents.known().withNodes(nodes));
        told.accept(doubt + ". Starting the project to ask them.");
        List<String> left = new ArrayList<>(nodes);
        Path logs = Files.createTempDirectory("minos-trial");
        try (ComposeSystem system = contents.maker().make(new ComposeSystem.Site(engine, layout, logs, told))) {
            try {
                system.start(PATIENCE);
                return nodes;
            } catch (IOException e) {
                List<String> asked = layout.nodes().stream()
                        .filter(node -> doubtful.containsAll(layout.entries(List.of(node))))
                        .toList();
                List<String> out = layout.entries(asked.stream()
                        .filter(node -> isOut(system, node, asked))
                        .toList());
                if (!left.removeAll(out) || left.isEmpty()) {
                    throw roles.unclear(doubt + ". "
                            + ("" + e.getMessage()).replaceFirst("(?s)\\.?( The containers' logs.*)?$", ""));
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
    private static boolean isOut(ComposeSystem system, String node, List<String> asked) {
        if (!system.crashes().isEmpty()) {
            return system.process(node).exitCode().orElse(-1) == 0;
        }
        Lifecycle lifecycle = new Lifecycle(system::status);
        List<String> sure =
                system.nodes().stream().filter(other -> !asked.contains(other)).toList();
        return system.isUp(node)
                ? lifecycle.leader(List.of(node)) != null && lifecycle.leader(sure) != null
                : system.nodes().stream().anyMatch(system::isUp);
    }
}
