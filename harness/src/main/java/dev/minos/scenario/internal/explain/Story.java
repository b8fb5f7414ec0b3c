package dev.minos.scenario.internal.explain;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The recorded facts that lead to one failure, in their order. A story states no cause: each line can be checked against the
 * files of its run.
 *
 * @param title the failure in one line; that of a crash has its node, its time and its message
 */
public record Story(String title, List<Line> lines) {
    private static final int MOST_STORIES = 3;

    /** The failures that describe how a run ended. They get a story only if no other failure has one. */
    private static final Set<FailureKind.Category> AFTERMATH =
            Set.of(FailureKind.Category.OTHER, FailureKind.Category.DIVERGED, FailureKind.Category.NO_RECOVERY);

    /** The most faults and changes of the nodes in a story. Those nearest to the failure's own lines are preferred. */
    private static final int MOST_EVENTS = 14;

    /** The most faults and changes of the nodes that may precede the failure's first line. */
    private static final int MOST_EARLIER = 8;

    /** A fact, and its moment on the run's clock. */
    public record Line(long nanos, String text) {
        public Line {
            text = AnomalyText.plain(text);
        }

        public String time() {
            return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
        }
    }

    /** Returns the stories of the first failures that a run's scenario forbids or expects. A loss stands for its anomalies. */
    public static List<Story> of(RecordedRun run) throws IOException {
        RunVerdict verdict = run.verdict();
        List<FailureKind> kinds = FailureKind.shownBy(run);
        List<Story> stories = new ArrayList<>();
        for (FailureKind kind : kinds) {
            ModeResult mode = kind.mode() == null ? null : verdict.mode(kind.mode());
            boolean isAllowed = mode != null && mode.met() && mode.expectation() == Expectation.ANY;
            boolean followsLoss = kinds.contains(FailureKind.LOST_WRITES) && kind.mayFollowLoss();
            boolean isAftermath = !stories.isEmpty() && AFTERMATH.contains(kind.category());
            if (!isAllowed && !followsLoss && !isAftermath && stories.size() < MOST_STORIES) {
                stories.add(of(run, kind));
            }
        }
        return stories.stream()
                .filter(story -> !story.lines.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the story of one failure. It has no lines if the run's files do not date the failure. */
    public static Story of(RecordedRun run, FailureKind kind) throws IOException {
        Symptom symptom = Symptom.of(run, kind);
        List<Line> own = symptom.lines();
        if (own.isEmpty()) {
            return new Story(symptom.title(), List.of());
        }
        ClusterLines cluster = new ClusterLines(run.timeline());
        List<Line> lines = new ArrayList<>(nearest(cluster.events(symptom.write()), symptom.fromNanos(), own));
        // An event at the moment of the symptom follows it, unless the symptom tells of it already.

        lines.removeIf(
                event -> own.stream().anyMatch(line -> line.nanos == event.nanos && line.text.startsWith(event.text)));
        lines.addAll(0, own);
        lines.add(0, new Line(symptom.fromNanos(), cluster.state(symptom.fromNanos())));
        lines.sort(Comparator.comparingLong(Line::nanos));
        return new Story(symptom.title(), lines);
    }

    /** Returns the events up to the last of the symptom's lines that are nearest to one, and a line for each run of the others. */
    private static List<Line> nearest(List<Line> all, long fromNanos, List<Line> own) {
        long lastNanos = own.stream().mapToLong(Line::nanos).max().orElseThrow();
        List<Line> events =
                all.stream().filter(event -> event.nanos <= lastNanos).toList();
        long earlier = events.stream().filter(event -> event.nanos < fromNanos).count();
        ToLongFunction<Line> distance = event -> own.stream()
                .mapToLong(line -> Math.abs(line.nanos - event.nanos))
                .min()
                .orElseThrow();
        List<Line> told = events.stream()
                .skip(Math.max(0, earlier - MOST_EARLIER))
                .sorted(Comparator.comparingLong(distance))
                .limit(MOST_EVENTS)
                .toList();
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < events.size(); ) {
            int omitted = (int) events.stream()
                    .skip(i)
                    .takeWhile(event -> !told.contains(event))
                    .count();
            lines.add(
                    omitted < 2
                            ? events.get(i)
                            : new Line(events.get(i).nanos, "(" + omitted + " events are left out)"));
            i += Math.max(1, omitted);
        }
        return lines;
    }

    /** Returns the lines as text, each after its time. */
    public List<String> text() {
        int width = lines.stream().mapToInt(line -> line.time().length()).max().orElse(0);
        return lines.stream()
                .map(line -> " ".repeat(width - line.time().length()) + line.time() + "  " + line.text)
                .toList();
    }
}
