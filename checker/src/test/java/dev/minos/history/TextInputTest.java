package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFileFixture;
import dev.minos.history.internal.text.Limits;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Encodings, line ends and limits, which are the same in every format. */
class TextInputTest extends HistoryFileFixture {
    /** Two writes; the second is on line 2 (in CSV, 3) and has the value {@code @}. */
    private static final Map<Format, String> TWO_WRITES = Map.of(
            Format.JSONL,
            "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":\"é\"}\n"
                    + "{\"process\":1, \"type\":\"invoke\",\"f\":\"write\",\"value\":@}\n",
            Format.JSON,
            "[{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":\"é\"},\n"
                    + "{\"process\":1, \"type\":\"invoke\",\"f\":\"write\",\"value\":@}]\n",
            Format.JEPSEN_EDN,
            "{:process 0 :type :invoke :f :write :value \"é\"} ; first\n{:process 1 :type :invoke :f :write :value @}\n",
            Format.PORCUPINE_KV,
            "{:process 0 :type :invoke :f :put :key 1 :value \"é\"}\n{:process 1 :type :invoke :f :put :key 1 :value @}\n",
            Format.JEPSEN_TXT,
            "0 :invoke :write \"é\"\n1 :invoke :write @\n",
            Format.JEPSEN_LOG,
            "INFO jepsen.util - 0 :invoke :write \"é\"\nINFO jepsen.util - 1 :invoke :write @\n",
            Format.CSV,
            "f;start;end;value\nwrite;1;2;é\nwrite;3;4;@\n");

    private static String text(Format format, String value) {
        return Objects.requireNonNull(TWO_WRITES.get(format)).replace("@", value);
    }

    private static int lineOfValue(Format format) {
        return format == Format.CSV ? 3 : 2;
    }

    @ParameterizedTest
    @EnumSource(names = {"JSONL", "JEPSEN_EDN", "CSV"})
    void progressEndsAtTheSizeOfTheFileGzippedOrNot(Format format) throws IOException {
        byte[] text = (text(format, "1") + "\n".repeat(200_000)).getBytes(StandardCharsets.UTF_8);
        Path plain = Files.write(directory.resolve("plain"), text);
        Path packed = directory.resolve("packed");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            out.write(text);
        }
        for (Path file : List.of(plain, packed)) {
            List<Long> counts = new ArrayList<>();
            assertEquals(
                    2, Histories.read(file, ReadOptions.detect(), counts::add).size());
            assertEquals(counts.stream().sorted().distinct().toList(), counts);
            assertEquals(Files.size(file), counts.get(counts.size() - 1));
            assertTrue(file.equals(packed) || counts.size() > 1, counts::toString);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PLUME") // It holds only numbers.
    void encodingsAndLineEndsChangeNothing(Format format) throws IOException {
        String text = text(format, "\"è€\"");
        assertEquals(format, Histories.format(file(text)));
        History expected = read(text);
        assertNotEquals(expected.argument(0), expected.argument(1));
        for (byte[] bytes : List.of(
                ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8),
                ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE),
                text.getBytes(StandardCharsets.UTF_16),
                ("\uFEFF" + text).getBytes(Charset.forName("UTF-32LE")),
                text.replace('\n', '\r').getBytes(StandardCharsets.UTF_8),
                text.replace("\n", " \n \n").getBytes(StandardCharsets.UTF_8))) {
            assertEquals(outline(expected), outline(Histories.read(Files.write(directory.resolve("bytes"), bytes))));
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PLUME") // It holds only numbers.
    void otherBytesAreRefusedWithTheirLineAndACommand(Format format) throws IOException {
        String text = text(format, "\"ö\"").replace('é', 'e');
        byte[] wide = ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16BE);
        wide[2 * text.indexOf('ö') + 2] = (byte) 0xdc; // half a surrogate pair
        for (byte[] bytes : List.of(
                text.getBytes(StandardCharsets.ISO_8859_1),
                text.stripTrailing().getBytes(StandardCharsets.ISO_8859_1),
                wide)) {
            Path file = Files.write(directory.resolve("bytes"), bytes);
            HistoryFormatException e = assertThrows(HistoryFormatException.class, () -> Histories.read(file));
            assertEquals(lineOfValue(format), e.line());
            assertTrue(e.problem().contains("iconv"), e.problem());
        }
        assertRefused(
                new String(text.getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1),
                1,
                "iconv -f UTF-16LE");
        assertEquals("\uFFFD", read(text(format, "\"\uFFFD\"")).operation(1).argument());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PLUME") // It holds only numbers.
    void charactersSurviveTheBordersOfBuffers(Format format) throws IOException {
        String value = "a€\uD83D\uDE00".repeat(40_000);
        byte[] bytes = text(format, '"' + value + '"').getBytes(StandardCharsets.UTF_16);
        History history = Histories.read(Files.write(directory.resolve("bytes"), bytes));
        assertEquals(value, history.operation(1).argument());
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"CSV", "PLUME"})
    void charactersFromAWordProcessorAreNamed(Format format) {
        assertRefused(text(format, "2").replaceFirst("(?<=\n.{0,30}1,?) ", "\u00A0"), 2, "non-breaking space (U+00A0)");
        assertRefused(text(format, "\u201Ca\u201D"), 2, "typographic quote");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PLUME") // It holds only numbers.
    void nestingAndNumbersHaveLimits(Format format) throws IOException {
        int allowed = Limits.DEPTH - 2;
        assertEquals(
                2, read(text(format, "[".repeat(allowed) + "]".repeat(allowed))).size());
        assertRefused(text(format, "[".repeat(100_000) + "]".repeat(100_000)), lineOfValue(format), Limits.TOO_DEEP);
        assertRefused(text(format, "[" + "7".repeat(2000) + "]"), lineOfValue(format), Limits.NUMBER_TOO_LONG);
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "JEPSEN_EDN"})
    void theValuesOfAnEventHaveALimit(Format format) {
        assertRefused(text(format, "[" + "1,".repeat(Limits.VALUES) + "1]"), 2, Limits.TOO_MANY_VALUES);
    }

