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

    /**
     * Parses the times of one file. Most differ from the one before only in their fraction, and then the rest is not parsed
     * again. One thread.
     */
    public static final class Parser {
        private static final int MOST_DIGITS = 9;

        private String beforeFraction = "";
        private String afterFraction = "";
        private @Nullable IsoTime second;

        /** As {@link IsoTime#parse}. */
        public @Nullable IsoTime parse(String text) {
            IsoTime time = inSameSecond(text);
            if (time != null) {
                return time;
            }
            Matcher parts = FORM.matcher(text);
            time = parts.matches() ? wholeSecond(parts) : null;
            if (time == null || parts.group(7) == null) {
                return time;
            }
            beforeFraction = text.substring(0, parts.start(7));
            afterFraction = text.substring(parts.end(7));
            second = time;
            return time.plus(new BigDecimal("0." + parts.group(7)));
        }

        private @Nullable IsoTime inSameSecond(String text) {
            int from = beforeFraction.length();
            int digits = text.length() - afterFraction.length() - from;
            if (second == null || digits < 1 || digits > MOST_DIGITS) {
                return null;
            }
            long fraction = 0;
            for (int at = from; at < from + digits; at++) {
                int digit = text.charAt(at) - '0';
                if (digit < 0 || digit > 9) {
                    return null;
                }
                fraction = 10 * fraction + digit;
            }
            return text.startsWith(beforeFraction) && text.endsWith(afterFraction)
                    ? second.plus(BigDecimal.valueOf(fraction, digits))
                    : null;
        }
    }

    /** Null if the text is not such a time, or names a day or hour that does not exist. */
    public static @Nullable IsoTime parse(String text) {
        return new Parser().parse(text);
    }

    private IsoTime plus(BigDecimal fraction) {
        return new IsoTime(seconds.add(fraction), kind);
    }

    private static @Nullable IsoTime wholeSecond(Matcher time) {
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
            return new IsoTime(BigDecimal.valueOf(seconds), kind);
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
