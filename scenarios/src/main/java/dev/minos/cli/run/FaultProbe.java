package dev.minos.cli.run;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Cluster;
import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.testbed.Place;
import dev.minos.testbed.fit.FaultSupport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The part of {@code minos probe} that concerns a file's fault commands or, if Minos starts the nodes, its operations. */
record FaultProbe(Place place, boolean hasCommands, Console console) {
    /** One for each pair of commands. */
    private List<String> verbs() {
        return Stream.of("kill", "pause", "isolate")
                .filter(verb -> hasCommands && place.obstacle(Fault.parse(verb + " n1")) == null)
                .toList();
    }

    boolean isEmpty() {
        return operations().isEmpty() && verbs().isEmpty();
    }

    private List<AdminFault> operations() {
        return place.store().operations().stream()
                .filter(operation ->
                        FaultSupport.obstacle(operation, place.fitting().capabilities()) == null)
                .toList();
    }

    void list() {
        List<String> names = operations().stream().map(AdminFault::operation).toList();
        console.say((names.isEmpty() ? "fault commands: " : "operations: ")
                + String.join(", ", names.isEmpty() ? verbs() : names) + " (only --faults runs them)");
    }

    /** Stops at the first fault that cannot be injected, verified or healed. */
    void tryEach(Cluster cluster, RunDirectory directory, Secrets secrets) throws IOException {
        List<FaultLog.Entry> entries = new ArrayList<>();
        try (FaultLog log = FaultLog.create(directory.faults(), System::nanoTime, new MaskedText(secrets)::json);
                Injector injector = new Injector(cluster, log, 1)) {
            log.onEntry(entries::add);
            List<Fault> faults = new ArrayList<>(operations());
            for (String verb : verbs()) {
                cluster.nodes().forEach(node -> faults.add(Fault.parse(verb + " " + node)));
            }
            for (Fault fault : faults) {
                Injection injection = injector.inject(fault);
                injection.close();
                for (FaultLog.Entry entry : entries) {
                    if (entry.reason() != null) {
                        throw new IOException("'" + entry.fault() + "' failed: " + entry.reason() + ".");
                    }
                }
                console.say(injection.fault() + ": took effect and was healed");
            }
        }
    }
}
