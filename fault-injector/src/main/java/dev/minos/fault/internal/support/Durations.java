package dev.minos.fault.internal.support;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations in human-readable form: {@code 250ms}, {@code 1.5s}, {@code 40us}, {@code 1h30m}. */
public final class Durations {
    private static final Pattern PART = Pattern.compile("(\\d{1,18})(?:\\.(\\d{1,9}))?(ns|us|ms|s|m|h)");

    private Durations() {}

    /** Parses a duration, or throws an {@link IllegalArgumentException} that says what was expected. */
    public static Duration parse(String text) {
        Matcher part = PART.matcher(text);
        long nanos = 0;
        int end = 0;
        do {
            if (!part.region(end, text.length()).lookingAt()) {
                throw new IllegalArgumentException("expected a duration such as 250ms, 1.5s or 2m, not '" + text + "'");
            }
            long unit = nanos(part.group(3));
            String fraction = part.group(2) == null ? "" : part.group(2);
            long whole = Long.parseLong(part.group(1));
            if (whole > (Long.MAX_VALUE - nanos) / unit - 1) {
                throw new IllegalArgumentException("a duration must be at most 292 years, not '" + text + "'");
            }
            nanos += whole * unit;
            for (int i = 0; i < fraction.length(); i++) {
                unit /= 10;
                nanos += (fraction.charAt(i) - '0') * unit;
            }
            end = part.end();
        } while (end < text.length());
        return Duration.ofNanos(nanos);
    }

    /** Returns the shortest exact text: {@code parse(text(d))} equals {@code d} for everything under 30 years. */
    public static String text(Duration duration) {
        long nanos = duration.toNanos();
        for (String unit : new String[] {"s", "ms", "us"}) {
            if (nanos % nanos(unit) == 0) {
                return nanos / nanos(unit) + unit;
            }
        }
        return duration.toSeconds() > 0
                ? String.format("%d.%09ds", duration.toSeconds(), duration.toNanosPart())
                : nanos + "ns";
    }

    public static double seconds(long nanos) {
        return nanos / 1e9;
    }

    public static Duration notNegative(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("a duration cannot be negative: " + duration);
        }
        return duration;
    }

    private static long nanos(String unit) {
        return switch (unit) {
            case "ns" -> 1;
            case "us" -> 1_000;
            case "ms" -> 1_000_000;
            case "s" -> 1_000_000_000;
            case "m" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> throw new IllegalArgumentException("unknown unit " + unit);
        };
    }
}
