package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Format;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ByteCursor.Syntax;
import dev.minos.history.internal.block.LineSource;
import dev.minos.history.internal.block.ScannedInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** The usual events take the fast paths, which no comparison of results could show. */
class ScannersTest {
    private static final int COPIES = 50;
    private static final BlockOptions SMALL = new BlockOptions(200, true);

    @Test
    void ednMapsAreScannedHoweverTheyAreLaidOut() throws IOException {
        String maps = "{:index 4, :time 91, :type :ok, :process 3, :f :cas, :value [7 [nil 2]], :node \"n1\"}\n"
                + "{:process 0\r\n :type :invoke :f :append :key \"4\" :value \"x 0 1 y\"}";
        var input = new ScannedInput(copies(maps), SMALL);
        var scanner = new RecordScanner(Syntax.EDN, FileTable.tableFor(Format.JEPSEN_EDN));
        for (int i = 0; i < 2 * COPIES; i++) {
            assertTrue(input.scan(scanner), "map " + i);
        }
        assertEquals(-1, input.read());
    }

    @Test
    void jsonObjectsWithNamesOfTheirOwnAreScanned() throws IOException {
        assertScanned(
                "{\"Input\":{\"Op\":1,\"Args\":[\"k\",[]]},\"Found\":true,\"Call\":3,\"Return\":1799516942000000005}");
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
        assertScanned("{\"process\":3,\"request-id\":\"r7\",\"type\":\"invoke\",\"f\":\"cas\",\"value\":[null,\"a\"]}");
    }

    private static void assertScanned(String object) {
        byte[] bytes = object.getBytes(StandardCharsets.UTF_8);
        assertEquals(
                bytes.length,
                new RecordScanner(Syntax.JSON, FileTable.tableFor(Format.JSON)).scan(bytes, 0, bytes.length));
    }

    private static void assertScanned(JepsenLineScanner scanner, String line) throws IOException {
        LineSource lines = new LineSource(bytes(line), BlockOptions.DEFAULT);
        assertTrue(lines.next());
        assertNotNull(scanner.scan(lines.buffer(), lines.from(), lines.to()), line);
    }

    private static InputStream copies(String text) {
        return bytes(text.repeat(COPIES));
    }

    private static InputStream bytes(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
