package dev.minos.cli.list;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.testbed.builtin.Catalogue;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;

/** The built-in suites and scenarios. */
public final class CatalogueListing {
    private CatalogueListing() {}

    /** Prints a line for each suite, and the scenarios of the first one, which is the default. */
    public static void overview(PrintWriter out) {
        List<Suite> suites = Catalogue.suites();
        out.println("Suites (minos run SUITE):");
        for (Suite suite : suites) {
            out.printf("  %-10s %s%n", suite.name(), suite.description());
            if (suite.equals(suites.get(0))) {
                out.printf("  %-10s (%s)%n", "", names(suite));
            }
        }
    }

    public static void details(PrintWriter out) {
        out.println("Scenarios (minos run SCENARIO):");
        for (Scenario scenario : Catalogue.scenarios()) {
            out.printf("  %-26s %s%n", scenario.name(), scenario.description());
        }
        out.println();
        out.println("Suites (minos run SUITE):");
        for (Suite suite : Catalogue.suites()) {
            out.printf("  %-10s %s%n", suite.name(), suite.scenarios().isEmpty() ? suite.description() : names(suite));
        }
        out.println();
        out.println("To write your own: minos init scenario");
    }

    private static String names(Suite suite) {
        return suite.scenarios().stream().map(Scenario::name).collect(Collectors.joining(", "));
    }
}
