package dev.minos.cli.run;

import static dev.minos.checker.internal.text.Phrases.duration;

import dev.minos.scenario.Window;
import dev.minos.scenario.internal.explain.SharedRecovery;
import dev.minos.scenario.internal.judge.service.Availability;
import java.util.Comparator;
import java.util.List;

/** How faults held clients up, in a line for the terminal. */
final class RecoveryText {
    private static final int FAULT_LENGTH = 40;

    private RecoveryText() {}

    /**
     * Returns the line, which is empty when nothing was broken.
     *
     * @param endNanos when the clients stopped
     */
    static String of(List<Window> windows, long endNanos) {
        if (windows.isEmpty()) {
            return "";
        }
        long stall = windows.stream()
                .mapToLong(window -> window.recovery().outageNanos())
                .max()
                .orElse(0);
        String outage = "longest write outage " + duration(stall);
        Window open = windows.stream()
                .filter(window -> !window.recovered())
                .max(Comparator.comparingLong(window -> calmNanos(window, windows, endNanos)))
                .orElse(null);
        long calm = open == null ? 0 : calmNanos(open, windows, endNanos);
        if (open != null && calm >= Availability.SUSTAINED_NANOS) {
            return outage + "; no sustained service in the " + duration(calm) + " after '" + fault(open) + "'";
        }
        return outage
                + windows.stream()
                        .filter(Window::recovered)
                        .max(Comparator.comparingLong(
                                window -> window.recovery().slowestNanos()))
                        .map(last ->
                                "; slowest recovery " + duration(last.recovery().slowestNanos()) + " (after "
                                        + SharedRecovery.faults(last, windows, RecoveryText::fault) + ")")
                        .orElse("")
                + (open == null || calm < 0
                        ? ""
                        : unmeasured(open, open.toNanos() + calm < endNanos ? "the next fault came" : "the run ended"));
    }

    private static String unmeasured(Window window, String end) {
        return "; " + end + " too soon to measure recovery from '" + fault(window) + "'";
    }

    /**
     * Returns how long the clients ran without any fault after this one, or a negative number if another was still
     * active.
     */
    private static long calmNanos(Window healed, List<Window> windows, long endNanos) {
        return windows.stream()
                        .filter(other -> other.toNanos() > healed.toNanos())
                        .mapToLong(Window::fromNanos)
                        .reduce(endNanos, Math::min)
                - healed.toNanos();
    }

    private static String fault(Window window) {
        String fault = window.fault();
        return fault.length() <= FAULT_LENGTH ? fault : fault.substring(0, FAULT_LENGTH) + "...";
    }
}
