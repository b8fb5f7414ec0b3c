package dev.minos.cli.internal.list;

import dev.minos.scenario.WorkloadKind;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The workloads on the class path. */
public final class WorkloadListing {
    private WorkloadListing() {}

    public static void details(PrintWriter out) {
        String row = "  %-12s %-34s %s%n";
        out.println("Workloads (in a scenario, workload: {kind: NAME}):");
        out.printf(row, "name", "operations for 'mix'", "results for 'expect'");
        for (WorkloadKind kind : WorkloadKind.all()) {
            List<String> operations = new ArrayList<>(kind.verbs().stream()
                    .map(verb -> verb.name().toLowerCase(Locale.ROOT))
                    .sorted()
                    .toList());
            List<String> results =
                    new ArrayList<>(kind.promises().stream().sorted().toList());
            if (kind.reads()) {
                operations.add("MODE-read");
                results.add("MODE");
            }
            out.printf(row, kind.word(), String.join(", ", operations), String.join(", ", results));
        }
        out.println();
        out.println("MODE is a read mode of the system, such as consistent, default or stale.");
    }
}