    @ParameterizedTest
    @EnumSource(names = {"JSONL", "JSON", "JEPSEN_EDN", "CSV"})
    void anEndlessLineIsRefused(Format format) {
        String text = text(format, "\"@");
        byte[] start = text.substring(0, text.indexOf('@')).getBytes(StandardCharsets.UTF_8);
        InputStream endless = new InputStream() {
            private int at;

            @Override
            public int read() {
                return at < start.length ? start[at++] & 0xff : 'x';
            }

            @Override
            public int read(byte[] to, int offset, int length) {
                Arrays.fill(to, offset, offset + length, (byte) 'x');
                for (int i = 0; i < length && at < start.length; i++) {
                    to[offset + i] = (byte) read();
                }
                return length;
            }
        };
        HistoryFormatException e = assertThrows(
                HistoryFormatException.class,
                () -> HistoryFile.read(
                        format,
                        new BufferedInputStream(endless),
                        "endless",
                        ReadOptions.detect(),
                        BlockOptions.DEFAULT));
        assertEquals("endless:" + lineOfValue(format) + ": " + Limits.TOO_LONG, e.getMessage());
    }

    @Test
    void theNamesOfFieldsHaveALimit() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int row = 0; row < 2_000; row++) {
            rows.append("{\"f\":\"read\",\"start\":1,\"end\":2,\"x" + row + "\":1}\n");
        }
        assertRefused(rows.toString(), 1_022, Limits.TOO_MANY_FIELDS);
        String padding = ",".repeat(2_000) + "\n";
        assertEquals(1, read("f,start,end" + padding + "read,1,2" + padding).size());
    }

    @Test
    void theCellsOfARowHaveALimit() {
        assertRefused(text(Format.CSV, ";".repeat(20_000)), 3, "more cells than the limit");
    }

    @Test
    void filesThatAreNoHistoriesAreNamed() throws IOException {
        assertRefused("PK\u0003\u0004\0\0", 1, "save the sheet as CSV");
        assertRefused("{:stats {},\n :valid? true}", 1, "results.edn");
        assertRefused("JEPSEN\0\0\0\1", 1, "test.jepsen");
        assertRefused("```json\n" + text(Format.JSONL, "1") + "```\n", 1, "code fence");
        assertRefused("[10:00:00] server started\n", 1, "unrecognized history format");
        assertTrue(Histories.isHistory(file(text(Format.JSON, "1"))));
    }
}
