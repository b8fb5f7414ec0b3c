package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.format.HistoryFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** The scanners and the boundaries of blocks change neither a history nor an error. */
class FastPathProperties {
    private static final BlockOptions GENERAL = new BlockOptions(1 << 14, false);
    private static final List<Format> FORMATS =
            List.of(Format.JSONL, Format.JEPSEN_EDN, Format.PORCUPINE_KV, Format.JEPSEN_TXT, Format.JEPSEN_LOG);

    @Property(tries = 2500)
    void scannedBlocksGiveWhatTheGeneralParsersGive(
            @ForAll("seeds") long seed,
            @ForAll("formats") Format format,
            @ForAll ReadOptions.Keys keys,
            @ForAll @IntRange(min = 1, max = 2000) int blockBytes)
            throws IOException {
        byte[] file = new HistoryTexts(seed, format, keys).file();
        List<Object> general = read(file, format, keys, GENERAL);
        assertEquals(
                general,
                read(file, format, keys, new BlockOptions(blockBytes, true)),
                () -> new String(file, StandardCharsets.UTF_8));
    }

    @Example
    void aRepeatedKeyMeansTheSameToTheScanners() throws IOException {
        List<String> errors = List.of(":error 1", ":error nil", ":err 2", ":err 3", ":err nil");
        for (String first : errors) {
            for (String second : errors) {
                for (String third : errors) {
                    assertScannedAlike(String.join(", ", first, second, third));
                }
            }
        }
        assertScannedAlike(":token 1, :fence 2, :token 3");
        assertScannedAlike(":exception 1, :resent \"redirect\", :index \"7\"");
    }

    private static void assertScannedAlike(String fields) throws IOException {
        String edn = """
                {:process 0, :type "invoke", :f "read", :key "k"}
                {:process 0, :type "fail", :f "read", :key "k", %s}
                """.formatted(fields).repeat(3);
        String lines = edn.replaceAll(":(\\w+)", "\"$1\":").replace("nil", "null");
        String array = "[" + lines.strip().replace("\n", ",\n") + "]";
        Map<Format, String> texts = Map.of(Format.JEPSEN_EDN, edn, Format.JSONL, lines, Format.JSON, array);
        for (var text : texts.entrySet()) {
            byte[] file = text.getValue().getBytes(StandardCharsets.UTF_8);
            List<Object> general = read(file, text.getKey(), ReadOptions.Keys.NONE, GENERAL);
            assertTrue(general.size() > 1, general::toString);
            assertEquals(
                    general,
                    read(file, text.getKey(), ReadOptions.Keys.NONE, new BlockOptions(1 << 14, true)),
                    text.getValue());
        }
    }

    @Example
    void theRandomFilesAreOftenReadAndOftenRefused() throws IOException {
        for (Format format : FORMATS) {
            int refused = 0;
            for (int seed = 0; seed < 100; seed++) {
                ReadOptions.Keys keys = ReadOptions.Keys.values()[seed % 3];
                byte[] file = new HistoryTexts(seed * 0x9E3779B97F4A7C15L, format, keys).file();
                refused += read(file, format, keys, GENERAL).size() == 1 ? 1 : 0;
            }
            assertTrue(refused >= 10 && refused <= 75, format + ": " + refused + " % refused");
        }
    }

    @Provide
    Arbitrary<Long> seeds() {
        return Arbitraries.randomValue(random -> random.nextLong());
    }

    @Provide
    Arbitrary<Format> formats() {
        return Arbitraries.of(FORMATS);
    }

    /** Everything that the history holds, or the error alone. */
    private static List<Object> read(byte[] file, Format format, ReadOptions.Keys keys, BlockOptions blocks)
            throws IOException {
        History history;
        try {
            history = History.of(HistoryFile.read(
                    format,
                    new BufferedInputStream(new ByteArrayInputStream(file)),
                    "file",
                    new ReadOptions(format, keys),
                    blocks));
        } catch (HistoryFormatException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
        List<Object> all = new ArrayList<>(List.of(history.notes(), history.events(), history.functions()));
        for (int i = 0; i < history.size(); i++) {
            all.add(history.operation(i));
            all.add(List.of(history.ended(i), history.key(i), history.argument(i), history.result(i)));
        }
        return all;
    }
}
