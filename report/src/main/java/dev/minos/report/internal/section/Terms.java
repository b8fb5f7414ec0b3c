package dev.minos.report.internal.section;

import dev.minos.report.internal.html.Markup;

/** Column headings with a definition, which is their tooltip. */
final class Terms {
    static final Markup STALE_READS = number(
            "stale reads",
            "Reads that returned an old value although a newer one had been acknowledged or read before they began.");
    static final Markup AGE =
            number("median age", "How long a newer value had existed when a stale read began. A lower bound.");
    static final Markup P50 = number("p50 latency", "Median over all successful requests, without the final reads.");
    static final Markup P99 =
            number("p99 latency", "99th percentile over all successful requests, without the final reads.");
    static final Markup AVAILABILITY =
            number("availability", "Share of requests that succeeded. A CAS mismatch counts as a success.");
    static final Markup AVAILABILITY_DURING_FAULTS = number(
            "availability during faults",
            "Share of the requests started during a fault that succeeded. A client that waits for a response sends nothing else, so this is not a share of time.");
    static final Markup OUTAGE = number("longest outage", "Longest time without a successful response.");

    private Terms() {}

    /** The heading of a column of numbers. */
    static Markup number(String name, String definition) {
        return Markup.of("<th scope=\"col\" class=\"n term\"><abbr title=\"{}\">{}</abbr></th>", definition, name);
    }

    static Markup text(String name, String definition) {
        return Markup.of("<th scope=\"col\" class=\"term\"><abbr title=\"{}\">{}</abbr></th>", definition, name);
    }
}
