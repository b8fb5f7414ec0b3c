package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Format;
import dev.minos.history.internal.block.BlockOptions;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** The fields that {@code --field} and {@code --join} get from a scanner are those that the general parser gives. */
final class ScannedFieldsProperties {
    private static final List<String> NAMES = List.of("f", "key", "Input", "ops", "valid?", "a-rather-long-field-name");
    private static final List<String> SCALARS = List.of(
            "1",
            "-7",
            "0",
            "1.5",
            "1234567890123456789",
            "true",
            "false",
            "\"\"",
            "\"k1\"",
            "\"read\"",
            "\"a}\"",
            "\"\\n\"");
    private static final String DAMAGE = "{}[],:\" \n\r0et";

    @Property(tries = 1500, shrinking = ShrinkingMode.OFF)
    void scannersGiveTheFieldsAndErrorsOfTheGeneralParsers(@ForAll long seed, @ForAll boolean isEdn)
            throws IOException {
        Random random = new Random(seed);
        StringJoiner records = random.nextBoolean() ? new StringJoiner("\n") : new StringJoiner(",\r\n", "[", "]");
        for (int i = 0; i < 8; i++) {
            records.add(map(random, isEdn, 0));
        }
        StringBuilder text = new StringBuilder(records.toString());
        if (random.nextBoolean()) {
            int at = random.nextInt(text.length());
            text.replace(at, at + random.nextInt(2), String.valueOf(DAMAGE.charAt(random.nextInt(DAMAGE.length()))));
        }
        assertEquals(
                read(text.toString(), isEdn, new BlockOptions(1 << 14, false)),
                read(text.toString(), isEdn, new BlockOptions(1 + random.nextInt(900), true)),
                text::toString);
    }

    private static String map(Random random, boolean isEdn, int depth) {
        StringJoiner map = new StringJoiner(random.nextBoolean() ? ", " : ",", "{", "}");
        for (int count = random.nextInt(6 - depth); count > 0; count--) {
            String name = NAMES.get(random.nextInt(NAMES.size()));
            map.add((isEdn ? ":" + name + " " : '"' + name + "\":") + value(random, isEdn, depth + 1));
        }
        return map.toString();
    }

    private static String value(Random random, boolean isEdn, int depth) {
        return switch (depth > 5 ? 0 : random.nextInt(12)) {
            case 0 -> isEdn ? ":word" : "null";
            case 1 -> map(random, isEdn, depth);
            case 2 -> "[" + value(random, isEdn, depth + 1) + "," + value(random, isEdn, depth + 1) + "]";
            default -> SCALARS.get(random.nextInt(SCALARS.size()));
        };
    }

    private static List<String> read(String text, boolean isEdn, BlockOptions blocks) throws IOException {
        Format format = isEdn ? Format.JEPSEN_EDN : Format.JSON;
        var in = new BufferedInputStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        FileTable file = FileTable.read(format, in, "file", blocks, true, FileTable.tableFor(format));
        List<String> read = new ArrayList<>();
        for (int record = 0; record < file.table().size(); record++) {
            read.add(
                    file.table().line(record) + " " + new TreeMap<>(file.table().record(record)));
        }
        read.add(String.valueOf(file.refusal()));
        return read;
    }
}
