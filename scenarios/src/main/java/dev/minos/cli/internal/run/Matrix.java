package dev.minos.cli.internal.run;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Scenario × read mode, for the terminal. */
final class Matrix {
    private static final String RED = "\033[31m";
    private static final String GREEN = "\033[32m";
    private static final String YELLOW = "\033[33m";
    private static final String PLAIN = "\033[0m";

    private final boolean colours;

    Matrix(boolean colours) {
        this.colours = colours;
    }

    /** The table, and under it a line for everything that was not as expected. */
    String of(List<RunResult> results) {
        Set<String> modes = new TreeSet<>();
        results.forEach(result -> result.modes().forEach(mode -> modes.add(mode.mode())));
        int first = results.stream()
                .mapToInt(result -> result.scenario().name().length())
                .reduce("scenario".length(), Math::max);
        StringBuilder text = new StringBuilder();
        text.append(pad("scenario", first));
        modes.forEach(mode -> text.append("  ").append(pad(mode, 16)));
        text.append("  operations  outcome\n");
        for (RunResult result : results) {
            text.append(pad(result.scenario().name(), first));
            modes.forEach(mode -> text.append("  ").append(cell(result, mode)));
            text.append(
                    String.format(Locale.ROOT, "  %10d  %s%n", result.operations(), outcome(result) + lost(result)));
        }
        for (RunResult result : results) {
            if (result.conclusion() != Conclusion.EXPECTED) {
                text.append('\n')
                        .append(result.scenario().name())
                        .append(": ")
                        .append(result.sentence())
                        .append('\n');
            }
        }
        return text.toString();
    }

    private String outcome(RunResult result) {
        return switch (result.conclusion()) {
            case EXPECTED -> paint(GREEN, "as expected");
            case UNKNOWN -> paint(YELLOW, "unknown");
            case FAILED -> paint(RED, "testbed failed");
            case VIOLATED -> paint(RED, "NOT as expected");
        };
    }

    private String lost(RunResult result) {
        return result.lostWrites().isEmpty()
                ? ""
                : ": " + paint(RED, result.lostWrites().headline());
    }

    private static String violation(RunResult result, ModeResult mode) {
        if (!result.lostWrites().isEmpty()) {
            return "lost writes";
        }
        return mode.staleness() == null || mode.staleness().stale() == 0 ? "violated" : "stale reads";
    }

    private String cell(RunResult result, String name) {
        for (ModeResult mode : result.modes()) {
            if (mode.mode().equals(name)) {
                String word = pad(
                        switch (mode.verdict()) {
                            case LINEARIZABLE, KEPT -> mode.verdict().text();
                            case VIOLATED -> violation(result, mode);
                            case UNKNOWN -> "unknown";
                        },
                        16);
                if (!mode.met()) {
                    return paint(RED, word);
                }
                return mode.verdict().isGood() ? paint(GREEN, word) : paint(YELLOW, word);
            }
        }
        return pad("-", 16);
    }

    private String paint(String colour, String text) {
        return colours ? colour + text + PLAIN : text;
    }

    private static String pad(String text, int width) {
        return String.format(Locale.ROOT, "%-" + width + "s", text);
    }
}
