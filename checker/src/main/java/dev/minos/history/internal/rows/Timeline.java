package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The starts and ends of a table's rows in real-time order. Event {@code 2r} is the start of row {@code r} and event {@code
 * 2r + 1} its end. Times are compared as exact decimals: a double cannot tell nanoseconds since 1970 apart.
 */
public final class Timeline {
    private static final Pattern NO_TIME =
            Pattern.compile("null|nil|none|nan|nat|n/?a|\\\\N|-|\\+?inf(inity)?", Pattern.CASE_INSENSITIVE);
    /** How spreadsheets save a number of twelve or more digits. */
    private static final Pattern ROUNDED = Pattern.compile("\\d([.,]\\d{1,5})?E\\+(1[1-9])");

    private static final BigDecimal HALF_A_DAY = BigDecimal.valueOf(43_200);
    private static final BigDecimal MOST_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

    private final List<Row> rows;
    /** If this is not null, {@link #texts} and {@link #times} are empty. */
    private final @Nullable WholeTimes whole;

    private final @Nullable String[] texts;
    private final @Nullable BigDecimal[] times;
    private final long unitNanos;
    private final int[] order;

    /** Refuses a time that is malformed, ambiguous or before its start with a {@link BadInput}. */
    public Timeline(Table table, @Nullable TimeUnit stated) {
        rows = table.rows();
        whole = WholeTimes.of(rows);
        texts = texts(whole == null ? rows : List.of());
        IsoTime first = texts.length == 0 ? null : IsoTime.parse(Objects.requireNonNull(texts[0]));
        times = first == null ? numbers(Notation.of(table.likelyDecimalMark())) : instants(first.kind());
        int named = first == null ? table.unitExponent() : 9;
        unitNanos = named >= 0 ? (long) Math.pow(10, named) : stated == null ? -1 : stated.toNanos(1);
        if (first == null && stated != null && stated.toNanos(1) != unitNanos && !rows.isEmpty()) {
            throw bad(0, "the file names another unit than --time-unit");
        }
        order = whole == null ? sorted(times) : whole.sorted();
        if (first != null && first.kind() == IsoTime.Kind.TIME_OF_DAY) {
            refuseMidnight();
        }
        for (int end = 1; end < times.length; end += 2) {
            if (times[end] != null && time(end).compareTo(time(end - 1)) < 0) {
                throw bad(
                        end,
                        "that is before the start, " + texts[end - 1]
                                + " (an end is a time, not a duration; leave it empty if there is no end)");
            }
        }
    }

    /** The events that have a time. At equal times starts come first; {@link ClientOrder} knows better. */
    public IntStream events() {
        return Arrays.stream(order);
    }

    /** Whether two events that have times have the same. */
    public boolean coincide(int event, int other) {
        return whole == null ? time(event).compareTo(time(other)) == 0 : whole.coincide(event, other);
    }

    public boolean hasEnd(int row) {
        return hasTime(2 * row + 1);
    }

    private boolean hasTime(int event) {
        return whole == null ? times[event] != null : whole.has(event);
    }

    /** Nanoseconds since the first start; -1 if the event has no time or the times have no unit. */
    public long nanos(int event) {
        if (unitNanos < 0 || !hasTime(event)) {
            return -1;
        }
        return whole == null ? nanos(time(event).subtract(time(order[0])), unitNanos) : whole.nanos(event, unitNanos);
    }

    /** -1 if the time is negative or too large. */
    public static long nanos(BigDecimal time, long unitNanos) {
        BigDecimal nanos = time.multiply(BigDecimal.valueOf(unitNanos));
        return nanos.signum() < 0 || nanos.compareTo(MOST_NANOS) > 0 ? -1 : nanos.longValue();
    }

    private static @Nullable String[] texts(List<Row> rows) {
        @Nullable String[] texts = new String[2 * rows.size()];
        for (int r = 0; r < rows.size(); r++) {
            Row row = rows.get(r);

            texts[2 * r] = row.text(Column.START);
            texts[2 * r + 1] = end(row);
            if (texts[2 * r] == null) {
                throw row.bad(Column.START, "every operation needs a start time");
            }
        }
        return texts;
    }

