package dev.minos.scenario.internal.result;

import dev.minos.checker.Counterexample;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The anomalies of a run, for the terminal and for a failed JUnit test. */
public final class ViolationText {
    /** A longer history is not read again only to draw a few of its operations. */
    private static final long MAX_HISTORY_BYTES = 100 << 20;

    private ViolationText() {}

    /**
     * The lines to print below a scenario's result. Modes in which anything may happen are left to the report.
     *
     * @param directory the run's directory
     */
    public static List<String> lines(List<ModeResult> modes, Path directory) {
        List<String> lines = new ArrayList<>();
        for (ModeResult mode : modes) {
            if ((mode.expectation() != Expectation.ANY || mode.violatesBound())
                    && !mode.anomalies().isEmpty()) {
                separate(lines);
                of(mode, directory).forEach(line -> lines.add(line.isEmpty() ? line : "  " + line));
                separate(lines);
            }
        }
        return lines;
    }

    /** The anomalies of one mode, without indentation. */
    public static List<String> of(ModeResult mode, Path directory) {
        List<String> lines = new ArrayList<>();
        lines.add(ModeStatus.Kind.ofViolation(mode).note() + " violation in " + mode.mode() + ":");
        if (mode.violations().isEmpty()) {
            lines.addAll(AnomalyText.lines(mode.anomalies(), mode.details(), history(directory)));
        } else {
            ModeResult.Violation first = mode.violations().get(0);
            lines.add(AnomalyText.names(mode.anomalies(), mode.details()));
            lines.add(first.sentence());
            Counterexample example = first.example();
            if (example != null) {
                lines.addAll(OperationPicture.draw(example));
            }
        }
        lines.addAll(AnomalyText.details(mode.details()));
        return lines;
    }

    private static void separate(List<String> lines) {
        if (lines.isEmpty() || !lines.get(lines.size() - 1).isEmpty()) {
            lines.add("");
        }
    }

    /** Empty if it cannot be read: the evidence is then printed without a picture. */
    private static History history(Path directory) {
        Path file = directory.resolve("history.jsonl");
        try {
            return Files.size(file) > MAX_HISTORY_BYTES ? History.builder().build() : Histories.read(file);
        } catch (IOException unreadable) {
            return History.builder().build();
        }
    }
}
