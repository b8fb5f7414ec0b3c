package dev.minos.report.internal.section;

import dev.minos.report.internal.html.Markup;
import dev.minos.scenario.internal.judge.service.Availability.Scope;
import java.util.List;

/** Column headings with a definition, which is their tooltip. */
final class Terms {
    static final Markup STALE_READS = number(
            "stale reads",
            "Reads that returned an old value although a newer one had been acknowledged or read before they began.");
    static final Markup AGE =
            number("median age", "How long a newer value had existed when a stale read began. A lower bound.");
    static final Markup MAX_STALENESS = number(
            "max staleness", "The greatest age of a read, and below it the staleness bound that the mode claims.");
    static final Markup P50 = number("p50 latency", "Median over all successful requests, without the final reads.");
    static final Markup P99 =
            number("p99 latency", "99th percentile over all successful requests, without the final reads.");
    static final Markup AVAILABILITY = number(
            "availability", "Share of time in which a node served the mode, averaged over the nodes with clients.");
    /** The headings of the availabilities, in the order of the scopes. */
    static final List<Markup> AVAILABILITIES = List.of(
            AVAILABILITY,
            number(Scope.FAULTS.title, "Availability at all nodes while a fault was active."),
            number(
                    Scope.MAJORITY.title,
                    "Availability during partitions, on the side with more than half of the nodes."),
            number(Scope.MINORITY.title, "Availability during partitions, on the other sides."));

    static final Markup OUTAGE = number("longest outage", "Longest time without a successful response.");

    private Terms() {}

    /** Returns the heading of a column of numbers. */
    static Markup number(String name, String definition) {
        return Markup.of("<th scope=\"col\" class=\"n term\"><abbr title=\"{}\">{}</abbr></th>", definition, name);
    }

    static Markup text(String name, String definition) {
        return Markup.of("<th scope=\"col\" class=\"term\"><abbr title=\"{}\">{}</abbr></th>", definition, name);
    }
}
