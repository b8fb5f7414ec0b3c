package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Format;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.block.ScannedInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The usual events take the fast paths, which no comparison of results could show. */
class ScannersTest {
    private static final int COPIES = 50;
    private static final BlockOptions SMALL = new BlockOptions(200, true);

    @Test
    void ednMapsAreScannedHoweverTheyAreLaidOut() throws IOException {
        String maps = "{:index 4, :time 91, :type :ok, :process 3, :f :cas, :value [7 [nil 2]], :node \"n1\"}\n"
                + "{:process 0\r\n :type :invoke :f :append :key \"4\" :value \"x 0 1 y\"}";
        for (List<String> rules : List.of(List.<String>of(), List.of("key=node"))) {
            FieldMapping mapping = new FieldMapping(rules, ReadOptions.Keys.NONE);
            var input = new ScannedInput<>(copies(maps), '}', SMALL, () -> new EdnEventScanner(mapping));
            for (int i = 0; i < 2 * COPIES; i++) {
                assertNotNull(input.take(), "map " + i);
            }
            assertEquals(-1, input.read());
        }
    }

    @Test
    void jsonObjectsWithNamesOfTheirOwnAreScanned() throws IOException {
        String rows = "\n{\"Input\":{\"Op\":1,\"Args\":[\"k\",[]]},\"Found\":true,\"Call\":3,\"Return\":5}";
        var input =
                new ScannedInput<>(copies(rows), '}', BlockOptions.DEFAULT, () -> new JsonElementScanner(() -> false));
        for (int i = 0; i < COPIES; i++) {
            assertNotNull(input.take(), "object " + i);
        }
    }

    @Test
    void linesOfOldAndNewLogsAndOfHistoryTxtAreScanned() throws IOException {
        assertScanned(new JepsenLineScanner(Format.JEPSEN_LOG), "INFO  jepsen.util - 4\t:info\t:write\t:timed-out\n");
        assertScanned(
                new JepsenLineScanner(Format.JEPSEN_LOG),
                "10:11:12,345\tINFO\t[worker 2] jepsen.print: 2 :ok :read 3\r\n");
        assertScanned(new JepsenLineScanner(Format.JEPSEN_TXT), "12\t:invoke\t:cas\t[1 2]\n");
    }

    @Test
    void jsonLinesAreScannedEvenWithFieldsOfTheirOwn() throws IOException {
        assertScanned(
                new JsonEventScanner(),
                "{\"process\":3,\"request-id\":\"r7\",\"type\":\"invoke\",\"f\":\"cas\",\"value\":[null,\"a\"]}\n");
    }

    private static <T> void assertScanned(LineSource.LineScanner<T> scanner, String line) throws IOException {
        LineSource<T> lines = new LineSource<>(bytes(line), BlockOptions.DEFAULT, () -> scanner);
        assertTrue(lines.next());
        assertNotNull(lines.scanned(), line);
    }

    private static InputStream copies(String text) {
        return bytes(text.repeat(COPIES));
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
