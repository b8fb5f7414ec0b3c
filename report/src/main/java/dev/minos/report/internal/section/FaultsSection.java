package dev.minos.report.internal.section;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.explain.SharedRecovery;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The section that lists the injected faults, with the evidence that each took effect. */
final class FaultsSection {
    private final List<FaultSpan> faults;
    private final Map<Integer, Window> windows = new HashMap<>();

    FaultsSection(List<FaultSpan> faults, List<Window> measured) {
        this.faults = List.copyOf(faults);
        measured.forEach(window -> windows.put(window.id(), window));
    }

    Markup markup() {
        if (faults.isEmpty()) {
            return Markup.of("<section class=\"faults\"><h3>Faults</h3><p>No faults were injected.</p></section>");
        }
        return Markup.of(
                """
                <section class="faults"><h3>Faults</h3>
                <div class="scroll" tabindex="0" role="group" aria-label="Faults"><table>
                <thead><tr><th scope="col">fault</th>{}<th scope="col" class="n">duration</th>
                <th scope="col">status</th>{}
                {}<th scope="col">evidence</th></tr></thead>
                <tbody>{}</tbody></table></div></section>
                """,
                Terms.number(
                        "start", "Time since the scenario began. A plan counts from the end of the warm-up instead."),
                Terms.number("write outage", "Longest time without an acknowledged write because of this fault."),
                Terms.number(
                        "recovery time",
                        "Time until the slowest kind of operation was served steadily again."
                                + " It is shared if the store had not recovered from an earlier fault."),
                faults.stream().map(this::row).toList());
    }

    private Markup row(FaultSpan fault) {
        Window held = windows.get(fault.id());
        return Markup.of(
                "<tr><th scope=\"row\">{}{}{}</th><td class=\"n\">{}</td><td class=\"n\">{}</td><td>{}</td>"
                        + "<td class=\"n\">{}</td><td class=\"n\">{}</td><td>{}</td></tr>",
                Formats.visible(fault.fault(), 120),
                intent(fault),
                fault.log().trigger() == null
                        ? Markup.NONE
                        : Markup.of(
                                "<small>trigger: {}</small>",
                                Formats.visible(fault.log().trigger(), 160)),
                Formats.moment(fault.fromNanos()),
                fault.wasActive() ? Formats.duration(fault.toNanos() - fault.fromNanos()) : "–",
                ended(fault),
                held == null ? "–" : Formats.duration(held.recovery().stallNanos()),
                held == null
                                || !held.recovered()
                                || held.recovery().afterNanos().isEmpty()
                        ? "–"
                        : Formats.duration(held.recovery().slowestNanos())
                                + (SharedRecovery.earlier(held, windows.values())
                                                .isEmpty()
                                        ? ""
                                        : " (shared)"),
                evidence(fault));
    }

    private static Markup intent(FaultSpan fault) {
        return fault.log().intent().equals(fault.fault())
                ? Markup.NONE
                : Markup.of(
                        "<small>scheduled as: {}</small>",
                        Formats.visible(fault.log().intent(), 120));
    }

    private static String ended(FaultSpan fault) {
        String what = switch (fault.log().phase()) {
            case HEALED -> "healed";
            case INSTALLED -> "active until the end";
            case SKIPPED -> "skipped";
            case FAILED -> "failed";
        };
        return fault.log().reason() == null
                ? what
                : what + ": " + Formats.visible(fault.log().reason(), 200);
    }

    private static Markup evidence(FaultSpan fault) {
        List<Markup> lines = new ArrayList<>();
        fault.log().evidence().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(e -> lines.add(Markup.of(
                        "<li><b>{}</b> {}</li>", Formats.visible(e.getKey(), 20), Formats.visible(e.getValue(), 300))));
        if (lines.size() <= 2) {
            return lines.isEmpty() ? Markup.of("–") : Markup.of("<ul class=\"evidence\">{}</ul>", lines);
        }
        return Markup.of(
                "<details><summary>{}</summary><ul class=\"evidence\">{}</ul></details>",
                Formats.count(lines.size(), "observation"),
                lines);
    }
}
