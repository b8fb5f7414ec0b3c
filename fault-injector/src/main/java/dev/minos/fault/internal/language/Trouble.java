package dev.minos.fault.internal.language;

import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.Locale;

/** A fault of a link. Each prints as the verb and the parameters of the fault's line. */
public sealed interface Trouble {

    /** The first word of the line. */
    String verb();

    /** The words after the links in the line; empty if there are none. */
    default String parameters() {
        return "";
    }

    /** All traffic is dropped silently: existing and new connections hang. */
    record Cut() implements Trouble {
        @Override
        public String verb() {
            return "cut";
        }
    }

    /** Connections are still made, but no byte crosses. */
    record Stall() implements Trouble {
        @Override
        public String verb() {
            return "stall";
        }
    }

    /** Every connection that uses the link is reset, at once and as soon as it is made again. */
    record Reset() implements Trouble {
        @Override
        public String verb() {
            return "reset";
        }
    }

    /** Every byte is delayed by {@code delay}, give or take up to {@code jitter}; order is kept. */
    record Delay(Duration delay, Duration jitter) implements Trouble {
        public Delay {
            Durations.notNegative(delay);
            Durations.notNegative(jitter);
            if (jitter.compareTo(delay) > 0) {
                throw new IllegalArgumentException("the jitter must not exceed the delay");
            }
        }

        @Override
        public String verb() {
            return "slow";
        }

        @Override
        public String parameters() {
            return Durations.text(delay) + (jitter.isZero() ? "" : " jitter " + Durations.text(jitter));
        }
    }

    /** Limits the bytes per second. */
    record Throttle(long bytesPerSecond) implements Trouble {
        public Throttle {
            if (bytesPerSecond < 1) {
                throw new IllegalArgumentException("the rate must be at least 1B/s, not " + bytesPerSecond);
            }
        }

        @Override
        public String verb() {
            return "throttle";
        }

        @Override
        public String parameters() {
            return bytesPerSecond + "B/s";
        }
    }

    /** The end of a stream is passed on late. */
    record SlowClose(Duration delay) implements Trouble {
        public SlowClose {
            Durations.notNegative(delay);
        }

        @Override
        public String verb() {
            return "slow-close";
        }

        @Override
        public String parameters() {
            return Durations.text(delay);
        }
    }

    /** A fault of a single packet. */
    enum Mishap {
        LOSE,
        DUPLICATE,
        REORDER,
        CORRUPT
    }

    /** A fault affects each packet with a probability, in percent: {@code lose n1>n2 20%}. */
    record Packets(Mishap mishap, int basisPoints) implements Trouble {

        public Packets {
            if (basisPoints < 1 || basisPoints > 10_000) {
                throw new IllegalArgumentException("the probability must be above 0% and at most 100%");
            }
        }

        public double chance() {
            return basisPoints / 10_000.0;
        }

        @Override
        public String verb() {
            return mishap.name().toLowerCase(Locale.ROOT);
        }

        @Override
        public String parameters() {
            return basisPoints % 100 == 0
                    ? basisPoints / 100 + "%"
                    : String.format(Locale.ROOT, "%d.%02d%%", basisPoints / 100, basisPoints % 100);
        }
    }
}
