package dev.minos.cli.internal.run;

import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injector;
import dev.minos.scenario.RunDirectory;
import dev.minos.testbed.internal.Place;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The part of {@code minos probe} that concerns a file's fault commands. */
record FaultProbe(Place place, PrintWriter terminal) {
    /** One for each pair of commands. */
    private List<String> verbs() {
        return Stream.of("kill", "pause", "isolate")
                .filter(verb -> place.obstacle(Fault.parse(verb + " n1")) == null)
                .toList();
    }

    void list() {
        terminal.println("fault commands: " + String.join(", ", verbs()) + " (only --faults runs them)");
        terminal.flush();
    }

    /** Stops at the first fault that cannot be injected, verified or healed. */
    void tryEach(Cluster cluster, RunDirectory directory) throws IOException {
        List<FaultLog.Entry> entries = new ArrayList<>();
        try (FaultLog log = FaultLog.create(directory.faults(), System::nanoTime);
                Injector injector = new Injector(cluster, log, 1)) {
            log.onEntry(entries::add);
            for (String verb : verbs()) {
                for (String node : cluster.nodes()) {
                    injector.inject(Fault.parse(verb + " " + node)).close();
                    for (FaultLog.Entry entry : entries) {
                        if (entry.reason() != null) {
                            throw new IOException("'" + entry.fault() + "' failed: " + entry.reason() + ".");
                        }
                    }
                    terminal.println(verb + " " + node + ": took effect and was healed");
                    terminal.flush();
                }
            }
        }
    }
}
