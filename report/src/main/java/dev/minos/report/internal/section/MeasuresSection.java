package dev.minos.report.internal.section;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.report.internal.data.ModeVerdict;
import dev.minos.report.internal.data.Timing;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import java.util.ArrayList;
import java.util.List;

/** How far each mode was from linearizable: what docs/design/measures.md explains, side by side. */
public final class MeasuresSection {
    private static final List<String> SESSIONS =
            List.of("read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads");
    private static final List<String> LOSSES = List.of("lost", "resurrected", "failedButSeen");

    private final List<ModeVerdict> modes;
    private final Timing timing;

    public MeasuresSection(List<ModeVerdict> modes, Timing timing) {
        this.modes = modes;
        this.timing = timing;
    }

    public Markup markup() {
        List<ModeVerdict> measured =
                modes.stream().filter(verdict -> verdict.measures().isObject()).toList();
        if (measured.isEmpty()) {
            return Markup.NONE;
        }
        List<Markup> rows = new ArrayList<>();
        measured.forEach(verdict -> rows.add(row(verdict)));
        return Markup.of(
                """
                <section class="measures"><h3>How far from linearizable</h3>
                <div class="scroll" tabindex="0" role="group" aria-label="Consistency by read mode"><table>
                <thead><tr><th scope="col">mode</th>{}<th scope="col" class="n">latest versions needed</th>
                <th scope="col">sequential per key</th>
                <th scope="col" class="n">own writes not read</th><th scope="col" class="n">reads going back</th>
                <th scope="col" class="n">writes seen out of order</th><th scope="col" class="n">answers seen before questions</th>
                <th scope="col" class="n">writes that none of them saw</th><th scope="col" class="n">deleted, yet seen</th>
                <th scope="col" class="n">failed, yet seen</th></tr></thead>
                <tbody>{}</tbody></table></div>
                <p class="hint">Each row knows the reads of its mode alone. Everything counted is certain; the truth may be more. <code>minos check --measure</code>
                names the operations that show each number.</p></section>
                """,
                Markup.when(
                        timing.known(),
                        Markup.of("<th scope=\"col\">reads return what was there at most … ago (Δ)</th>"
                                + "<th scope=\"col\">if all lasted … longer (Γ)</th>")),
                rows);
    }

    private Markup row(ModeVerdict verdict) {
        JsonNode measures = verdict.measures();
        List<Markup> counts = new ArrayList<>();
        for (String guarantee : SESSIONS) {
            counts.add(count(measures.path("sessions").path(guarantee).path("violations")));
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
            return least.isNull() ? "nothing helps" : least.asDouble() == 0 ? "0" : duration(least);
        }
        return most.isNull() ? "unknown, ≥ " + duration(least) : duration(least) + " to " + duration(most);
    }

    private static String duration(JsonNode millis) {
        return Formats.duration(Math.round(millis.asDouble() * 1e6));
    }

    private static String versions(JsonNode json) {
        if (!json.path("possible").asBoolean(true)) {
            return "nothing helps";
        }
        String least = Formats.count(json.path("atLeast").asLong());
        JsonNode most = json.path("atMost");
        if (json.path("exact").asBoolean()) {
            return least;
        }
        return most.isNull() ? "unknown, ≥ " + least : least + " to " + Formats.count(most.asLong());
    }
}
