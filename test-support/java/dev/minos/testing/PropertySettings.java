package dev.minos.testing;

import java.util.function.LongSupplier;

/**
 * The two switches of the jqwik properties, and of long tests that draw their own samples. Immutable.
 *
 * @param seed {@code fresh}, or the seed of every property
 * @param trials the number of trials of every property ({@code 500}), or a multiple of its own number ({@code 10x})
 */
public record PropertySettings(String seed, String trials) {
    public static final String SEED = "minos.properties.seed";
    public static final String TRIALS = "minos.properties.trials";

    private static final String FRESH = "fresh";

    public PropertySettings {
        // jqwik takes the seed 0 to mean a random one.
        if (!seed.equals(FRESH) && !isSeed(seed)) {
            throw new IllegalArgumentException(
                    "-D" + SEED + " must be 'fresh' or a 64-bit integer other than 0, not '" + seed + "'");
        }
        if (!trials.matches("[1-9][0-9]{0,8}x?")) {
            throw new IllegalArgumentException(
                    "-D" + TRIALS + " must be a number such as 500 or a multiple such as 10x, not '" + trials + "'");
        }
    }

    public static PropertySettings fromSystemProperties() {
        return new PropertySettings(System.getProperty(SEED, "1"), System.getProperty(TRIALS, "1x"));
    }

    private static boolean isSeed(String text) {
        try {
            return Long.parseLong(text) != 0;
        } catch (NumberFormatException notANumber) {
            return false;
        }
    }

    /** The seed of one property; {@code random} is used only for fresh seeds. */
    public String seed(LongSupplier random) {
        return seed.equals(FRESH) ? Long.toString(random.getAsLong() | 1) : seed;
    }

    /** The number of trials of a property that declares {@code declared}. */
    public int trials(int declared) {
        if (!trials.endsWith("x")) {
            return Integer.parseInt(trials);
        }
        long factor = Long.parseLong(trials.substring(0, trials.length() - 1));
        return (int) Math.min(Integer.MAX_VALUE, factor * declared);
    }
}
