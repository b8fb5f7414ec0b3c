package dev.minos.history.internal.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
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
            "0 00 007 -1 +1 9999 10000 1.0 a Aa BB \u00e9 \u0661 9223372036854775807 9223372036854775808 9999999999999999999 18446744073709551617"
                    .split(" ", -1));

    private static RowFiles table(CharSequence csv) throws IOException {
        byte[] bytes = csv.toString().getBytes(StandardCharsets.UTF_8);
        Table table = new Table(new Cells(null));
        var in = new BufferedInputStream(new ByteArrayInputStream(bytes));
        TableFile file = CsvTable.read(in, BlockOptions.DEFAULT, false, table);
        return new RowFiles(new Rows(table), List.of(file));
    }

    @Property(tries = 500, shrinking = ShrinkingMode.OFF)
    void wholeTimesMakeTheSameTimelineAsDecimals(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        long span = 1L << random.nextInt(62);
        long first = random.nextBoolean() ? 0 : Long.MAX_VALUE - 2 * span;
        StringBuilder csv = new StringBuilder("f,start,end\n");
        for (int rows = 1 + random.nextInt(30); rows > 0; rows--) {
            long start = first + random.nextLong(span);
            long end = random.nextInt(100) == 0 ? first : start + random.nextLong(span);
            String none = List.of("", "null", "-").get(random.nextInt(3));
            boolean ends = random.nextInt(5) > 0;
            csv.append("read," + start + "@," + (ends ? end + "@" : none) + "\n");
        }
        RowFiles whole = table(csv.toString().replace("@", ""));
        RowFiles decimals = table(csv.toString().replace("@", ".0"));
        TimeUnit unit = random.nextInt(5) == 0 ? null : TimeUnit.values()[random.nextInt(4)];
        assertEquals(describe(decimals, unit), describe(whole, unit), csv::toString);
    }

    private static List<?> describe(RowFiles table, @Nullable TimeUnit unit) {
        try {
            Timeline timeline = new Timeline(table, unit, false);
            int rows = table.rows().size();
            return List.of(
                    Arrays.stream(timeline.order(new ProcessNumbers(table.rows()))
                                    .events())
                            .boxed()
                            .toList(),
                    IntStream.range(0, rows).mapToObj(timeline::hasEnd).toList(),
                    IntStream.range(0, 2 * rows).mapToObj(timeline::nanos).toList());
        } catch (BadInput refusal) {
            return List.of(refusal.line());
        }
    }

    @Property(tries = 500, shrinking = ShrinkingMode.OFF)
    void timesAreSortedAndSubtractedLikeDecimals(@ForAll long seed) {
        Random random = new Random(seed);
        int digits = 1 + random.nextInt(64);
        int scales = 1 + random.nextInt(22);
        List<BigDecimal> all = new ArrayList<>();
        ExactTimes times = new ExactTimes(1);
        for (int count = 1 + random.nextInt(300); count > 0; count--) {
            long unscaled = random.nextLong() >> Long.SIZE - digits;
            int scale = random.nextInt(4) == 0 ? random.nextInt(scales) - 1 : 0;
            all.add(BigDecimal.valueOf(unscaled, scale));
            if (scale == 0) {
                times.add(unscaled);
            } else {
                times.add(BigDecimal.valueOf(unscaled, scale));
            }
        }
        int[] order = times.sorted();
        assertEquals(
                IntStream.range(0, all.size())
                        .boxed()
                        .sorted(Comparator.comparing(all::get))
                        .toList(),
                Arrays.stream(order).boxed().toList());
        long unit = TimeUnit.values()[random.nextInt(5)].toNanos(1);
        for (int event : order) {
            assertEquals(
                    Timeline.nanos(all.get(event).subtract(all.get(order[0])), unit),
                    times.nanos(event, order[0], unit));
        }
    }

    @Property(tries = 200, shrinking = ShrinkingMode.OFF)
    void anIsoTimeDoesNotDependOnTheOneBefore(@ForAll long seed) {
        Random random = new Random(seed);
        List<String> seconds = List.of("2026-03-04T10:11:12.", "2026-03-04T10:11:13.", "10:11:12,", "10:11:1");
        List<String> fractions = List.of("", "5", "050", "123456789", "1234567891", "5x", "5+01");
        List<String> zones = List.of("", "Z", "+01", "+01:00");
        IsoTime.Parser parser = new IsoTime.Parser();
        for (int i = 0; i < 100; i++) {
            String text =
                    seconds.get(random.nextInt(4)) + fractions.get(random.nextInt(7)) + zones.get(random.nextInt(4));
            assertEquals(IsoTime.parse(text), parser.parse(text), text);
        }
    }

    /** There are more texts than are shared, and some have the same hash. */
    @Property(tries = 2, shrinking = ShrinkingMode.OFF)
    void everyCellKeepsItsText(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<String> values = new ArrayList<>();
        StringBuilder csv = new StringBuilder("f,value,start,end\n");
        for (int row = 0; row < 200_000; row++) {
            String value = random.nextBoolean()
                    ? TEXTS.get(random.nextInt(TEXTS.size()))
                    : Integer.toString(random.nextInt(Integer.MAX_VALUE), random.nextInt(5) == 0 ? 10 : 36);
            value += random.nextInt(50) == 0
                    ? List.of("\u00e9", "\u0661", "x".repeat(250)).get(row % 3)
                    : "";
            values.add(value);
            csv.append("write," + (random.nextInt(9) == 0 ? " " + value + " " : value) + ",1,2\n");
        }
        assertEquals(
                values,
                table(csv).rows().stream().map(row -> row.get(Column.VALUE)).toList());
    }
}
