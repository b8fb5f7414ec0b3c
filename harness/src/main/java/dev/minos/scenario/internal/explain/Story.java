package dev.minos.scenario.internal.explain;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.describe.TextTable;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One failure in words: its title, and the recorded facts that lead to it, in their order. A story states no cause: each
 * line can be checked against the files of its run.
 *
 * @param title what happened, and under which fault
 * @param expected what the store should have done, as a sentence
 * @param summary what it did instead
 * @param trace the log of a crash
 */
public record Story(String title, String expected, String summary, List<Line> lines, List<String> trace) {
    private static final int MOST_STORIES = 3;

    /** The failures that describe how a run ended. They get a story only if no other failure has one. */
    private static final Set<FailureKind.Category> AFTERMATH =
            Set.of(FailureKind.Category.OTHER, FailureKind.Category.DIVERGED, FailureKind.Category.NO_RECOVERY);

    private static final int USUAL_LINES = 7;

    /** A symptom with many lines of its own still gets so many events. */
    private static final int FEWEST_EVENTS = 3;

    private static final int FAULTS_IN_A_TITLE = 2;

    /** A fact, and its moment on the run's clock. */
    public record Line(long nanos, String text) {
        public Line {
            text = AnomalyText.plain(text);
        }

        public String time() {
            return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
        }
    }

    /** Returns the stories of the first failures that a run's scenario forbids or expects. */
    public static List<Story> of(RecordedRun run) throws IOException {
        return of(run, mode -> !mode.met() || mode.expectation() != Expectation.ANY);
    }

    /** Returns the stories of the first failures that a run's scenario forbids. */
    public static List<Story> ofForbidden(RecordedRun run) throws IOException {
        return of(run, mode -> !mode.met());
    }

    private static List<Story> of(RecordedRun run, Predicate<ModeResult> isTold) throws IOException {
        RunVerdict verdict = run.verdict();
        List<FailureKind> kinds = FailureKind.shownBy(run);
        Map<String, Story> stories = new LinkedHashMap<>();
        for (FailureKind kind : kinds) {
            ModeResult mode = kind.mode() == null ? null : verdict.mode(kind.mode());
            boolean isAllowed = mode != null && !isTold.test(mode);
            // A loss stands for the anomalies that it causes.
            boolean followsLoss = kinds.contains(FailureKind.LOST_WRITES) && kind.mayFollowLoss();
            boolean isAftermath = !stories.isEmpty() && AFTERMATH.contains(kind.category());
            if (!isAllowed && !followsLoss && !isAftermath && stories.size() < MOST_STORIES) {
                Story story = of(run, kind);
                stories.putIfAbsent(story.title, story);
            }
        }
        return List.copyOf(stories.values());
    }

    /** Returns the story of one failure. */
    public static Story of(RecordedRun run, FailureKind kind) throws IOException {
        Symptom symptom = Symptom.of(run, kind);
        int room = Math.max(FEWEST_EVENTS, USUAL_LINES - symptom.lines().size());
        List<ClusterLines.Event> events = new ClusterLines(run.timeline(), symptom).events(room);
        List<Line> lines = new ArrayList<>(symptom.lines());
        events.forEach(event -> lines.add(event.line()));
        lines.sort(Comparator.comparingLong(Line::nanos));
        List<FaultSpan> faults = events.stream()
                .flatMap(event -> Stream.ofNullable(event.begins()))
                .toList();
        // The title of a crash ends with its message.
        String[] title = symptom.title().split("(?=: )", 2);
        return new Story(
                AnomalyText.plain((title[0] + " " + circumstance(run, kind, symptom, faults)).strip()
                        + (title.length > 1 ? title[1] : "")),
                expected(run.verdict(), kind),
                AnomalyText.plain(sentence(symptom.summary())),
                lines,
                kind.trace());
    }

    private static String circumstance(RecordedRun run, FailureKind kind, Symptom symptom, List<FaultSpan> told) {
        if (told.isEmpty()) { // A reused cluster may have met the faults of an earlier scenario.
            boolean isNew = run.stored().conditions().earlierScenarios().isEmpty();
            return isNew && kind.category() != FailureKind.Category.OTHER ? "without any fault" : "";
        }
        List<FaultSpan> faults = told.stream()
                .sorted(Comparator.comparing(FaultWords.Family::of))
                .toList();
        String nouns = faults.stream()
                .map(FaultWords.Family::noun)
                .distinct()
                .limit(FAULTS_IN_A_TITLE)
                .collect(Collectors.joining(" and "));
        if (kind.equals(FailureKind.LOST_WRITES)) {
            return "in " + nouns;
        }
        // A stall begins with its fault, and may outlast it.
        long nanos = kind.category() == FailureKind.Category.STALL
                ? (symptom.fromNanos() + symptom.toNanos()) / 2
                : symptom.toNanos();
        FaultSpan first = faults.get(0);
        return (first.certain().covers(nanos) ? "during " : "after ") + nouns;
    }

    private static String expected(RunVerdict verdict, FailureKind kind) {
        ModeResult mode = kind.mode() == null ? null : verdict.mode(kind.mode());
        return switch (kind.category()) {
            case LOST_WRITES -> "An acknowledged write stays readable until another replaces it.";
            case ANOMALY ->
                mode == null || mode.subject().linearizability()
                        ? "Operations are linearizable: each sees the writes that were acknowledged before it began, and no value that was not written."
                        : sentence(mode.subject().title() + " " + mode.subject().claim());
            case STALENESS_BOUND -> "No read is staler than the store's bound allows.";
            case CRASH_LINE, EXIT -> "A node keeps running, and starts again after a fault.";
            case DIVERGED -> "Once the faults are over, all replicas hold the same values.";
            case STALL -> "The store serves as long as enough of its nodes are up and connected.";
            case NO_RECOVERY, OTHER -> "Once the faults are over, the store works as it did before them.";
        };
    }

    private static String sentence(String text) {
        return text.isEmpty()
                ? text
                : Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    /** Returns the lines as text, each after its time. */
    public List<String> text() {
        return TextTable.lines(
                lines.stream().map(line -> List.of(line.time(), line.text)).toList(), column -> column == 0);
    }
}
