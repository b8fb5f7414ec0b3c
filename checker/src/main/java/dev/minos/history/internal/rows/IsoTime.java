package dev.minos.history.internal.rows;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An ISO 8601 time with every digit of its fraction, of which {@code java.time} keeps nine.
 *
 * @param seconds since 1970, or since midnight for a time of day
 */
public record IsoTime(BigDecimal seconds, Kind kind) {
    /** Times of different kinds cannot be compared. */
    public enum Kind {
        WITH_OFFSET,
        LOCAL,
        TIME_OF_DAY
    }

    /** After the offset, Java prints a region in brackets and Go an abbreviation. */
    private static final Pattern FORM = Pattern.compile(
            "(?:(\\d{4})[-/]?(\\d\\d)[-/]?(\\d\\d)[T ]|(?=\\d\\d?:\\d\\d:))(\\d\\d?):?(\\d\\d)(?::?(\\d\\d)(?:[.,](\\d{1,40}))?)?"
                    + " ?(?:(Z|UTC|GMT)|([+-]\\d\\d(?::?\\d\\d)?)(?: [A-Z]{3,5}(?<!AM|PM))?)?(?:\\[[\\w/+-]+])?",
            Pattern.CASE_INSENSITIVE);

    /** Null if the text is not such a time, or names a day or hour that does not exist. */
    public static @Nullable IsoTime parse(String text) {
        Matcher time = FORM.matcher(text);
        if (!time.matches()) {
            return null;
        }
        try {
            long seconds = LocalTime.of(number(time, 4), number(time, 5), number(time, 6))
                    .toSecondOfDay();
            Kind kind = time.group(8) != null || time.group(9) != null ? Kind.WITH_OFFSET : Kind.LOCAL;
            if (time.group(1) == null) {
                kind = Kind.TIME_OF_DAY;
            } else {
                seconds += 86_400
                        * LocalDate.of(number(time, 1), number(time, 2), number(time, 3))
                                .toEpochDay();
            }
            seconds -= time.group(9) == null ? 0 : ZoneOffset.of(time.group(9)).getTotalSeconds();
            BigDecimal fraction = time.group(7) == null ? BigDecimal.ZERO : new BigDecimal("0." + time.group(7));
            return new IsoTime(fraction.add(BigDecimal.valueOf(seconds)), kind);
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** In nanoseconds; -1 (unknown) if that is negative or does not fit. */
    public long nanos() {
        return Timeline.nanos(seconds, 1_000_000_000);
    }

    private static int number(Matcher time, int group) {
        return time.group(group) == null ? 0 : Integer.parseInt(time.group(group));
    }
}
