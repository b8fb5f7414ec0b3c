package dev.minos.scenario.internal.explain;

import dev.minos.checker.Anomaly;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.record.RunDirectory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code junit.xml}, as CI servers read it: a scenario is a test class, a read mode is a test case. */
public final class JUnitXml {
    private JUnitXml() {}

    /** @param problem {@code failure}, {@code error}, {@code skipped}, or empty */
    private record Case(String scenario, String name, double millis, String problem, String inside) {
        String xml() {
            String start = String.format(
                    Locale.ROOT,
                    "  <testcase classname=\"%s\" name=\"%s\" time=\"%.3f\"",
                    escape(scenario),
                    escape(name),
                    millis / 1000);
            return start + (inside.isEmpty() ? "/>\n" : ">" + inside + "</testcase>\n");
        }
    }

    public static String of(String suite, List<RunResult> results, Map<String, String> skipped) {
        List<Case> cases = new ArrayList<>();
        for (RunResult result : results) {
            cases.add(ofRun(result));
            result.modes().forEach(mode -> cases.add(ofMode(result, mode)));
        }
        skipped.forEach((name, reason) ->
                cases.add(new Case(name, "as expected", 0, "skipped", element("skipped", reason, List.of()))));
        return document(
                suite,
                cases,
                results.stream().mapToLong(run -> run.took().toMillis()).sum());
    }

    /** A test case that is not a run. It counts as skipped if it has no outcome. */
    public record Check(String name, @Nullable Conclusion outcome, String message, List<String> details) {}

    public static String ofChecks(String suite, List<Check> checks, long millis) {
        List<Case> cases = new ArrayList<>();
        for (Check check : checks) {
            String problem = check.outcome == null ? "skipped" : problem(check.outcome);
            String inside = problem.isEmpty()
                    ? "<system-out>" + text(String.join("\n", check.details)) + "</system-out>"
                    : element(problem, check.message, "", check.details);
            cases.add(new Case(suite, check.name, 0, problem, inside));
        }
        return document(suite, cases, millis);
    }

    private static String document(String suite, List<Case> cases, long millis) {
        List<String> problems = cases.stream().map(Case::problem).toList();
        return String.format(
                        Locale.ROOT,
                        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>%n<testsuite name=\"%s\" tests=\"%d\" failures=\"%d\""
                                + " errors=\"%d\" skipped=\"%d\" time=\"%.3f\">%n%s</testsuite>%n",
                        escape(suite),
                        cases.size(),
                        Collections.frequency(problems, "failure"),
                        Collections.frequency(problems, "error"),
                        Collections.frequency(problems, "skipped"),
                        millis / 1000.0,
                        cases.stream().map(Case::xml).collect(Collectors.joining()))
                .replace("\r\n", "\n");
    }

    private static String problem(Conclusion conclusion) {
        return switch (conclusion) {
            case EXPECTED -> "";
            case VIOLATED -> "failure";
            case UNKNOWN, FAILED -> "error";
        };
    }

    private static Case ofRun(RunResult result) {
        String problem = problem(result.conclusion());
        List<String> disks = DiskFaults.of(new RunDirectory(result.directory()), result.verdict());
        String inside = (problem.isEmpty() ? "" : element(problem, result.sentence(), "", disks)) + output(result);
        double millis = result.took().toMillis();
        return new Case(result.scenario().name(), "as expected", millis, problem, inside);
    }

    /** Returns what a reader should know even of a run that passed. */
    private static String output(RunResult result) {
        List<String> lines = new ArrayList<>();
        if (!result.lostWrites().isEmpty() && result.conclusion() == Conclusion.EXPECTED) {
            lines.add(result.lostWrites().sentence());
        }
        result.lostWrites()
                .modes()
                .forEach(mode -> lines.add("Writes in the mode " + mode.mode() + ": " + mode.text()));
        result.verdict().recorded().unexplained().forEach(one -> lines.add("No rule matches " + one.text()));
        return lines.isEmpty() ? "" : "<system-out>" + text(String.join("\n", lines)) + "</system-out>";
    }

    private static Case ofMode(RunResult result, ModeResult mode) {
        String scenario = result.scenario().name();
        String name = result.scenario().workload().title(mode.mode());
        String label = result.verdict().status(mode).text();
        if (mode.met()) {
            String found = text(String.join("\n", AnomalyText.unabridged(mode.anomalies())));
            String output = found.isEmpty() ? "" : "<system-out>" + escape(label) + "\n" + found + "</system-out>";
            return new Case(scenario, name, mode.size().millis(), "", output);
        }
        String text = mode.anomalies().isEmpty()
                ? label + ", expected " + expected(mode.expectation())
                        + (mode.reason() == null ? "" : ": " + mode.reason())
                : (result.lostWrites().isEmpty() ? "" : result.lostWrites().headline() + ". ")
                        + mode.anomalies().get(0).description();
        // What a run that shows nothing did not show is no failure either.
        boolean undecided = mode.verdict() == ModeResult.Word.UNKNOWN || result.conclusion() != Conclusion.VIOLATED;
        String problem = undecided ? "error" : "failure";
        return new Case(scenario, name, mode.size().millis(), problem, element(problem, text, mode.anomalies()));
    }

    private static String expected(Expectation expectation) {
        return expectation == Expectation.KEPT ? "the guarantee to hold" : expectation.text();
    }

    /**
     * Returns an element with the message as both attribute and text. Some CI servers show only the attribute, and
     * GitLab only the text.
     */
    private static String element(String name, String message, List<Anomaly> anomalies) {
        String type =
                anomalies.isEmpty() ? "" : " type=\"" + escape(anomalies.get(0).name()) + "\"";
        return element(name, message, type, AnomalyText.unabridged(anomalies));
    }

    private static String element(String name, String message, String type, List<String> details) {
        List<String> lines = new ArrayList<>(List.of(message));
        lines.addAll(details);
        return "<" + name + " message=\"" + escape(message) + "\"" + type + ">" + text(String.join("\n", lines)) + "</"
                + name + ">";
    }

    private static String text(String lines) {
        return lines.lines().map(JUnitXml::escape).collect(Collectors.joining("\n"));
    }

    private static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(c -> {
            switch (c) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                case '\n', '\t' -> escaped.append(' ');
                default -> escaped.appendCodePoint(isAllowed(c) ? c : '?');
            }
        });
        return escaped.toString();
    }

    /** Returns whether a character may be written as it is, by section 2.2 of XML 1.0. */
    private static boolean isAllowed(int c) {
        return (c >= 0x20 && c < 0xD800) || (c >= 0xE000 && c <= 0xFFFD) || c >= 0x10000;
    }
}