    /** Null if the row has none. */
    static @Nullable String end(Row row) {
        String end = row.text(Column.END);
        return end == null || NO_TIME.matcher(end).matches() ? null : end;
    }

    private @Nullable BigDecimal[] instants(IsoTime.Kind kind) {
        @Nullable BigDecimal[] parsed = new BigDecimal[texts.length];
        int failed = parse(parsed, text -> {
            IsoTime time = IsoTime.parse(text);
            return time == null || time.kind() != kind ? null : time.seconds();
        });
        if (failed >= 0) {
            throw malformed(failed);
        }
        return parsed;
    }

    /** One notation holds for the whole file: the one in which every time is a number. */
    private @Nullable BigDecimal[] numbers(Notation likely) {
        refuseRounded();
        @Nullable BigDecimal[] usual = new BigDecimal[texts.length];
        int usualFailed = parse(usual, likely::parse);
        boolean otherMark = Arrays.stream(texts)
                .anyMatch(text -> text != null && likely.other().isMarked(text));
        if (usualFailed < 0 && !otherMark) {
            return usual;
        }
        @Nullable BigDecimal[] other = new BigDecimal[texts.length];
        int otherFailed = parse(other, likely.other()::parse);
        if (usualFailed >= 0 && otherFailed >= 0) {
            throw malformed(Math.max(usualFailed, otherFailed));
        }
        if (usualFailed < 0 && otherFailed < 0 && !Arrays.equals(sorted(usual), sorted(other))) {
            int marked = IntStream.range(0, texts.length)
                    .filter(event -> texts[event] != null && likely.other().isMarked(texts[event]))
                    .findFirst()
                    .orElseThrow();
            throw bad(marked, "that is ambiguous (decimals or thousands); save times without thousands separators");
        }
        return otherFailed < 0 ? other : usual;
    }

    /** Returns the first event whose time the parser refuses, or -1. */
    private int parse(@Nullable BigDecimal[] into, Function<String, @Nullable BigDecimal> parser) {
        for (int event = 0; event < texts.length; event++) {
            String text = texts[event];
            if (text != null) {
                into[event] = parser.apply(text);
                if (into[event] == null) {
                    return event;
                }
            }
        }
        return -1;
    }

    /** Rounded times make nearly all operations concurrent, and so nearly every history linearizable. */
    private void refuseRounded() {
        for (int event = 0; event < texts.length; event++) {
            String text = texts[event];
            if (text != null && text.indexOf('E') > 0 && ROUNDED.matcher(text).matches()) {
                throw bad(event, "a spreadsheet has rounded it; format the column as text and export the times again");
            }
        }
    }

    private void refuseMidnight() {
        int last = order[order.length - 1];
        if (time(last).subtract(time(order[0])).compareTo(HALF_A_DAY) > 0) {
            throw bad(last, "the times may cross midnight, so they need a date");
        }
    }

    private static int[] sorted(@Nullable BigDecimal[] times) {
        Comparator<Integer> byTime = Comparator.comparing(event -> Objects.requireNonNull(times[event]));
        return IntStream.range(0, times.length)
                .filter(event -> times[event] != null)
                .boxed()
                .sorted(byTime.thenComparingInt(event -> event % 2))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private BigDecimal time(int event) {
        return Objects.requireNonNull(times[event]);
    }

    private BadInput malformed(int event) {
        String text = Objects.requireNonNull(texts[event]);
        boolean valid =
                IsoTime.parse(text) != null || Notation.POINT.parse(text) != null || Notation.COMMA.parse(text) != null;
        return bad(
                event,
                valid
                        ? "earlier times have another form (number, decimal mark, date or UTC offset); use one for all"
                        : "expected a number or an ISO 8601 time such as 2026-03-04T10:11:12.345Z");
    }

    private BadInput bad(int event, String problem) {
        return rows.get(event / 2).bad(event % 2 == 0 ? Column.START : Column.END, problem);
    }
}
