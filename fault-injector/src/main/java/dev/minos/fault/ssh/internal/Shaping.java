package dev.minos.fault.ssh.internal;

import dev.minos.fault.internal.language.Trouble;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/**
 * What a host does to the packets that it sends to one peer: all troubles of the link, added up. Delays add, the lowest
 * rate counts, and of two chances either may strike.
 *
 * @param bytesPerSecond 0 for no limit
 * @param chances between 0 and 1, of those mishaps that may strike
 */
public record Shaping(long bytesPerSecond, long delayMicros, long jitterMicros, Map<Trouble.Mishap, Double> chances) {
    static final Shaping NONE = new Shaping(0, 0, 0, Map.of());
    /** So late is what is overtaken on a link that is not slow. */
    private static final long OVERTAKEN_MICROS = 10_000;

    public Shaping {
        chances = Map.copyOf(chances);
    }

    public static Shaping of(Collection<Trouble> troubles) {
        long rate = 0;
        long delay = 0;
        long jitter = 0;
        Map<Trouble.Mishap, Double> chances = new EnumMap<>(Trouble.Mishap.class);
        for (Trouble trouble : troubles) {
            if (trouble instanceof Trouble.Throttle throttle) {
                rate = rate == 0 ? throttle.bytesPerSecond() : Math.min(rate, throttle.bytesPerSecond());
            } else if (trouble instanceof Trouble.Delay slow) {
                delay += slow.delay().toNanos() / 1_000;
                jitter += slow.jitter().toNanos() / 1_000;
            } else if (trouble instanceof Trouble.Packets packets) {
                chances.merge(packets.mishap(), packets.chance(), (one, other) -> one + other - one * other);
            }
        }
        return new Shaping(rate, delay, jitter, chances);
    }

    boolean isNone() {
        return equals(NONE);
    }

    boolean needsNetem() {
        return delayMicros > 0 || !chances.isEmpty();
    }

    /** The parameters of tc's netem (man 8 tc-netem). */
    String netem() {
        StringBuilder words = new StringBuilder("netem limit 100000");
        double overtaking = chance(Trouble.Mishap.REORDER);
        if (delayMicros > 0) {
            words.append(" delay " + delayMicros + "us " + jitterMicros + "us");
        } else if (overtaking > 0) {
            words.append(" delay " + OVERTAKEN_MICROS + "us");
        }
        append(words, "loss", chance(Trouble.Mishap.LOSE));
        append(words, "duplicate", chance(Trouble.Mishap.DUPLICATE));
        append(words, "corrupt", chance(Trouble.Mishap.CORRUPT));
        // So many go at once and overtake what waits; on a link that is not slow it is the others that are struck.
        append(words, "reorder", overtaking > 0 && delayMicros == 0 ? 1 - overtaking : overtaking);
        return words.toString();
    }

    private double chance(Trouble.Mishap mishap) {
        return chances.getOrDefault(mishap, 0.0);
    }

    private static void append(StringBuilder words, String option, double chance) {
        if (chance > 0) {
            words.append(String.format(Locale.ROOT, " %s %.2f%%", option, chance * 100));
        }
    }
}
