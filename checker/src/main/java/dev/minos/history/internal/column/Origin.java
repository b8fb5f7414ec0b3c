package dev.minos.history.internal.column;

import dev.minos.history.History;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a check needs to know about the file of a history, to find out whether it can be read in another way.
 *
 * @param isOfRows whether each record is a whole operation
 * @param hasProcesses false if the file names no process
 * @param keyField where the keys are unless a rule names them: "key", or "value" for independent keys
 * @param rules those of {@code --field}
 * @param unexplained what these rules leave open, as clauses
 * @param file null if {@code --field} does not apply
 */
public record Origin(
        boolean isOfRows,
        boolean hasProcesses,
        String keyField,
        Sources sources,
        List<String> rules,
        List<String> unexplained,
        @Nullable File file) {
    /** The origin of a history that was built in memory. */
    public static final Origin NONE = new Origin(false, true, "key", Sources.NONE, List.of(), List.of(), null);

    /** A file that can be read again. */
    public interface File {
        /** Returns the plausible layouts other than the present one. */
        List<Layout> layouts();

        /** Returns the fields that the reader did not use. */
        List<Field> unused();

        History read(List<String> rules) throws IOException;

        /** Returns the name of the field with this meaning, as a rule would give it. */
        String nameOf(String meaning);
    }

    /**
     * A field of the file that the reader did not use.
     *
     * @param contents gives the text of each record, which is empty if it lacks the field
     */
    public record Field(String name, IntFunction<String> contents) {
        public String at(int record) {
            return contents.apply(record);
        }
    }

    /**
     * Something that the history leaves out, and the rules of {@code --field} that would use it.
     *
     * @param isStated whether the file states it, so that a pass is in doubt even if the file cannot be read in this way
     */
    public record Layout(boolean isStated, String evidence, String question, List<String> rules) {}

    /** Returns the origin of the part of the history that the function selects. */
    public Origin ofPart(UnaryOperator<History> part) {
        File whole = file;
        return whole == null
                ? this
                : new Origin(isOfRows, hasProcesses, keyField, sources, rules, unexplained, new Part(whole, part));
    }

    private record Part(File whole, UnaryOperator<History> part) implements File {
        @Override
        public List<Layout> layouts() {
            return whole.layouts();
        }

        @Override
        public List<Field> unused() {
            return whole.unused();
        }

        @Override
        public String nameOf(String meaning) {
            return whole.nameOf(meaning);
        }

        @Override
        public History read(List<String> rules) throws IOException {
            return part.apply(whole.read(rules));
        }
    }
}
