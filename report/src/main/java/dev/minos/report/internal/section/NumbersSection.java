package dev.minos.report.internal.section;

import dev.minos.report.internal.data.Tally;
import dev.minos.report.internal.data.Traffic;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.internal.judge.service.Availability;
import java.util.ArrayList;
import java.util.List;

/** Each kind of operation in each part of the run: how many, availability and latency, for the whole run and for each fault's window. */
record NumbersSection(Traffic traffic, Availability availability, Markup warning) {
    /** The most fault windows whose table starts open. A longer table is folded. */
    private static final int WINDOWS_OPEN = 4;

    Markup markup() {
        List<Markup> whole = new ArrayList<>();
        List<Markup> windows = new ArrayList<>();
        for (Traffic.Part part : traffic.parts()) {
            (part.fault() == 0 ? whole : windows).add(body(part));
        }
        boolean folded = windows.size() > WINDOWS_OPEN;
        List<Markup> open = new ArrayList<>(whole);
        if (!folded) {
            open.addAll(windows);
        }
        return Markup.of(
                "<section class=\"numbers\"><h3>Availability and latency</h3>{}{}{}</section>",
                warning,
                table(open),
                Markup.when(
                        folded,
                        Markup.of(
                                "<details><summary>{}</summary>{}</details>",
                                Formats.count(windows.size(), "fault window"),
                                table(windows))));
    }

    private static Markup table(List<Markup> bodies) {
        return Markup.of("""
                <div class="scroll" tabindex="0" role="group" aria-label="Operations, availability and latency"><table class="tallies">
                <thead><tr><th scope="col">operation</th><th scope="col" class="n">requests</th>
                {}<th scope="col" class="n">failed</th>
                <th scope="col" class="n">indeterminate</th><th scope="col" class="n">p50</th><th scope="col" class="n">p99</th>
                <th scope="col" class="n">max</th>{}</tr></thead>
                {}</table></div>
                """, Terms.AVAILABILITY, Terms.OUTAGE, bodies);
    }

    private Markup body(Traffic.Part part) {
        List<Markup> rows = new ArrayList<>();
        for (int kind = 0; kind < traffic.kinds().size(); kind++) {
            rows.add(row(
                    traffic.labels().get(kind),
                    served(traffic.kinds().get(kind), part),
                    part.tallies().get(kind),
                    part.contiguous()));
        }
        String when =
                part.contiguous() ? Formats.moment(part.fromNanos()) + " to " + Formats.moment(part.toNanos()) : "";
        return Markup.of(
                "<tbody><tr class=\"part\"><th colspan=\"9\" scope=\"rowgroup\"><span>{}{}</span> <small>{}</small></th></tr>{}</tbody>",
                part.fault() == 0 ? "" : "during ",
                Formats.visible(part.name(), 60),
                when,
                rows);
    }

    private String served(String mode, Traffic.Part part) {
        Availability.Share share = availability.between(mode, part.fromNanos(), part.toNanos());
        Availability.Share left =
                part.contiguous() ? Availability.Share.NONE : availability.share(mode, Availability.Scope.FAULTS);
        long observed = share.observedNanos() - left.observedNanos();
        return new Availability.Share(share.servedNanos() - left.servedNanos(), observed, 0)
                .text(Availability.Scope.OVERALL);
    }

    private static Markup row(String kind, String served, Tally tally, boolean contiguous) {
        return Markup.of(
                "<tr><th scope=\"row\">{}</th><td class=\"n\">{}</td><td class=\"n\">{}</td><td class=\"n\">{}</td>"
                        + "<td class=\"n\">{}</td><td class=\"n\">{}</td><td class=\"n\">{}</td><td class=\"n\">{}</td><td class=\"n\">{}</td></tr>",
                Formats.visible(kind, 60),
                Formats.count(tally.invoked()),
                served,
                Formats.count(tally.failedOps()),
                Formats.count(tally.unknownOps()),
                tally.latency(50),
                tally.latency(99),
                tally.latency(100),
                contiguous ? Formats.duration(tally.longestGapNanos()) : "");
    }
}
