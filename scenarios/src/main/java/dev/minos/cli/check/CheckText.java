package dev.minos.cli.check;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Doubt;
import dev.minos.checker.internal.explain.OperationPicture;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.checker.measure.ModeConsistency;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.explain.ViolationText;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What was found of a file, as a person reads it. It avoids {@code String.format}, whose locale data is slow to load. */
public record CheckText(PrintWriter out) {
    private static final int KEYS_NAMED = 5;
    private static final int LONGEST_LINE = 900;
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}]");

    public void print(JudgedHistory judged) {
        int others = judged.sources().files().size() - 1;
        String name = judged.file() + (others > 0 ? " and " + count(others, "more file") : "");
        String size = count(judged.operations(), "operation") + ", " + count(judged.keys(), "key");
        boolean isMissing = judged.isOfRun() && !Files.exists(judged.file());
        printPlain(name + ": " + (isMissing ? "no such file" : size + " (" + judged.format() + ")"));
        judged.remarks("note: ").forEach(remark -> printPlain("  " + remark));
        int width = judged.modes().stream()
                .mapToInt(m -> name(m.mode()).length())
                .max()
                .orElse(0);
        for (JudgedMode mode : judged.modes()) {
            print(judged, mode, width);
        }
        if (judged.isOfRun()) {
            RunVerdict verdict = judged.verdict();
            String outcome = verdict.conclusion() == Conclusion.EXPECTED ? "" : verdict.outcome() + ": ";
            (outcome + verdict.sentence()).lines().forEach(line -> printPlain("  " + line));
        }
    }

    private void print(JudgedHistory judged, JudgedMode mode, int width) {
        ModeStatus status = judged.verdict().status(mode.result());
        boolean isTolerated = judged.isOfRun() && status.kind().isTolerated();
        String word = isTolerated ? AnomalyText.plain(status.text()) : word(judged, mode);
        String expected = judged.isOfRun() && !isTolerated
                ? ", expected: " + mode.result().expectation().text()
                : "";
        String name = name(mode.mode());
        long tenths = Math.round(10 * mode.result().size().millis());
        String engines = mode.engines().isEmpty() ? (mode.unknown() ? "no engine" : judged.model()) : mode.engines();
        String start = "  " + (width == 0 ? "" : name + " ".repeat(width - name.length() + 2)) + word;
        Doubt doubt = judged.isOfRun() ? null : mode.check().doubt();
        if (doubt != null) {
            printCut(start + ": " + doubt.question());
            printCut(indented(doubt.text()));
            doubt.clauses(mode.result().subject().linearizability() ? "linearizable" : "valid")
                    .forEach(clause -> printCut(indented(clause.replaceFirst("^if so:", "if so: "))));
        } else {
            printCut(start + "  (" + tenths / 10 + "." + tenths % 10 + " ms, " + engines + expected + ")");
            if (mode.unknown()) {
                printCut("    " + mode.reason());
            }
        }
        List<Counterexample> found = mode.counterexamples();
        List<Anomaly> anomalies = mode.check().anomalies();
        List<String> lines = found.isEmpty()
                ? AnomalyText.lines(anomalies, mode.check().details(), judged.history())
                : List.of(
                        AnomalyText.names(
                                anomalies,
                                mode.check().details(),
                                found.stream()
                                        .map(one -> String.valueOf(one.key()))
                                        .toList()),
                        found.get(0).sentence());
        (judged.isOfRun() ? ViolationText.unquoted(judged.verdict(), lines) : lines)
                .forEach(line -> printCut(indented(line)));
        if (!found.isEmpty()) {
            draw(found);
        }
        String undecided = mode.undecidedNote();
        if (undecided != null) {
            printCut("    " + undecided);
        }
        ModeResult.StaleReads stale = mode.result().staleness();
        if (judged.isOfRun() && stale != null && stale.stale() > 0) {
            printCut(indented(ViolationText.staleReads(mode.result())));
        }
        mode.figureLines().forEach(line -> printCut(indented(line)));
        AnomalyText.details(mode.check().details()).forEach(line -> printCut(indented(line)));
        Evidence evidence = mode.evidence();
        if (evidence != null) {
            printCut(indented(evidence.sentence()));
        }
        mode.hints().forEach(hint -> printCut("    hint: " + hint));
        mode.warnings().forEach(warning -> printCut("    warning: " + warning));
        ModeConsistency measures = mode.result().measures();
        if (measures != null) {
            new MeasuresText(out).print(measures);
        }
        if (judged.sources().isJoined()) {
            judged.places(mode.shown()).forEach((index, place) -> printCut("    #" + index + " is " + place));
        }
    }

    private void draw(List<Counterexample> found) {
        out.println();
        for (String line : OperationPicture.draw(found.get(0))) {
            printCut("      " + line);
        }
        out.println();
        // A set has a counterexample for each element.
        List<?> others =
                found.stream().map(Counterexample::key).distinct().skip(1).toList();
        if (!others.isEmpty()) {
            String names = AnomalyText.first(others.stream().map(Phrases::wholeKey), KEYS_NAMED);
            printCut("    and " + Plural.count(others.size(), "more key") + ": " + names);
        }
    }

    /** Prints a line that is cut to a limit, because keys and errors can have any length. */
    private void printCut(String line) {
        printPlain(line.length() <= LONGEST_LINE ? line : line.substring(0, LONGEST_LINE) + "...");
    }

    /**
     * Prints a line with its invisible characters replaced. A file's words can have characters that control the
     * terminal, or that reverse the rest of the line.
     */
    void printPlain(String line) {
        out.println(INVISIBLE.matcher(line).replaceAll("?"));
    }

    void printWitness(JudgedHistory judged) {
        for (JudgedMode mode : judged.modes()) {
            if (mode.isInvariant()) {
                out.println("  no order: this model checks an invariant");
            }
            for (WitnessOrder order : WitnessOrder.of(mode)) {
                String which = (mode.mode() == null ? "" : mode.mode() + " ")
                        + (order.key() == null ? "" : "key " + order.key());
                printPlain("  order of " + (which.isEmpty() ? "the operations" : which.trim()) + ":");
                order.lines().forEach(line -> printPlain("    " + line));
            }
        }
    }

    private static String indented(String line) {
        return line.isEmpty() ? line : "    " + line;
    }

    private static String word(JudgedHistory judged, JudgedMode mode) {
        if (mode.violated()) {
            String level = mode.result().subject().level();
            return level == null ? "VIOLATED" : "VIOLATED: not " + AnomalyText.plain(level);
        }
        return mode.isInvariant() && !mode.unknown() && !judged.isOfRun()
                ? "valid"
                : judged.verdict().status(mode.result()).label();
    }

    private static String name(@Nullable String mode) {
        return mode == null ? "" : mode;
    }

    static String count(long n, String noun) {
        return digits(n) + " " + Plural.noun(n, noun);
    }

    static String digits(long n) {
        StringBuilder digits = new StringBuilder().append(n);
        for (int at = digits.length() - 3; at > 0; at -= 3) {
            digits.insert(at, ',');
        }
        return digits.toString();
    }
}
