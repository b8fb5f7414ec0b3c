package dev.minos.report.internal.section;

import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.log.NodeLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Shows the stories of a run's failures. Each line opens what the nodes logged at that moment, and needs no script for that. */
public final class StorySection {
    private static final int LINES_OF_A_NODE = 6;

    private StorySection() {}

    public static Markup of(Run run) throws IOException {
        RecordedRun recorded = run.recorded();
        return recorded == null ? Markup.NONE : of(recorded, Story.of(recorded));
    }

    public static Markup of(RecordedRun run, List<Story> stories) throws IOException {
        List<Long> moments = stories.stream()
                .flatMap(story -> story.lines().stream())
                .map(Story.Line::nanos)
                .toList();
        if (moments.isEmpty()) {
            return Markup.NONE;
        }
        List<NodeLog> logs = new ArrayList<>();
        for (String node : run.info().nodes()) {
            logs.add(run.log(node, moments));
        }
        return Markup.of(
                "<section class=\"story\"><h3>Story</h3><p class=\"hint\">These are recorded facts in their order. Open a line to see the logs at that moment.</p>{}</section>",
                stories.stream()
                        .filter(story -> !story.lines().isEmpty())
                        .map(story -> Markup.of(
                                "<h4><bdi>{}</bdi></h4><ol>{}</ol>",
                                Formats.visible(story.title(), 300),
                                story.lines().stream()
                                        .map(line -> line(line, logs))
                                        .toList()))
                        .toList());
    }

    private static Markup line(Story.Line line, List<NodeLog> logs) {
        List<Markup> logged = new ArrayList<>();
        for (NodeLog log : logs) {
            for (NodeLog.Line near : log.near(line.nanos(), LINES_OF_A_NODE)) {
                String offset = String.format(Locale.ROOT, "%+.0f ms", (near.nanos() - line.nanos()) / 1e6);
                logged.add(
                        Markup.of("<li><span>{}</span> <b>{}</b> <bdi>{}</bdi></li>", offset, log.node(), shown(near)));
            }
        }
        return Markup.of(
                "<li><details><summary><time>{}</time> <bdi>{}</bdi></summary>{}</details></li>",
                line.time(),
                Formats.visible(line.text(), 900),
                logged.isEmpty()
                        ? Markup.of("<p class=\"hint\">No node logged a line within one second.</p>")
                        : Markup.of("<ol class=\"log\" tabindex=\"0\">{}</ol>", logged));
    }

    /** Returns a line of a log as a page shows it. Only the start of a long line was read, so its length is not known. */
    static String shown(NodeLog.Line line) {
        String start = line.text()
                .substring(0, Math.min(NodeLog.LINE_LENGTH, line.text().length()));
        String text =
                Formats.visible(start.replace('\t', ' '), NodeLog.LINE_LENGTH) + (start.equals(line.text()) ? "" : "…");
        return line.times() == 1 ? text : text + " (" + Formats.count(line.times()) + " times)";
    }
}
