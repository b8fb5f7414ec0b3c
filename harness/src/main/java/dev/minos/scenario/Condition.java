package dev.minos.scenario;

import java.time.Duration;
import java.util.Locale;

/** A situation that must arise at least so many times, or the run is unknown: an entry of {@code reach}. */
public record Condition(Kind kind, int times) {
    /** How long a run waits for a condition by default. Some real stores need half a minute to fail over. */
    public static final Duration WITHIN = Duration.ofSeconds(60);

    /** The situations that a run counts. */
    public enum Kind {
        /** Another node acknowledged a write as leader, or keys that a fault had stopped took writes again. */
        FAILOVER("failover", "failovers"),
        /** A node served again after a fault had ended its process. */
        RESTART("restart", "restarts"),
        /** A node received a snapshot. */
        SNAPSHOT("snapshot transfer", "snapshot transfers"),
        /** A write was acknowledged after a fault had been healed. */
        RECOVERY("recovery from a fault", "recoveries from faults"),
        /** A CAS overlapped another that expected the same value, and one of the two succeeded. */
        CAS_RACE("racing CAS", "racing CAS"),
        /** A write was acknowledged. */
        WRITE("acknowledged write", "acknowledged writes");

        private final String singular;
        private final String plural;

        Kind(String singular, String plural) {
            this.singular = singular;
            this.plural = plural;
        }

        /** As written in files, such as {@code cas-race}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** So many of them in words, such as {@code 2 failovers}. */
        public String counted(long number) {
            return number + " " + (number == 1 ? singular : plural);
        }
    }

    public Condition {
        if (times < 1) {
            throw new IllegalArgumentException("a condition must be reached at least once");
        }
    }

    /** As written in files, such as {@code failover} or {@code 100 cas-race}. */
    public String text() {
        return (times == 1 ? "" : times + " ") + kind.text();
    }
}
