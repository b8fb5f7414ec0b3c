package dev.minos.cli.run;

import dev.minos.checker.Anomaly;
import dev.minos.scenario.Cause;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.record.WriteModeResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Prints the terminal's tables of scenarios by read mode and by write mode. */
final class Matrix {
    private static final String RED = "\033[31m";
    private static final String GREEN = "\033[32m";
    private static final String YELLOW = "\033[33m";
    private static final String PLAIN = "\033[0m";

    private static final int MIN_WIDTH = 16;
    private static final Set<Cause> SHOWN =
            Set.of(Cause.NONE, Cause.ANOMALY, Cause.LOST_WRITES, Cause.VIOLATION_NOT_SHOWN);

    private final boolean colours;

    Matrix(boolean colours) {
        this.colours = colours;
    }

    /**
     * Returns the table, followed by the verdicts that it does not explain and that later scenarios have scrolled off
     * the screen.
     */
    String of(List<RunResult> results, Map<String, String> skipped) {
        List<String> modes = columns(results);
        // A mode that few scenarios have gets a line below their rows, so that the table does not wrap.
        modes.removeIf(mode -> 10
                        * results.stream()
                                .filter(result -> result.verdict().mode(mode) != null)
                                .count()
                < results.size());
        Map<String, Integer> widths = new HashMap<>();
        for (RunResult result : results) {
            for (ModeResult mode : result.modes()) {
                int width = Math.max(mode.mode().length(), word(result, mode).length());
                widths.merge(mode.mode(), Math.max(MIN_WIDTH, width), Math::max);
            }
        }
        int first = Stream.concat(
                        results.stream().map(result -> result.scenario().name()), skipped.keySet().stream())
                .mapToInt(String::length)
                .reduce("scenario".length(), Math::max);
        StringBuilder text = new StringBuilder();
        text.append(pad("scenario", first));
        modes.forEach(mode -> text.append("  ").append(pad(mode, widths.getOrDefault(mode, 0))));
        text.append("  operations  outcome\n");
        for (RunResult result : results) {
            text.append(pad(result.scenario().name(), first));
            modes.forEach(mode -> text.append("  ").append(cell(result, mode, widths.getOrDefault(mode, 0))));
            text.append(
                    String.format(Locale.ROOT, "  %10d  %s%n", result.operations(), outcome(result) + lost(result)));
            result.modes().stream()
                    .map(ModeResult::mode)
                    .filter(mode -> !modes.contains(mode))
                    .forEach(mode -> text.append(pad("", first) + "  " + mode + ": " + cell(result, mode, 1) + "\n"));
        }
        skipped.forEach((name, reason) ->
                text.append(pad(name, first) + "  " + paint(YELLOW, "skipped") + ": " + reason + "\n"));
        text.append(writeModes(results, first));
        for (RunResult result : results.subList(0, Math.max(0, results.size() - 1))) {
            if (!SHOWN.contains(result.cause())) {
                text.append("\n" + result.scenario().name() + ": " + result.sentence() + "\n");
            }
        }
        return text.toString();
    }

    /**
     * Returns the table of write modes, after an empty line. All runs are of one system, so all that have write modes
     * have the same ones.
     */
    private String writeModes(List<RunResult> results, int first) {
        Map<String, Integer> widths = new LinkedHashMap<>();
        results.stream()
                .flatMap(result -> result.lostWrites().modes().stream())
                .forEach(mode -> widths.merge(
                        heading(mode),
                        Math.max(heading(mode).length(), mode.text().length()),
                        Math::max));
        if (widths.isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder("\n" + pad("scenario", first));
        widths.forEach((heading, width) -> text.append("  ").append(pad(heading, width)));
        for (RunResult result : results) {
            if (!result.lostWrites().modes().isEmpty()) {
                text.append('\n').append(pad(result.scenario().name(), first));
            }
            for (WriteModeResult mode : result.lostWrites().modes()) {
                String cell = pad(mode.text(), widths.getOrDefault(heading(mode), 1));
                text.append("  ")
                        .append(
                                switch (ModeStatus.Kind.of(mode)) {
                                    case UNEXPECTED -> paint(RED, cell);
                                    case UNKNOWN -> paint(YELLOW, cell);
                                    case HOLDS -> paint(GREEN, cell);
                                    default -> cell;
                                });
            }
        }
        return text.append('\n').toString();
    }

    private static String heading(WriteModeResult mode) {
        return mode.mode() + " writes" + (mode.durable() ? " (durable)" : "");
    }

    private String outcome(RunResult result) {
        String colour = switch (result.conclusion()) {
            case EXPECTED -> GREEN;
            case UNKNOWN -> YELLOW;
            case FAILED, VIOLATED -> RED;
        };
        return paint(colour, result.verdict().outcome());
    }

    private String lost(RunResult result) {
        return result.lostWrites().isEmpty()
                ? ""
                : ": " + paint(RED, result.lostWrites().headline());
    }

    /**
     * Returns the modes in the order of each result. A mode that earlier results lack goes before the next one that
     * they have.
     */
    static List<String> columns(List<RunResult> results) {
        List<String> columns = new ArrayList<>();
        for (RunResult result : results) {
            int next = columns.size();
            for (int i = result.modes().size() - 1; i >= 0; i--) {
                String mode = result.modes().get(i).mode();
                if (!columns.contains(mode)) {
                    columns.add(next, mode);
                }
                next = columns.indexOf(mode);
            }
        }
        return columns;
    }

    private static String word(RunResult result, ModeResult mode) {
        ModeStatus status = result.verdict().status(mode);
        if (result.lostWrites().isEmpty()
                && mode.violations().isEmpty()
                && !mode.anomalies().isEmpty()) {
            List<String> names =
                    mode.anomalies().stream().map(Anomaly::name).distinct().toList();
            return new ModeStatus(status.label() + ": " + first(names), status.kind()).text();
        }
        return status.text() + (mode.verdict().isGood() ? allowed(mode) : "");
    }

    private static String allowed(ModeResult mode) {
        List<String> names = mode.details().getOrDefault(ModeResult.ALLOWED_ANOMALIES, List.of());
        return names.isEmpty() ? "" : " with " + first(names);
    }

    private static String first(List<String> names) {
        return AnomalyText.plain(names.get(0)) + (names.size() > 1 ? " +" + (names.size() - 1) : "");
    }

    private String cell(RunResult result, String name, int width) {
        for (ModeResult mode : result.modes()) {
            if (mode.mode().equals(name)) {
                String word = pad(word(result, mode), width);
                if (!mode.met()) {
                    return paint(RED, word);
                }
                return switch (mode.verdict()) {
                    case LINEARIZABLE, KEPT -> paint(GREEN, word);
                    case UNKNOWN -> paint(YELLOW, word);
                    case VIOLATED -> word;
                };
            }
        }
        return pad("-", width);
    }

    private String paint(String colour, String text) {
        return colours ? colour + text + PLAIN : text;
    }

    private static String pad(String text, int width) {
        return String.format(Locale.ROOT, "%-" + width + "s", text);
    }
}
