package dev.minos.history.internal.rows;

import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.text.BadInput;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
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

    private final Rows rows;
    private final ExactTimes times;
    private final long unitNanos;

    /** The column that every row must fill: the start, or the end if a duration stands for the start. */
    private final Column required;

    private final int[] order;
    private final int firstEvent;

    /**
     * Refuses a time that is malformed, ambiguous or before its start with a {@link BadInput}.
     *
     * @param namesDuration whether a rule names the durations, which then have the unit of the times unless they name their own
     */
    public Timeline(RowFiles files, @Nullable TimeUnit stated, boolean namesDuration) {
        rows = files.rows();
        boolean hasDurations = Durations.replaceATime(rows);
        required = hasDurations && !rows.has(Column.START) ? Column.END : Column.START;
        IsoTime first =
                rows.isEmpty() ? null : IsoTime.parse(Objects.requireNonNull(text(required == Column.END ? 1 : 0)));
        Notation notation = Notation.of(files.likelyDecimalMark());
        ExactTimes written = first == null ? numbers(notation) : instants(first.kind());
        int named = first == null ? files.unitExponent(0) : 9;
        unitNanos = named >= 0 ? (long) Math.pow(10, named) : stated == null ? -1 : stated.toNanos(1);
        if (first == null && stated != null && stated.toNanos(1) != unitNanos && !rows.isEmpty()) {
            throw bad(0, "the file names another unit than --time-unit");
        }
        if (hasDurations) {
            Durations durations = new Durations(rows, written);
            written = durations.complete(durations.shift(unitNanos, namesDuration && first == null), notation);
        }
        times = written;
        order = times.sorted();
        firstEvent = order.length == 0 ? 0 : order[0];
        if (first != null && first.kind() == IsoTime.Kind.TIME_OF_DAY) {
            refuseMidnight();
        }
        for (int end = 1; end < 2 * rows.size(); end += 2) {
            if (times.has(end) && times.compare(end, end - 1) < 0) {
                throw bad(
                        end,
                        "that is before the start, " + text(end - 1)
                                + " (name a duration with --field duration=NAME; leave the end empty if there is none)");
            }
        }
    }

    /** The order of the events that have a time, without those of the nemesis. Call it once. */
    public TimeOrder order(ProcessNumbers processes) {
        int[] events = processes.hasNemesis()
                ? Arrays.stream(order)
                        .filter(event -> processes.of(event / 2) != ProcessNumbers.NEMESIS)
                        .toArray()
                : order;
        return new TimeOrder(times, events, Timeline::isEnd);
    }

    private static boolean isEnd(int event) {
        return event % 2 == 1;
    }

    public boolean hasEnd(int row) {
        return times.has(2 * row + 1);
    }

    /** Nanoseconds since the first start; -1 if the event has no time or the times have no unit. */
    public long nanos(int event) {
        return unitNanos < 0 || !times.has(event) ? -1 : times.nanos(event, firstEvent, unitNanos);
    }

    /** -1 if the time is negative or too large. */
    public static long nanos(BigDecimal time, long unitNanos) {
        BigDecimal nanos = time.multiply(BigDecimal.valueOf(unitNanos));
        return nanos.signum() < 0 || nanos.compareTo(MOST_NANOS) > 0 ? -1 : nanos.longValue();
    }

    private static Column column(int event) {
        return event % 2 == 0 ? Column.START : Column.END;
    }

    /** Null if the event has no time. */
    private @Nullable String text(int event) {
        Object content = rows.get(event / 2).get(column(event));
        // A printed BigDecimal has an exponent that would pass for a spreadsheet's rounding.
        String text = content instanceof BigDecimal exact
                ? exact.unscaledValue() + "e" + -exact.scale()
                : Objects.toString(content, "").strip();
        if (column(event) != required) {
            return isNoTime(text) ? null : text;
        } else if (text.isEmpty()) {
            throw bad(event, "every operation needs " + (isEnd(event) ? "an end time" : "a start time"));
        }
        return text;
    }

    static boolean isNoTime(String text) {
        return text.isEmpty()
                || (!Character.isDigit(text.charAt(0)) && NO_TIME.matcher(text).matches());
    }

    private ExactTimes instants(IsoTime.Kind kind) {
        ExactTimes parsed = new ExactTimes(2 * rows.size());
        IsoTime.Parser parser = new IsoTime.Parser();
        for (int event = 0; event < 2 * rows.size(); event++) {
            String text = text(event);
            IsoTime time = text == null ? null : parser.parse(text);
            if (text != null && (time == null || time.kind() != kind)) {
                throw malformed(event);
            }
            parsed.add(time == null ? null : time.seconds());
        }
        return parsed;
    }

    /** One notation holds for the whole file: the one in which every time is a number. */
    private ExactTimes numbers(Notation likely) {
        ExactTimes usual = new ExactTimes(2 * rows.size());
        Reading asUsual = parse(usual, likely);
        if (asUsual.failed() < 0 && asUsual.firstOtherMark() < 0) {
            return usual;
        }
        ExactTimes other = new ExactTimes(2 * rows.size());
        int otherFailed = parse(other, likely.other()).failed();
        if (asUsual.failed() >= 0 && otherFailed >= 0) {
            throw malformed(Math.max(asUsual.failed(), otherFailed));
        }
        if (asUsual.failed() < 0 && otherFailed < 0 && !Arrays.equals(sorted(usual), sorted(other))) {
            throw bad(
                    asUsual.firstOtherMark(),
                    "that is ambiguous (decimals or thousands); save times without thousands separators");
        }
        return otherFailed < 0 ? other : usual;
    }

    /** The first event whose time is no number in a notation, and the first with the other decimal mark; -1 for none. */
    private record Reading(int failed, int firstOtherMark) {}

    private Reading parse(ExactTimes into, Notation notation) {
        int failed = -1;
        int marked = -1;
        for (int event = 0; event < 2 * rows.size(); event++) {
            long whole = rows.table().cells().whole(rows.code(event / 2, column(event)));
            String text = whole == Cells.NOT_WHOLE ? text(event) : null;
            if (whole != Cells.NOT_WHOLE) {
                into.add(whole);
            } else if (text == null) {
                into.add(null);
            } else {
                refuseRounded(event, text);
                BigDecimal number = notation.parse(text);
                failed = failed < 0 && number == null ? event : failed;
                marked = marked < 0 && notation.other().isMarked(text) ? event : marked;
                into.add(number);
            }
        }
        return new Reading(failed, marked);
    }

    /** Rounded times make nearly all operations concurrent, and so nearly every history linearizable. */
    private void refuseRounded(int event, String text) {
        if (text.indexOf('E') > 0 && ROUNDED.matcher(text).matches()) {
            throw bad(event, "a spreadsheet has rounded it; format the column as text and export the times again");
        }
    }

    private void refuseMidnight() {
        int last = order[order.length - 1];
        if (times.get(last).subtract(times.get(order[0])).compareTo(HALF_A_DAY) > 0) {
            throw bad(last, "the times may cross midnight, so they need a date");
        }
    }

    private static int[] sorted(ExactTimes by) {
        return new TimeOrder(by, by.sorted(), Timeline::isEnd).events();
    }

    private BadInput malformed(int event) {
        String text = Objects.requireNonNull(text(event));
        boolean valid =
                IsoTime.parse(text) != null || Notation.POINT.parse(text) != null || Notation.COMMA.parse(text) != null;
        return bad(
                event,
                valid
                        ? "earlier times have another form (number, decimal mark, date or UTC offset); use one for all"
                        : "expected a number or an ISO 8601 time such as 2026-03-04T10:11:12.345Z");
    }

    private BadInput bad(int event, String problem) {
        return rows.get(event / 2).bad(column(event), problem);
    }
}
