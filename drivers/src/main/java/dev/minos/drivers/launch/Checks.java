package dev.minos.drivers.launch;

import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Template;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands that run on this machine; null where not given. The first two override the driver's status. With them, the time that a start may take. */
public record Checks(
        @Nullable Check ready,
        @Nullable Check leads,
        @Nullable Check initCluster,
        @Nullable Check afterStart,
        @Nullable Duration startWithin) {
    /** @param location its file and line */
    public record Check(String key, List<Template> command, String location) {
        /** With {@code --hosts} it runs on another machine than the nodes. */
        public void requireNoFilesOfNodes() throws IOException {
            for (String name : List.of("home", "data", "leader-home", "leader-data")) {
                if (Template.names(command.stream()).contains(name)) {
                    String why = "' runs on this machine, so with --hosts it cannot use {" + name + "}.";
                    throw new IOException(location + ": '" + key + why);
                }
            }
        }
    }

    public List<Check> all() {
        return Stream.of(ready, leads, initCluster, afterStart)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Repeats {@code init-cluster} until it succeeds or a node has crashed. The node need not listen yet. */
    public void runInitCluster(Statuses commands, Nodes nodes, long deadlineNanos)
            throws IOException, InterruptedException {
        while (initCluster != null && !nodes.hasCrashed()) {
            try {
                commands.run(initCluster, nodes.values(nodes.names().get(0)), Duration.ofSeconds(30));
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new IOException("'init-cluster' did not succeed in time: " + e.getMessage(), e);
                }
                Thread.sleep(200);
            }
        }
    }

    public List<String> programs() {
        return Launch.programsOf(all().stream().map(Check::command)).toList();
    }

    public Set<String> placeholders() {
        return Template.names(all().stream().flatMap(check -> check.command().stream()));
    }
}
