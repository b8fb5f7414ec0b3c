package dev.minos.report.internal.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.report.internal.anomaly.WhySection;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.Page;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.internal.spi.MessageSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The message diagram of a run. If its messages do not fit into the report, a second page shows the diagram with more
 * of them.
 */
public record MessagesSection(Run run, MessageLog log, JsonNode summary) {
    public static final String FILE = "messages.html";
    public static final String SCRIPT = "messages.js";

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Returns the section, which is empty if the run recorded no messages, and writes the second page if it is needed.
     *
     * @param pageDirectory where the report will be
     */
    public static Markup of(Run run, Path pageDirectory, int roomBytes) throws IOException {
        Path directory = run.directory();
        if (directory == null || !Files.isRegularFile(directory.resolve(MessageSource.MESSAGES))) {
            return Markup.NONE;
        }
        MessageLog log =
                MessageLog.read(directory.resolve(MessageSource.MESSAGES), new WhySection(run).cited(), run.endNanos());
        MessagesSection section =
                new MessagesSection(run, log, RunFiles.object(directory.resolve(MessageSource.SUMMARY)));
        MessageLog.Excerpt excerpt = log.excerpt(roomBytes);
        if (excerpt.rows() == log.total()) {
            return section.markup(excerpt, Markup.NONE);
        }
        Path page = section.write(directory.resolve(FILE));
        return section.markup(
                excerpt,
                Markup.of(
                        " <a class=\"whole\" href=\"./{}\">Open the others in {}.</a>",
                        pageDirectory.toUri().relativize(page.toUri()),
                        FILE));
    }

    private Path write(Path file) throws IOException {
        String name = Formats.visible(run.info().scenario(), 80);
        Markup main = Markup.of(
                "<header class=\"top\"><span class=\"brand\">Minos</span> <span>{}</span></header><main>{}</main>",
                name,
                markup(log.excerpt(MessageLog.MAX_BYTES), Markup.of(" The others are in {}.", MessageSource.MESSAGES)));
        return Page.write(
                file, Page.of("Messages: " + name + " – Minos", main, "{}", "common.js", "packed.js", SCRIPT));
    }

    private Markup markup(MessageLog.Excerpt excerpt, Markup others) throws IOException {
        Map<String, Object> json = excerpt.json();
        json.put("nodes", run.info().nodes());
        json.put(
                "faults",
                run.faults().stream()
                        .filter(FaultSpan::wasActive)
                        .map(fault -> List.of(
                                fault.fromNanos() / 1e9, fault.toNanos() / 1e9, Formats.visible(fault.fault(), 100)))
                        .toList());
        long omitted = summary.path("omitted").asLong();
        return Markup.of(
                """
                <section class="messages" data-messages="{}"><h3>Messages</h3>
                <p class="hint">{} recorded.{}{}</p>{}{}{}
                <script type="application/json">{}</script></section>
                """,
                run.anchor(),
                Formats.count(log.total(), "message"),
                Markup.when(
                        excerpt.rows() < log.total(),
                        Markup.of(
                                " This page has {}: those around counterexamples, then the earliest.{}",
                                Formats.count(excerpt.rows()),
                                others)),
                delay(summary.path("addedDelay")),
                warning(summary.path("warning").asText("")),
                warning(
                        omitted == 0
                                ? ""
                                : "Not recorded: " + Formats.count(omitted, "message")
                                        + ". They came faster than they could be written, or after the file was full."),
                warning(log.damage()),
                Markup.script(JSON.writeValueAsString(json)));
    }

    private static String delay(JsonNode delay) {
        return delay.path("messages").asLong() == 0
                ? ""
                : " Delay added by Minos: median " + millis(delay.path("medianMillis")) + ", p99 "
                        + millis(delay.path("p99Millis")) + ".";
    }

    private static String millis(JsonNode millis) {
        return Formats.duration(Math.round(millis.asDouble() * 1e6));
    }

    private static Markup warning(String text) {
        return Markup.when(!text.isEmpty(), Markup.of("<p class=\"warning\">{}</p>", Formats.visible(text, 400)));
    }
}
