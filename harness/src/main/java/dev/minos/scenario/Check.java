package dev.minos.scenario;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * How one of a run's checks ended.
 *
 * @param name such as {@code durability}; later releases may add names
 * @param mode the read or write mode that it concerns; empty if it concerns the whole run
 * @param reason why it failed or was not made; empty if it passed
 */
public record Check(String name, String mode, Status status, String reason) {
    /** The ways to end. */
    public enum Status {
        PASSED,
        FAILED,
        /** It was skipped, cut short or undecided, and so proves nothing. */
        NOT_MADE;

        /** As written in files, such as {@code not-made}. */
        @JsonValue
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The name with the mode, such as {@code sequential (plain)}. */
    public String title() {
        return name.replace('-', ' ') + (mode.isEmpty() ? "" : " (" + mode + ")");
    }
}
