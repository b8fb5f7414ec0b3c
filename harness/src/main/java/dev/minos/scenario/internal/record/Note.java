package dev.minos.scenario.internal.record;

import java.util.List;

/**
 * One thing that a run has shown. Programs decide by its effect, its clause's kind and its symptom, and never by its sentence.
 *
 * @param check the one of {@link Checks} that it reports on; empty if none
 * @param mode the read or write mode of that check; empty if it concerns the whole run
 * @param symptom the key by which a search tells this failure from others. It is empty if the clause's kind says enough, or
 *     only the words of a workload or a program do
 * @param details of a crash or a stall
 */
public record Note(Effect effect, Clause clause, String check, String mode, String symptom, Details details) {
    /** Follows the mode in the symptom of a read that missed a write which was read again later. */
    public static final String STALE_READ = "/order/stale-read";

    /** Begins the symptom of a failure that has no category of its own. */
    public static final String OTHER_FAILURE = "failure/";

    /** What a note means for the verdict. */
    public enum Effect {
        STORE_FAILED,
        /** The store missed a deadline. {@code FinalResults} decides whether that is its failure. */
        LATE,
        TESTBED_FAILED,
        /** The run cannot pass. */
        UNTESTED,
        INTERRUPTED,
        /** A sentence that follows the verdict. */
        REMARK,
        /** The note is a fact that only programs read. */
        FACT,
        /** The note's check has passed, unless another note says otherwise. */
        CHECK_PASSED,
        /** The run can still pass. */
        CHECK_NOT_MADE,
        /** The scenario's expectations decide whether the run fails too. */
        CHECK_FAILED;

        public Note of(Clause clause) {
            return new Note(this, clause, "", "", "", Details.NONE);
        }

        public Note of(String sentence) {
            return of(Clause.Kind.OTHER.saying(sentence));
        }

        public Notes ofAll(List<String> sentences) {
            return new Notes(sentences.stream().map(this::of).toList());
        }
    }

    /**
     * What is known of a failure beside its sentence.
     *
     * @param trace the log of a crash and the lines before it, shortened and without control characters
     * @param message what the process said of its crash
     * @param releasedSymptom the symptom that release 0.8.0 gave the crash, if that differs; users' known findings have it
     * @param fromNanos when a stall began; like {@code toNanos}, 0 for any other note
     */
    public record Details(List<String> trace, String message, String releasedSymptom, long fromNanos, long toNanos) {
        public static final Details NONE = ofStall(0, 0);

        public Details {
            trace = List.copyOf(trace);
        }

        public static Details ofStall(long fromNanos, long toNanos) {
            return new Details(List.of(), "", "", fromNanos, toNanos);
        }
    }

    public List<String> trace() {
        return details.trace();
    }

    public String sentence() {
        return clause.sentence();
    }

    public Clause.Kind kind() {
        return clause.kind();
    }

    public Note about(String otherCheck, String otherMode) {
        return new Note(effect, clause, otherCheck, otherMode, symptom, details);
    }

    public Note with(Effect other) {
        return new Note(other, clause, check, mode, symptom, details);
    }

    /**
     * Returns a copy with a symptom. Users' files of known findings have symptoms, so a released one must never change.
     */
    public Note withSymptom(String key) {
        return new Note(effect, clause, check, mode, key, details);
    }

    public Note with(Details other) {
        return new Note(effect, clause, check, mode, symptom, other);
    }
}
