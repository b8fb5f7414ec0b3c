package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.internal.format.HistoryFileFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events as JSON that Minos did not write. */
class JsonEventsTest extends HistoryFileFixture {
    private static final String LINES = """
            {"process":3,"type":"invoke","f":"cas","key":"k","value":[null,"a"]}
            {"process":"nemesis","type":"info","f":"start","value":null}
            {"process":3,"type":"ok","f":"cas","key":"k","value":[null,"a"],"version":"etag-1"}
            {"process":4,"type":"invoke","f":"read","key":"k","time":"2026-03-04T10:00:00Z"}
            {"process":4,"type":"ok","f":"read","key":"k","value":"a","time":12.5}
            """;
    private static final String ARRAY = "[" + LINES.strip().replace("\n", ",\n") + "]";

    @Test
    void everyLayoutSaysTheSameAsJsonLines() throws IOException {
        List<String> expected = outline(read(LINES));
        for (String text : List.of(
                ARRAY,
                ARRAY.replace("\n", ""),
                ARRAY.replace("{", "\n  {\n    ").replace(",\"", ",\n    \""),
                LINES.replace("{", "{\n  "),
                ARRAY.replace("invoke", "INVOKE").replace(":3,", ":\"3\",").replace("12.5", "\"12\""),
                "// run 4\n" + ARRAY.replace("}]", "},\n]"),
                "{\"test\":\"mine\",\"history\":" + ARRAY + ",\"seed\":4}")) {
            assertEquals(Format.JSON, Histories.format(file(text)), text);
            assertEquals(expected, outline(read(text)), text);
            assertEquals(1, read(text).events().size());
        }
    }

    @Test
    void independentKeysAreUnwrappedInArraysAndLines() throws IOException {
        String lines = """
                {"type":"invoke","f":"write","value":[8,1],"process":0}
                {"type":"ok","f":"write","value":[8,1],"process":0}
                {"type":"invoke","f":"read","value":[9,null],"process":0}
                {"type":"ok","f":"read","value":[9,1],"process":0}
                """;
        for (String text : List.of(lines, "[" + lines.strip().replace("\n", ",\n") + "]")) {
            History history = read(text, INDEPENDENT);
            assertEquals(9L, history.operation(1).key());
            assertFalse(isLinearizable(history));
            assertRefused(text, 3, "--independent");
        }
        assertEquals(outline(read(LINES)), outline(read(ARRAY, INDEPENDENT)));
    }

    @Test
    void mistakesAreNamedWithTheirLine() {
        assertRefused(ARRAY.replace("}]", "}"), 5, "ends before");
        assertRefused(ARRAY.replace("null},", "null}"), 3, "a comma or closing bracket is missing");
        assertRefused(ARRAY.replace("12.5", "NaN"), 5, "NaN is not JSON");
        assertRefused(ARRAY.replace("12.5", "012"), 5, "a malformed number");
        assertRefused(ARRAY.replace('"', '\''), 1, "double quotes");
        assertRefused(ARRAY.replace("\"k\",\"value\":\"a\"", "\"j\",\"value\":\"a\""), 5, "requested key \"k\"");
        assertRefused("[[0,\"invoke\"]]", 1, "expected a JSON object");
    }

    @Test
    void aLastLineIsTornOnlyIfItIsTheStartOfAnEvent() throws IOException {
        String last = "{\"process\":5,\"type\":\"invoke\",\"f\":\"write\",\"value\":[null,true,-1.5e3,\"é\\u0041\"]}";
        for (int length = 1; length < last.length(); length++) {
            History history = read(LINES + last.substring(0, length));
            assertEquals(2, history.size());
            assertTrue(history.notes().get(0).contains("torn"));
        }
        byte[] bytes = (LINES + last.substring(0, last.indexOf('é') + 1)).getBytes(StandardCharsets.UTF_8);
        Path withinACharacter = Files.write(directory.resolve("torn"), Arrays.copyOf(bytes, bytes.length - 1));
        assertEquals(2, Histories.read(withinACharacter).size());
        assertEquals(2, read(LINES + last.substring(0, 20) + "\0\0\0").size());
        assertRefused(LINES + last.replace(":5", ":\u00A05"), 6, "non-breaking space");
        assertRefused(LINES + last + last, 6, "expected the end of the line");
    }

    @Test
    void theOperationsOfEtcdAndPorcupineAreNamed() {
        String etcd = "{\"ClientId\":4,\"Input\":{\"Type\":\"defragment\"},\"Call\":5,\"Output\":{},\"Return\":9}\n";
        assertRefused(etcd, 1, "etcd's robustness tests");
        assertRefused("[" + etcd.replace(",", ",\n") + "]", 1, "etcd's robustness tests");
        assertRefused(etcd.replace("Type", "Op"), 1, "Porcupine operations");
    }
}
