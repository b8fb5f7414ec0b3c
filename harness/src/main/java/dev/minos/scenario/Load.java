package dev.minos.scenario;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The share of their rates at which the clients of a scenario run. Within these bounds the testbed chooses what the
 * machine sustains.
 */
public record Load(int minPercent, int maxPercent) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,3})%(?:\\.\\.(\\d{1,3})%)?");
    private static final String EXPECTED = "expected a share from 1% to 100%, or a range such as 10%..100%";

    public Load {
        if (minPercent < 1 || maxPercent < minPercent || maxPercent > 100) {
            throw new IllegalArgumentException(EXPECTED);
        }
    }

    /** Reads what {@link #text} writes, or throws an {@link IllegalArgumentException}. */
    public static Load parse(String text) {
        Matcher bounds = TEXT.matcher(text);
        if (!bounds.matches()) {
            throw new IllegalArgumentException(EXPECTED);
        }
        return new Load(
                Integer.parseInt(bounds.group(1)), Integer.parseInt(bounds.group(bounds.group(2) == null ? 1 : 2)));
    }

    /** Such as {@code 10%..100%}, or {@code 40%} if the bounds are equal. */
    public String text() {
        return minPercent + (minPercent == maxPercent ? "%" : "%.." + maxPercent + "%");
    }
}
