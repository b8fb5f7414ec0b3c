package dev.minos.cli.list;

import dev.minos.drivers.ShippedSystems;
import dev.minos.system.described.SystemDescription;
import java.io.PrintWriter;

/** The systems that {@code --system} finds by name. */
public final class SystemListing {
    private static final String HEADING = "Systems (minos run --system NAME):";

    private SystemListing() {}

    public static void overview(PrintWriter out) {
        String row = "  %-" + nameWidth() + "s %s%n";
        out.println(HEADING);
        out.printf(row, "minos", "built in (the default)");
        for (SystemDescription system : ShippedSystems.all()) {
            out.printf(row, system.name(), state(system));
        }
    }

    public static void details(PrintWriter out) {
        String row = "  %-" + nameWidth() + "s %-14s %-17s %s%n";
        out.println(HEADING);
        out.printf(row, "name", "state", "program", "description");
        out.printf(row, "minos", "built in", "-", "Minos' own nodes, on Apache Ratis (the default).");
        for (SystemDescription system : ShippedSystems.all()) {
            String program = system.program();
            out.printf(row, system.name(), state(system), program == null ? "-" : program, system.description());
        }
        out.println();
        out.println("To describe your own: minos init system");
    }

    private static int nameWidth() {
        return ShippedSystems.names().stream().mapToInt(String::length).max().orElse(0) + 1;
    }

    private static String state(SystemDescription system) {
        return system.isInstalled() ? "installed" : "not installed";
    }
}
