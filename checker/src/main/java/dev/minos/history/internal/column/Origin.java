package dev.minos.history.internal.column;

import dev.minos.history.History;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a check needs to know about the file of a history, to find out whether it can be read in another way.
 *
 * @param isHomeMade whether the format is one whose fields and errors follow no convention: JSON or CSV
 * @param hasProcesses false if the file names no process
 * @param unexplained what the rules of {@code --field} leave open, as clauses
 * @param file null if {@code --field} does not apply
 */
public record Origin(
        boolean isHomeMade,
        boolean hasProcesses,
        Sources sources,
        List<String> unexplained,
        @Nullable File file) {
    /** Of a history that was built in memory. */
    public static final Origin NONE = new Origin(false, true, Sources.NONE, List.of(), null);

    /** A file that can be read again. */
    public interface File {
        /** The plausible readings, other than the present one, that could reverse a violation or a pass. */
        List<Reading> readings(boolean ofViolation) throws IOException;

        History read(List<String> rules) throws IOException;

        /** The field that holds the results of operations. */
        String resultField() throws IOException;
    }

    /**
     * Something that the history leaves out, and the rules of {@code --field} that would use it.
     *
     * @param subject words that fit after "the check ignores"
     */
    public record Reading(Basis basis, String subject, List<String> rules) {}

    /** Why a reading is plausible. */
    public enum Basis {
        /** The file states it, so a pass is in doubt even if the file cannot be read in this way. */
        STATED,
        /** The contents of a field suggest it. */
        GUESSED,
        /** The same, but it holds only for the built-in models. */
        CONVENTION
    }

    /** For a part of the history, which this function selects. */
    public Origin ofPart(UnaryOperator<History> part) {
        File whole = file;
        return whole == null ? this : new Origin(isHomeMade, hasProcesses, sources, unexplained, new Part(whole, part));
    }

    private record Part(File whole, UnaryOperator<History> part) implements File {
        @Override
        public List<Reading> readings(boolean ofViolation) throws IOException {
            return whole.readings(ofViolation);
        }

        @Override
        public String resultField() throws IOException {
            return whole.resultField();
        }

        @Override
        public History read(List<String> rules) throws IOException {
            return part.apply(whole.read(rules));
        }
    }
}
