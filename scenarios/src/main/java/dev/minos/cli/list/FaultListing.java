package dev.minos.cli.list;

import dev.minos.cli.support.LinuxCommands;
import dev.minos.drivers.compose.ContainerFaults;
import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.machine.FaultRow;
import dev.minos.fault.internal.machine.Machine;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import dev.minos.testbed.Prerequisites;
import dev.minos.testbed.fit.FaultSupport;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The faults, and which of them work on this machine. */
public final class FaultListing {
    private FaultListing() {}

    public static void overview(PrintWriter out) {
        if (!LinuxCommands.workHere()) {
            out.println("Faults: they need Linux (docs/install.md).");
            return;
        }
        List<FaultRow> rows = Machine.faults();
        long here = rows.stream()
                .filter(row -> row.ability(FaultRow.Place.PROXY).isThere()
                        || row.ability(FaultRow.Place.NAMESPACE).isThere())
                .count();
        out.println("Faults: " + here + " of " + rows.size() + " kinds work on this machine.");
    }

    public static void details(PrintWriter out) {
        List<FaultRow> rows = Machine.faults();
        out.printf("%-34s %-6s %-10s %-6s%n", "Faults on this machine", "proxy", "namespace", "hosts");
        for (FaultRow row : rows) {
            out.printf(
                    "  %-32s %-6s %-10s %-6s %s%n",
                    row.example(),
                    word(row, FaultRow.Place.PROXY),
                    word(row, FaultRow.Place.NAMESPACE),
                    word(row, FaultRow.Place.HOSTS),
                    row.how());
        }
        out.println("  hosts: over SSH (--hosts FILE); missing prerequisites are reported when a run starts");
        out.println("  packets in namespaces: " + Machine.carrier());
        out.println("  cleanup: " + Machine.guard());
        out.println();
        out.println("Unavailable faults:");
        for (FaultRow.Place place : FaultRow.Place.values()) {
            printUnavailable(
                    out,
                    place.name().toLowerCase(Locale.ROOT),
                    rows,
                    row -> row.ability(place).missing());
        }
        ContainerFaults containers = new ContainerFaults();
        printUnavailable(out, "compose", rows, row -> {
            String engine = ContainerFaults.engineObstacle();
            return engine != null ? engine : containers.obstacle(Fault.parse(row.example()));
        });
    }

    /** A line for each reason, with the verbs that it rules out. */
    private static void printUnavailable(
            PrintWriter out, String place, List<FaultRow> rows, Function<FaultRow, @Nullable String> obstacle) {
        Map<String, Set<String>> reasons = new LinkedHashMap<>();
        for (FaultRow row : rows) {
            String missing = obstacle.apply(row);
            if (missing != null) {
                reasons.computeIfAbsent(missing, reason -> new LinkedHashSet<>())
                        .add(FaultKind.of(row.fault()).verb());
            }
        }
        reasons.forEach((missing, verbs) -> out.printf("  %-10s %s: %s%n", place, String.join(", ", verbs), missing));
    }

    /** The faults of one system, with a line for each of its own operations. */
    public static void ofSystem(PrintWriter out, String system, Place place) {
        out.println("Faults of " + system);
        Prerequisites machine = new Prerequisites(place, Links.AS_NEEDED, Machine::missing);
        for (FaultRow row : Machine.faults()) {
            boolean isOwn = row.fault() instanceof AdminFault
                    && !place.store().operations().isEmpty();
            for (Fault fault : isOwn ? place.store().operations() : List.of(row.fault())) {
                String lacking = place.obstacle(fault);
                String obstacle = lacking == null
                        ? FaultSupport.obstacle(fault, place.fitting().capabilities())
                        : lacking;
                String here = machine.missing(fault.needs()).isEmpty() ? "yes" : "not on this machine";
                out.printf("  %-34s %s%n", fault.line(), obstacle == null ? here : "no: " + obstacle);
            }
        }
        machine.missing(Set.of(Need.values())).forEach(reason -> out.println("On this machine, " + reason));
    }

    private static String word(FaultRow row, FaultRow.Place place) {
        return row.ability(place).isThere() ? "yes" : "no";
    }
}
