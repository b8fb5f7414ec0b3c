package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.format.HistoryFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The same events give the same history, or are refused at the same line, as JSON Lines, a JSON array and EDN. */
class EverySyntaxProperties {
    @Property(tries = 500)
    void theSyntaxOfEventsChangesNothing(@ForAll long seed, @ForAll ReadOptions.Keys keys) throws IOException {
        String lines = events(new Random(seed * 0x9E3779B97F4A7C15L));
        String array = "[" + lines.replace("\n", ",\n") + "]";
        String edn = lines.replaceAll("\"(\\w+)\":", ":$1 ").replace("null", "nil");
        List<Object> expected = read(lines, Format.JSONL, keys);
        assertEquals(expected, read(array, Format.JSON, keys), lines);
        // Only in Jepsen's own EDN may a key field mean something else.
        String keyless = lines.replaceAll(",\"key\":\\d", "");
        assertEquals(
                read(keyless, Format.JSONL, keys), read(edn.replaceAll(",:key \\d", ""), Format.JEPSEN_EDN, keys), edn);
    }

    /** Completions now and then contradict their invocations. */
    private static String events(Random random) {
        List<String> lines = new ArrayList<>();
        for (int process = 0; process < 4; process++) {
            String f = any(random, "read", "write", "cas");
            String value = f.equals("read") ? "null" : f.equals("cas") ? "[1,2]" : "1";
            String event = "{\"process\":" + process + ",\"type\":\"%s\",\"f\":\"%s\",\"key\":%s,\"value\":%s%s}";
            lines.add(event.formatted("invoke", f, "7", value, any(random, "", "", ",\"index\":" + 9 * process)));
            lines.add(event.formatted(
                    any(random, "ok", "ok", "fail", "info"),
                    random.nextInt(30) == 0 ? "read" : f,
                    random.nextInt(30) == 0 ? "8" : "7",
                    any(random, value, value, "\"timed-out\"", "[1,3]", "false", "null"),
                    any(
                            random,
                            "",
                            ",\"err\":\"mismatch\"",
                            ",\"actual\":3",
                            ",\"resent\":\"redirect\"",
                            ",\"node\":2")));
        }
        return String.join("\n", lines);
    }

    private static String any(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static List<Object> read(String text, Format format, ReadOptions.Keys keys) throws IOException {
        var in = new BufferedInputStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        try {
            History history = History.of(
                    HistoryFile.read(format, in, "file", new ReadOptions(format, keys), BlockOptions.DEFAULT));
            List<Object> operations = new ArrayList<>();
            for (int i = 0; i < history.size(); i++) {
                operations.add(history.operation(i));
            }
            return operations;
        } catch (HistoryFormatException e) {
            return List.of(e.line());
        }
    }
}
