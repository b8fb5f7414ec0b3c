package dev.minos.scenario.internal.record;

import java.util.List;

/**
 * One thing that a run has shown. Programs decide by its effect, its clause's kind and its symptom, and never by its sentence.
 *
 * @param check the one of {@link Checks} that it reports on; empty if none
 * @param mode the read or write mode of that check; empty if it concerns the whole run
 * @param symptom the key by which a search tells this failure from others. It is empty if the clause's kind says enough, or
 *     only the words of a workload or a program do
 * @param trace the log of a crash and the lines before it, shortened and without control characters
 */
public record Note(Effect effect, Clause clause, String check, String mode, String symptom, List<String> trace) {
    /** Follows the mode in the symptom of a read that missed a write which was read again later. */
    public static final String STALE_READ = "/order/stale-read";

    /** Begins the symptom of a failure that has no category of its own. */
    public static final String OTHER_FAILURE = "failure/";

    /** What a note means for the verdict. */
    public enum Effect {
        STORE_FAILED,
        /** The store missed a deadline. {@link FinalResults} decides whether that is its failure. */
        LATE,
        TESTBED_FAILED,
        /** The run cannot pass. */
        UNTESTED,
        INTERRUPTED,
        /** A sentence that follows the verdict. */
        REMARK,
        /** Only programs read it. */
        FACT,
        /** Its check has passed, unless another note says otherwise. */
        CHECK_PASSED,
        /** The run can still pass. */
        CHECK_NOT_MADE,
        /** The scenario's expectations decide whether the run fails too. */
        CHECK_FAILED;

        public Note of(Clause clause) {
            return new Note(this, clause, "", "", "", List.of());
        }

        public Note of(String sentence) {
            return of(Clause.Kind.OTHER.saying(sentence));
        }

        public Notes ofAll(List<String> sentences) {
            return new Notes(sentences.stream().map(this::of).toList());
        }
    }

    public Note {
        trace = List.copyOf(trace);
    }

    public String sentence() {
        return clause.sentence();
    }

    public Clause.Kind kind() {
        return clause.kind();
    }

    public Note about(String otherCheck, String otherMode) {
        return new Note(effect, clause, otherCheck, otherMode, symptom, trace);
    }

    public Note with(Effect other) {
        return new Note(other, clause, check, mode, symptom, trace);
    }

    /** Users' files of known findings have symptoms, so a released one must never change. */
    public Note withSymptom(String key) {
        return new Note(effect, clause, check, mode, key, trace);
    }

    public Note withTrace(List<String> lines) {
        return new Note(effect, clause, check, mode, symptom, lines);
    }
}
