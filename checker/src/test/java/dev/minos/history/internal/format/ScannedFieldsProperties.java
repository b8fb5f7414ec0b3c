package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Format;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.rows.Fields;
import dev.minos.history.internal.text.BadInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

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
        List<String> read = new ArrayList<>();
        FieldMapping mapping = new FieldMapping(List.of(), ReadOptions.Keys.NONE);
        mapping.divert((fields, line) -> read.add(line + " " + fields));
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        try {
            if (isEdn) {
                new EdnHistoryReader(in, ReadOptions.detect(), Format.JEPSEN_EDN, blocks, mapping).read();
            } else {
                new JsonHistoryReader(in, ReadOptions.detect(), blocks, mapping).read();
            }
        } catch (BadInput refusal) {
            read.add(refusal.line() + " " + refusal.getMessage());
        }
        return read;
    }

    @Property(tries = 200, shrinking = ShrinkingMode.OFF)
    void fieldsAreAMapInTheOrderOfInsertion(@ForAll long seed) {
        Random random = new Random(seed);
        Map<String, @Nullable Object> expected = new LinkedHashMap<>();
        Fields fields = new Fields();
        for (int step = 0; step < 200; step++) {
            String name = "n" + random.nextInt(12);
            switch (random.nextInt(6)) {
                case 0 -> fields = random.nextBoolean() ? fields.copy() : fields.adopt(expected);
                case 1, 2 -> assertEquals(expected.remove(name), fields.remove(name));
                default -> assertEquals(expected.put(name, step), fields.put(name, step));
            }
            assertEquals(expected.toString(), fields.toString());
        }
    }
}
