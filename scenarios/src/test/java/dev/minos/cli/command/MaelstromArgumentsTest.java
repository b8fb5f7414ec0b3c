package dev.minos.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MaelstromArgumentsTest {
    private final List<String> notes = new ArrayList<>();

    private String translated(String line) {
        return String.join(" ", MaelstromArguments.translated(List.of(line.split(" ")), notes::add));
    }

    @Test
    void everyKindOfDashIsReadAsPlainAndNamed() {
        for (char dash : "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\uff0d".toCharArray()) {
            notes.clear();
            assertEquals(
                    "maelstrom -w echo --nemesis partition --rate 5 --node-count=3 --time-limit 1",
                    translated("maelstrom ~w echo ~-nemesis partition ~rate 5 --node~count=3 -~time-limit 1"
                            .replace('~', dash)));
            assertEquals(5, notes.size());
        }
        assertEquals("search --bin a --nemesis x", translated("search --bin a \u00a0--nemesis x"));
    }

    @Test
    void valuesAndTheProgramsOwnArgumentsStay() {
        for (String line : List.of(
                "maelstrom --bin a\u2013b --out=c\u2013d --seed -1 -wecho -- \u2013-verbose",
                "maelstrom --bin a serve",
                "kv put key \u2013value")) {
            assertEquals(line, translated(line));
        }
        assertEquals(List.of(), notes);
    }

    @Test
    void serveTakesMaelstromsPortButNoOtherHost() {
        assertEquals("serve --port=8080", translated("maelstrom serve"));
        assertEquals("serve --port 9 --out d", translated("maelstrom serve -b 0.0.0.0 -p 9 --out d"));
        assertEquals(List.of("the host is ignored: runs are served on loopback only"), notes);
    }
}
