package dev.minos.cli.internal.run;

import dev.minos.scenario.Window;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** How faults held clients up, in a line for the terminal. */
final class RecoveryText {
    private static final int FAULT_LENGTH = 40;

    private RecoveryText() {}

    /** Empty when nothing was broken. */
    static String of(List<Window> windows) {
        if (windows.isEmpty()) {
            return "";
        }
        Window slowest = windows.stream()
                .max(Comparator.comparingLong(window -> window.recovery().slowestNanos()))
                .orElseThrow();
        long stall = windows.stream()
                .mapToLong(window -> window.recovery().stallNanos())
                .max()
                .orElse(0);
        String without = String.format(Locale.ROOT, "longest write outage %.1f s; ", stall / 1e9);
        return without
                + windows.stream()
                        .filter(window -> !window.recovered())
                        .findFirst()
                        .map(window -> "no sustained service after '" + fault(window) + "'")
                        .orElseGet(() -> String.format(
                                Locale.ROOT,
                                "slowest recovery %.1f s (after '%s')",
                                slowest.recovery().slowestNanos() / 1e9,
                                fault(slowest)));
    }

    private static String fault(Window window) {
        String fault = window.fault();
        return fault.length() <= FAULT_LENGTH ? fault : fault.substring(0, FAULT_LENGTH) + "...";
    }
}
