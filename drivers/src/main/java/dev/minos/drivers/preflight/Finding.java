package dev.minos.drivers.preflight;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A difference between what the preflight expected and what it saw, with the exchanges that show it. */
record Finding(String location, String sentence, List<Exchange> exchanges) {
    Finding {
        exchanges = List.copyOf(exchanges);
    }

    /** Located at the request of the last exchange. */
    static Finding ofRequest(String sentence, Exchange... exchanges) {
        return new Finding(exchanges[exchanges.length - 1].location(), sentence, List.of(exchanges));
    }

    /** Located at the rule that matched in the last exchange, or at its request if none did. */
    static Finding ofRule(String sentence, Exchange... exchanges) {
        Exchange last = exchanges[exchanges.length - 1];
        Exchange.Rule rule = last.rule();
        return new Finding(rule == null ? last.location() : rule.location(), sentence, List.of(exchanges));
    }

    /** Returns this finding followed by the read that shows the effect of its last exchange. */
    Finding shownBy(Exchange read) {
        List<Exchange> all = new ArrayList<>(exchanges);
        all.add(read);
        return new Finding(location, sentence, all);
    }

    String text() {
        return location + ": " + sentence
                + exchanges.stream().map(one -> "\n" + one.text()).collect(Collectors.joining());
    }
}
