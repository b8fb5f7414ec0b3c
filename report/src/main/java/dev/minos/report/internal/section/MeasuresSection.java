package dev.minos.report.internal.section;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.checker.measure.internal.metric.Sessions.Guarantee;
import dev.minos.report.internal.data.Run;
import dev.minos.report.internal.data.Timing;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.ModeResult;
import java.util.ArrayList;
import java.util.List;

/** How far each mode was from linearizable: what docs/design/measures.md explains, side by side. */
public final class MeasuresSection {
    private static final List<String> LOSSES = List.of("lost", "resurrected", "failedButSeen");

    private static final List<Markup> TIME_HEADINGS = List.of(
            Terms.text(
                    "Δ-atomicity",
                    "The smallest Δ for which the history is linearizable if every read may take effect up to Δ before its invocation. 0 is linearizable."),
            Terms.text(
                    "Γ-atomicity",
                    "The smallest Γ for which the history is linearizable if every operation starts Γ/2 earlier and ends Γ/2 later. 0 is linearizable."));
    private static final List<Markup> HEADINGS = List.of(
            Terms.number(
                    "k-atomicity",
                    "The smallest k for which every read returns one of the k latest values. 1 is linearizable."),
            Terms.text("sequential per key", "Whether each key by itself is sequentially consistent."),
            Terms.number("read your writes", "Violations: a process did not see its own earlier write."),
            Terms.number("monotonic reads", "Violations: a process read an older value after a newer one."),
            Terms.number("monotonic writes", "Violations: the writes of one process were seen out of order."),
            Terms.number(
                    "writes follow reads",
                    "Violations: a write was seen without a value that its process had read before."),
            Terms.number(
                    "writes never seen",
                    "Acknowledged writes that the reads of this mode never caught up with, or that a later CAS missed."),
            Terms.number("resurrected values", "Values that were read after they had been deleted."),
            Terms.number("failed writes seen", "Writes that definitely failed, but whose value was read."));

    private final Run run;
    private final Timing timing;

    public MeasuresSection(Run run) {
        this.run = run;
        this.timing = run.timing();
    }

    public Markup markup() {
        List<ModeResult> measured = run.verdicts().stream()
                .filter(verdict -> run.measures(verdict).isObject())
                .toList();
        if (measured.isEmpty()) {
            return Markup.NONE;
        }
        List<Markup> rows = new ArrayList<>();
        measured.forEach(verdict -> rows.add(row(verdict)));
        return Markup.of("""
                <section class="measures"><h3>Distance from linearizability</h3>
                <div class="scroll" tabindex="0" role="group" aria-label="Consistency by read mode"><table>
                <thead><tr><th scope="col">mode</th>{}{}</tr></thead>
                <tbody>{}</tbody></table></div>
                <p class="hint">Each row uses only the reads of its mode. Counts are lower bounds. A session guarantee is not tested
                if no process reads and writes one key in a way that could violate it. Point at a heading for its
                definition; <code>minos check --measure</code> lists the operations behind each number.</p></section>
                """, timing.known() ? TIME_HEADINGS : List.of(), HEADINGS, rows);
    }

    private Markup row(ModeResult verdict) {
        JsonNode measures = run.measures(verdict);
        List<Markup> counts = new ArrayList<>();

        for (Guarantee guarantee : Guarantee.values()) {
            JsonNode tally = measures.path("sessions").path(guarantee.words().replace(' ', '-'));
            JsonNode count = tally.path("violations");
            // Runs of earlier releases do not record it.
            boolean isTested = tally.path("tested").asBoolean(true);
            counts.add(isTested ? count(count) : Markup.of("<td class=\"n\">not tested</td>"));
        }
        for (String loss : LOSSES) {
            counts.add(count(measures.path("losses").path(loss).path("count")));
        }
        return Markup.of(
                "<tr><th scope=\"row\">{}</th>{}<td class=\"n\">{}</td><td>{}</td>{}</tr>",
                verdict.mode().isEmpty() ? "all reads" : Formats.visible(verdict.mode(), 40),
                Markup.when(
                        timing.known(),
                        Markup.of(
                                "<td>{}</td><td>{}</td>", time(measures.path("delta")), time(measures.path("gamma")))),
                versions(measures.path("versions")),
                Formats.visible(measures.path("sequential").path("answer").asText("unknown"), 20),
                counts);
    }

    private static Markup count(JsonNode count) {
        return Markup.of("<td class=\"n\">{}</td>", count.asLong() == 0 ? "–" : Formats.count(count.asLong()));
    }

    /** A relaxation of times. */
    private static String time(JsonNode json) {
        JsonNode least = json.path("atLeastMillis");
        JsonNode most = json.path("atMostMillis");
        if (json.path("exact").asBoolean()) {
            return least.isNull() ? "∞" : least.asDouble() == 0 ? "0" : duration(least);
        }
        return most.isNull() ? "unknown, ≥ " + duration(least) : duration(least) + " to " + duration(most);
    }

    private static String duration(JsonNode millis) {
        return Formats.duration(Math.round(millis.asDouble() * 1e6));
    }

    private static String versions(JsonNode json) {
        if (!json.path("possible").asBoolean(true)) {
            return "∞";
        }
        String least = Formats.count(json.path("atLeast").asLong());
        JsonNode most = json.path("atMost");
        if (json.path("exact").asBoolean()) {
            return least;
        }
        return most.isNull() ? "unknown, ≥ " + least : least + " to " + Formats.count(most.asLong());
    }
}
