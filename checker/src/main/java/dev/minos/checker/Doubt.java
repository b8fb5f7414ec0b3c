package dev.minos.checker;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A plausible reading of the input that would reverse a verdict. {@link CheckResult#withDoubt} makes that verdict unknown.
 *
 * @param about the verdict that it would reverse
 * @param text the cause and how to settle it, as a clause without a final period
 */
public record Doubt(Kind kind, Validity about, String text) {
    /** What a doubt concerns. {@link CheckOptions#ignoring} takes the input as it was read in these respects. */
    public enum Kind {
        /** The times, processes or ignored fields of the file say something else than the history that was read. */
        FIELDS,
        /** A failed or indeterminate operation may have had a response, such as "not found". */
        FAILED_OPERATIONS,
        /** An update returned something that the model does not use, such as a previous value or a fencing token. */
        UNUSED_RESULTS,
        /** The model tolerates something that no correct store does, such as an element that no client added. */
        TOLERATED_ANOMALIES,
        /** Values are printed by their identity, so their contents cannot be compared. */
        OBJECT_IDENTITIES,
        /** The last line of a file may be cut short. */
        TORN_LINE,
        /** The times are too coarse to keep the order of every client. */
        EQUAL_TIMES,
        /** The times may have another unit. */
        TIME_UNIT,
        /** Files that were checked separately may be the clients of one run. */
        SEPARATE_FILES,
        /** Any store would pass, for instance because every read failed or no write was acknowledged. */
        NOTHING_OBSERVED;

        /** The name for {@code minos check --ignore-doubt}, such as {@code equal-times}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** @throws IllegalArgumentException if no kind has this {@link #text} */
        public static Kind named(String text) {
            return Arrays.stream(values())
                    .filter(kind -> kind.text().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("There is no doubt '" + text + "'. Doubts: "
                            + Arrays.stream(values()).map(Kind::text).collect(Collectors.joining(", ")) + "."));
        }

        /** Those that a history cannot have if a run of Minos recorded it, because they concern how it is read. */
        public static Kind[] ofReading() {
            return EnumSet.complementOf(EnumSet.of(TOLERATED_ANOMALIES, NOTHING_OBSERVED))
                    .toArray(Kind[]::new);
        }

        /** A doubt of this kind about a pass. */
        public Doubt ofPass(String text) {
            return new Doubt(this, Validity.VALID, text);
        }

        /** A doubt of this kind about a violation. */
        public Doubt ofViolation(String text) {
            return new Doubt(this, Validity.INVALID, text);
        }
    }
}
