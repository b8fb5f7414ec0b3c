package dev.minos.kv.http;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Durations in human-readable form. */
public final class Durations {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,18}(\\.\\d{1,9})?(ms|s|m|h)){1,4}");
    private static final Pattern PART =
            Pattern.compile("(\\d{1,19}(?:\\.\\d{0,19})?|\\.\\d{1,19})(ns|us|µs|μs|ms|s|m|h)");
    private static final int LONGEST_CHARS = 64;

    private Durations() {}

    /**
     * A time like 500ms, 1.5s, 5m or 1h30m; to the millisecond.
     *
     * @throws IllegalArgumentException in one sentence, when the text is not a duration
     */
    public static Duration parse(String text) {
        BigDecimal nanos = TEXT.matcher(text.strip()).matches() ? nanos(text.strip()) : null;
        try {
            if (nanos != null) {
                return Duration.ofMillis(nanos.movePointLeft(6).longValueExact());
            }
        } catch (ArithmeticException tooFineOrTooLong) {
            // Told below.
        }
        throw new IllegalArgumentException("'" + text + "' is not a duration such as 500ms, 1.5s, 5m or 1h30m");
    }

    /** The nanoseconds of a duration in Go's notation without a sign, such as 1m30s; null for any other text. */
    public static @Nullable BigDecimal nanos(String text) {
        BigDecimal nanos = BigDecimal.ZERO;
        Matcher part = PART.matcher(text);
        int end = 0;
        while (end < LONGEST_CHARS && part.region(end, text.length()).lookingAt()) {
            long unit = switch (part.group(2)) {
                case "h" -> 3_600_000_000_000L;
                case "m" -> 60_000_000_000L;
                case "s" -> 1_000_000_000;
                case "ms" -> 1_000_000;
                case "ns" -> 1;
                default -> 1_000;
            };
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
            end = part.end();
        }
        return text.equals("0") || (end > 0 && end == text.length()) ? nanos : null;
    }
}
