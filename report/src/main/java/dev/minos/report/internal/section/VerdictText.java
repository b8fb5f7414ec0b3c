package dev.minos.report.internal.section;

import dev.minos.report.internal.data.ModeVerdict;
import dev.minos.report.internal.data.ModeVerdict.StaleReads;
import dev.minos.report.internal.data.RunInfo;
import dev.minos.report.internal.html.Formats;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Verdicts in sentences. */
public final class VerdictText {
    private VerdictText() {}

    /** What was found of one mode in one run. */
    static String sentence(ModeVerdict mode) {
        String found = switch (mode.verdict()) {
            case "linearizable" -> linearizable(mode);
            case "kept" -> kept(mode);
            case "violated" -> mode.isOfItsOwn() ? broken(mode) : violated(mode);
            default ->
                "could not be decided" + (mode.reason() == null ? "." : ": " + Formats.visible(mode.reason(), 300));
        };
        return found
                + (mode.anomalyNames().isEmpty() ? "" : " Anomalies: " + anomalies(mode) + ".")
                + details(mode)
                + stale(mode);
    }

    /** The names of a mode's anomalies, each once. */
    public static String anomalies(ModeVerdict mode) {
        return Formats.visible(String.join(", ", mode.anomalyNames()), 200);
    }

    /** The further facts that the checker reported, each after a space. */
    public static String details(ModeVerdict mode) {
        return mode.details().entrySet().stream()
                .filter(detail -> !detail.getValue().isEmpty())
                .map(detail ->
                        " " + Formats.visible(detail.getKey() + ": " + String.join(", ", detail.getValue()), 400) + ".")
                .collect(Collectors.joining());
    }

    /** The guarantee that the system claims for a read mode; empty if the run does not say. */
    public static String guarantee(RunInfo info, String mode) {
        RunInfo.ReadMode declared = info.readMode(mode);
        if (declared == null) {
            return "";
        }
        return declared.guarantee().equals("none") ? "no guarantee" : Formats.visible(declared.guarantee(), 40);
    }

    private static String linearizable(ModeVerdict mode) {
        String found = mode.operations() == 0
                ? "had no operation to judge."
                : "was linearizable: one order explains all " + Formats.count(mode.operations(), "operation")
                        + (mode.keys() == 0 ? "" : " on " + Formats.count(mode.keys(), "key")) + ".";
        return mode.met() ? found : found + " The scenario was meant to show a violation, and did not.";
    }

    private static String kept(ModeVerdict mode) {
        return "kept its promise in all " + Formats.count(mode.operations(), "operation") + promise(mode);
    }

    private static String broken(ModeVerdict mode) {
        return "broke its promise" + stance(mode) + promise(mode);
    }

    private static String promise(ModeVerdict mode) {
        return mode.promise().isEmpty() ? "." : ": " + Formats.visible(mode.promise(), 200) + ".";
    }

    private static String violated(ModeVerdict mode) {
        long keys = mode.violatedKeys();
        return "was not linearizable" + stance(mode)
                + (keys == 0 ? "." : keys == 1 ? " (on one key)." : " (on " + Formats.count(keys) + " keys).");
    }

    private static String stance(ModeVerdict mode) {
        return !mode.met()
                ? ", which this scenario forbids"
                : mode.expectation().equals("violation") ? ", as this scenario is meant to show" : "";
    }

    private static String stale(ModeVerdict mode) {
        StaleReads stale = mode.staleness();
        if (stale == null || stale.reads() == 0) {
            return "";
        }
        if (stale.stale() == 0) {
            return " None of its " + Formats.count(stale.reads(), "read") + " was stale.";
        }
        return String.format(
                Locale.ROOT,
                " %s of its %s %s stale, by up to %s or %s.",
                Formats.count(stale.stale()),
                Formats.count(stale.reads(), "read"),
                stale.stale() == 1 ? "was" : "were",
                Formats.duration((long) (stale.maxMillis() * 1e6)),
                Formats.count(stale.maxVersions(), "version"));
    }

    static String lost(long writes) {
        return Formats.count(writes, "acknowledged write") + " lost";
    }

    public static String outcome(String outcome) {
        return switch (outcome) {
            case "expected" -> "As expected";
            case "violated" -> "Violated";
            case "failed" -> "Testbed failed";
            default -> "Unknown";
        };
    }

    /** A mark that tells outcomes apart without colour. */
    public static String mark(String outcome) {
        return switch (outcome) {
            case "expected" -> "✓";
            case "violated" -> "✗";
            case "failed" -> "!";
            default -> "?";
        };
    }

    /** The worst of several outcomes. */
    public static String worst(List<String> outcomes) {
        return List.of("violated", "failed", "unknown").stream()
                .filter(outcomes::contains)
                .findFirst()
                .orElse("expected");
    }
}
