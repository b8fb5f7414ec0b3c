package dev.minos.history.internal.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.history.internal.text.BadInput;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

/** Whole numbers and repeated cells take shortcuts, which must change nothing. */
final class RowTimesProperties {
    private static final List<String> TEXTS = List.of(
            "0 00 007 -1 +1 9999 10000 1.0 a ab ba \u00e9 \u0661 9223372036854775807 9223372036854775808 9999999999999999999 18446744073709551617"
                    .split(" ", -1));

    private static Table table(CharSequence csv) throws IOException {
        byte[] bytes = csv.toString().getBytes(StandardCharsets.UTF_8);
        return CsvTable.read(new BufferedInputStream(new ByteArrayInputStream(bytes)), null);
    }

    @Property(tries = 500, shrinking = ShrinkingMode.OFF)
    void wholeTimesMakeTheSameTimelineAsDecimals(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        long span = 1L << random.nextInt(62);
        long first = random.nextBoolean() ? 0 : Long.MAX_VALUE - 2 * span;
        StringBuilder csv = new StringBuilder("f,start,end\n");
        boolean isValid = true;
        for (int rows = 1 + random.nextInt(30); rows > 0; rows--) {
            long start = first + random.nextLong(span);
            long end = random.nextInt(100) == 0 ? first : start + random.nextLong(span);
            String none = List.of("", "null", "-").get(random.nextInt(3));
            boolean ends = random.nextInt(5) > 0;
            isValid &= !ends || end >= start;
            csv.append("read," + start + "@," + (ends ? end + "@" : none) + "\n");
        }
        Table whole = table(csv.toString().replace("@", ""));
        Table decimals = table(csv.toString().replace("@", ".0"));
        assertNull(WholeTimes.of(decimals.rows()));
        if (isValid) {
            assertNotNull(WholeTimes.of(whole.rows()));
        }
        TimeUnit unit = random.nextInt(5) == 0 ? null : TimeUnit.values()[random.nextInt(4)];
        assertEquals(describe(decimals, unit), describe(whole, unit), csv::toString);
    }

    private static List<?> describe(Table table, @Nullable TimeUnit unit) {
        try {
            Timeline timeline = new Timeline(table, unit);
            int rows = table.rows().size();
            return List.of(
                    timeline.events().boxed().toList(),
                    IntStream.range(0, rows).mapToObj(timeline::hasEnd).toList(),
                    IntStream.range(0, 2 * rows).mapToObj(timeline::nanos).toList());
        } catch (BadInput refusal) {
            return List.of(refusal.line());
        }
    }

    /** There are enough texts for some to have the same hash. */
    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    void everyCellKeepsItsText(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<String> values = new ArrayList<>();
        StringBuilder csv = new StringBuilder("f,value,start,end\n");
        for (int row = 0; row < 2_000; row++) {
            String value = random.nextBoolean()
                    ? TEXTS.get(random.nextInt(TEXTS.size()))
                    : Integer.toString(random.nextInt(12_000), random.nextBoolean() ? 10 : 36);
            values.add(value);
            csv.append("write," + (random.nextInt(9) == 0 ? " " + value + " " : value) + ",1,2\n");
        }
        assertEquals(
                values,
                table(csv).rows().stream().map(row -> row.get(Column.VALUE)).toList());
    }
}
