package dev.minos.report.internal.section;

import dev.minos.checker.Anomaly;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.explain.ViolationText;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Verdicts on a page: the marks and colours around the words of {@link ModeStatus}, and each mode's figures. */
public final class VerdictMarkup {
    /** Labels for the details that the built-in checkers report; any other detail is shown by its name. */
    private static final Map<String, String> DETAILS = Map.of(
            "level",
            "Levels checked",
            "holds",
            "Strongest levels that hold",
            "not",
            "Weakest levels refuted",
            "undecided",
            "Levels left undecided",
            "allowed",
            "Anomalies that this level allows",
            "found",
            "Found in all",
            "total",
            "Total");

    private VerdictMarkup() {}

    /** Returns a list item for each mode of a run. */
    public static List<Markup> sentences(RunInfo info, RunVerdict run) {
        return info.inOrder(run).stream()
                .map(mode -> Markup.of(
                        "<li><code>{}</code>: {}</li>",
                        Formats.visible(mode.mode(), 40),
                        sentence(mode, run.status(mode))))
                .toList();
    }

    /** Returns the mark and label of a mode, in its colour. */
    public static Markup finding(ModeStatus status) {
        String template = switch (status.kind()) {
            case UNEXPECTED, NOT_SEEN -> "<b class=\"finding unmet\">✗ {}</b>";
            case EXPECTED, ALLOWED -> "<b class=\"finding tolerated\">◇ {}</b>";
            case UNKNOWN -> "<b class=\"finding undecided\">? {}</b>";
            case HOLDS -> "<b class=\"finding holds\">✓ {}</b>";
        };
        return Markup.of(template, status.label());
    }

    private static String sentence(ModeResult mode, ModeStatus status) {
        String reason = mode.reason();
        String found = switch (mode.verdict()) {
            case LINEARIZABLE -> linearizable(mode.size());
            case KEPT -> holds(mode);
            case VIOLATED -> violated(mode, status);
            case UNKNOWN ->
                reason == null
                        ? "unknown."
                        : "unknown. Reason: " + Formats.visible(reason, 300) + (reason.endsWith(".") ? "" : ".");
        };
        return found
                + (status.kind() == ModeStatus.Kind.NOT_SEEN ? " The expected violation was not found." : "")
                + (mode.anomalies().isEmpty() ? "" : " Anomalies: " + anomalies(mode) + ".")
                + stale(mode)
                + details(mode);
    }

    /** Returns the names of a mode's anomalies, each once. */
    public static String anomalies(ModeResult mode) {
        return Formats.visible(
                mode.anomalies().stream().map(Anomaly::name).distinct().collect(Collectors.joining(", ")), 200);
    }

    /**
     * Returns the further facts that the checker reported, each after a space. The level and the warnings stand
     * elsewhere.
     */
    public static String details(ModeResult mode) {
        return mode.details().entrySet().stream()
                .filter(detail -> !detail.getValue().isEmpty())
                .filter(detail -> !detail.getKey().equals(Judge.WARNINGS))
                .filter(detail -> !detail.getKey().equals(CheckContext.LEVEL)
                        || !String.join(", ", detail.getValue())
                                .equals(mode.subject().level()))
                .map(detail -> " "
                        + Formats.visible(
                                DETAILS.getOrDefault(detail.getKey(), detail.getKey()) + ": "
                                        + String.join(", ", detail.getValue()),
                                400)
                        + ".")
                .collect(Collectors.joining());
    }

    /** Returns the guarantee that the system claims for a read mode. The result is empty if the run does not say. */
    public static String guarantee(RunInfo info, String mode) {
        RunInfo.DeclaredMode declared = info.readMode(mode);
        if (declared == null) {
            return "";
        }
        if (declared.isBounded() && declared.guarantee().equals("none")) {
            return "bounded staleness";
        }
        return declared.guarantee().equals("none") ? "no guarantee" : Formats.visible(declared.guarantee(), 40);
    }

    private static String linearizable(ModeResult.Size size) {
        return size.operations() == 0
                ? "no operations to check."
                : "linearizable (" + Formats.count(size.operations(), "operation")
                        + (size.keys() == 0 ? "" : " on " + Formats.count(size.keys(), "key")) + ").";
    }

    private static String holds(ModeResult mode) {
        String operations = Formats.count(mode.size().operations(), "operation");
        String level = mode.subject().level();
        return level == null
                ? "the guarantee holds for all " + operations + claim(mode)
                : Formats.visible(level, 40) + " (" + operations + ").";
    }

    private static String claim(ModeResult mode) {
        String claim = mode.subject().claim();
        return claim.isEmpty() ? "." : " (" + Formats.visible(claim, 200) + ").";
    }

    private static String violated(ModeResult mode, ModeStatus status) {
        String found = status.text() + ". ";
        String level = mode.subject().level();
        if (level != null) {
            // The status' label names the level, unless writes were lost or reads were stale.
            return status.label().endsWith(level) ? found.strip() : found + "Not " + Formats.visible(level, 40) + ".";
        }
        if (!mode.subject().linearizability()) {
            return found + "The guarantee does not hold" + claim(mode);
        }
        long keys = mode.size().violatedKeys();
        return found + "Not linearizable" + (keys == 0 ? "." : " on " + Formats.count(keys, "key") + ".");
    }

    private static String stale(ModeResult mode) {
        String sentence = ViolationText.staleReads(mode);
        return sentence.isEmpty() ? "" : " " + sentence;
    }

    public static String lost(long writes) {
        return Formats.count(writes, "acknowledged write") + " lost";
    }
}
