package dev.minos.cli.list;

import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.system.Capability;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The workloads on the class path. */
public final class WorkloadListing {
    private WorkloadListing() {}

    /** @param err gets a sentence for each workload that cannot be loaded */
    public static void details(PrintWriter out, PrintWriter err) {
        out.println("Workloads (in a scenario, workload: {kind: NAME}):");
        WorkloadKinds kinds = WorkloadKinds.load();
        for (WorkloadKind kind : kinds.usable()) {
            out.printf("  %-12s %s%n", kind.word(), kind.description());
            Stream<String> modal = sorted(kind.modalOperations(), name -> "MODE-" + name);
            Stream<String> modes = kind.modalOperations().isEmpty() ? Stream.of() : Stream.of("MODE");
            row(out, "mix:", Stream.concat(sorted(kind.operations(), name -> name), modal));
            row(out, "expect:", Stream.concat(sorted(kind.promises(), name -> name), modes));
            row(out, "levels:", sorted(kind.levels(), name -> name));
            row(
                    out,
                    "settings:",
                    sorted(
                            Set.copyOf(kind.settingKeys()),
                            key -> key + ": " + kind.settings().getOrDefault(key, "unset")));
            row(out, "needs:", sorted(kind.needs(), Capability::name));
        }
        out.println();
        out.println("MODE is a read mode of the system, such as consistent, default or stale.");
        kinds.problems().forEach(problem -> err.println("minos: " + problem));
    }

    private static <T> Stream<String> sorted(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).sorted();
    }

    private static void row(PrintWriter out, String label, Stream<String> items) {
        List<String> all = items.toList();
        if (!all.isEmpty()) {
            out.printf("  %-12s   %-9s %s%n", "", label, String.join(", ", all));
        }
    }
}
