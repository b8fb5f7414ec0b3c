package dev.minos.scenario.internal.explain;

import dev.minos.checker.Counterexample;
import dev.minos.checker.internal.explain.OperationPicture;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.mode.BoundCheck;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.judge.verdict.ModeStatus;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Note;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The anomalies of a run and the state of its nodes, for a failed JUnit test and for the journal of a search. */
public final class ViolationText {
    /** A longer history is not read again only to draw a few of its operations. */
    private static final long MAX_HISTORY_BYTES = 100 << 20;

    private static final Set<String> SHOWN_ELSEWHERE = Set.of(BoundCheck.DETAIL, Judge.KNOSSOS);

    private ViolationText() {}

    /** Returns the anomalies of one mode, with the picture of its first counterexample. */
    public static List<String> lines(ModeResult mode, RecordedRun run) {
        return mode.anomalies().isEmpty() ? List.of() : of(mode, run, Set.of());
    }

    /** Returns the stories of a run's failures, and then the state of its nodes, without indentation. */
    public static List<String> ofCluster(Path directory) {
        return read(directory, ViolationText::ofCluster);
    }

    private static List<String> ofCluster(RecordedRun run) {
        List<String> lines = new ArrayList<>();
        try {
            for (Story story : Story.of(run)) {
                lines.add("story: " + AnomalyText.plain(story.title()));
                story.text().forEach(line -> lines.add("  " + line));
            }
        } catch (IOException unreadable) {
            return List.of(unreadable(unreadable));
        }
        lines.addAll(ofNodes(run));
        return lines;
    }

    private static List<String> ofNodes(RecordedRun run) {
        List<String> lines = new ArrayList<>();
        try {
            RunVerdict verdict = run.stored();
            for (Note crash : NodeRow.traces(verdict)) {
                lines.add("the log of " + AnomalyText.plain(crash.clause().node()) + " at its crash:");
                crash.trace().forEach(line -> lines.add("  | " + AnomalyText.plain(line)));
            }
            if (NodeRow.areDue(verdict)) {
                lines.add("nodes at the end, each with its most frequent error and the log lines that only it has:");
                NodeRow.of(run, history(run)).forEach(row -> lines.addAll(row.lines()));
            }
            if (verdict.isStoreFailure()) {
                DiskFaults.harshness(run.faults()).forEach(text -> lines.add(AnomalyText.plain(text)));
            }
        } catch (IOException unreadable) {
            lines.add(unreadable(unreadable));
        }
        return lines;
    }

    /** Returns the lines for the anomalies of one mode, without indentation and without what the run says elsewhere. */
    public static List<String> below(RunResult result, ModeResult mode) {
        return unquoted(result.verdict(), read(result.directory(), run -> of(mode, run, SHOWN_ELSEWHERE)));
    }

    /** Returns the lines without the anomaly that the verdict's sentence quotes. */
    public static List<String> unquoted(RunVerdict verdict, List<String> lines) {
        List<String> rest = new ArrayList<>(lines);
        verdict.quotedAnomaly().ifPresent(quoted -> {
            String named = AnomalyText.plain(quoted.name() + ": " + quoted.description());
            rest.replaceAll(line -> line.replace(named, AnomalyText.plain(quoted.name() + ":")));
            rest.removeIf(line -> line.strip().equals(quoted.description()));
        });
        return rest;
    }

    /** Returns how many reads of a mode were stale, and by how much. The result is empty if that was not measured. */
    public static String staleReads(ModeResult mode) {
        ModeResult.StaleReads stale = mode.staleness();
        if (stale == null || stale.reads() == 0) {
            return "";
        }
        String reads = Plural.groupedCount(stale.reads(), "read");
        if (stale.stale() == 0) {
            return "None of " + reads + " was stale.";
        }
        return String.format(
                Locale.ROOT,
                "%,d of %s %s stale, by up to %s and %s.",
                stale.stale(),
                reads,
                stale.stale() == 1 ? "was" : "were",
                Phrases.duration(Math.round(stale.maxMillis() * 1e6)),
                Plural.groupedCount(stale.maxVersions(), "version"));
    }

    /** Returns the anomalies of one mode, and its details except the hidden ones. */
    private static List<String> of(ModeResult mode, RecordedRun run, Set<String> hidden) {
        List<String> lines = new ArrayList<>();
        lines.add(ModeStatus.Kind.ofViolation(mode).note() + " violation in " + mode.mode() + ":");

        if (mode.violations().isEmpty()) {
            lines.addAll(AnomalyText.lines(mode.anomalies(), mode.details(), history(run)));
        } else {
            ModeResult.Violation first = mode.violations().get(0);
            lines.add(AnomalyText.names(
                    mode.anomalies(),
                    mode.details(),
                    mode.violations().stream().map(ModeResult.Violation::key).toList()));
            // A workload may know the cause of a counterexample.
            mode.anomalies().stream()
                    .limit(1)
                    .filter(cause -> !cause.description().equals(first.sentence()))
                    .forEach(cause -> lines.add(AnomalyText.plain(cause.description())));
            lines.add(first.sentence());
            Counterexample example = first.example();
            if (example != null) {
                lines.addAll(OperationPicture.draw(example));
            }
        }

        if (mode.staleness() != null && mode.staleness().stale() > 0) {
            lines.add(staleReads(mode));
        }
        Map<String, List<String>> details = new LinkedHashMap<>(mode.details());
        details.keySet().removeAll(hidden);
        lines.addAll(AnomalyText.details(details));
        return lines;
    }

    /**
     * Returns the run's history, or an empty one if it is too large or cannot be read. The evidence is then printed
     * without a picture.
     */
    static History history(RecordedRun run) {
        try {
            return Files.size(run.files().history()) > MAX_HISTORY_BYTES
                    ? History.builder().build()
                    : run.history();
        } catch (IOException unreadable) {
            return History.builder().build();
        }
    }

    private static List<String> read(Path directory, Function<RecordedRun, List<String>> lines) {
        try {
            return lines.apply(new RecordedRun(directory));
        } catch (IOException e) {
            return List.of(unreadable(e));
        }
    }

    private static String unreadable(IOException failure) {
        return AnomalyText.plain("the files of the run cannot be read: " + Reason.of(failure));
    }
}
