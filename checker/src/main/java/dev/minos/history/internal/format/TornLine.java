package dev.minos.history.internal.format;

import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The last line of a file if it has no line end, as when the writer was killed.
 *
 * @param above the bytes before it, each as one character
 * @param problem why the reader refused it
 */
record TornLine(long number, String above, String text, String problem) {
    private static final Pattern COMPLETION = Pattern.compile("[\":]type\"?[\\s:]+\"?(ok|fail|info)\\b");

    /** Null unless the refused line is the last, and has no line end. */
    static @Nullable TornLine of(HistoryFormatException refusal) throws IOException {
        try (InputStream in = TextInput.open(Path.of(refusal.file()))) {
            String all = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            String above = all.substring(0, all.lastIndexOf('\n') + 1);
            boolean isLast = refusal.line() == above.lines().count() + 1 && !all.equals(above);
            return isLast
                    ? new TornLine(refusal.line(), above, all.substring(above.length()), refusal.problem())
                    : null;
        }
    }

    BufferedInputStream openAbove() {
        return new BufferedInputStream(new ByteArrayInputStream(above.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Whether nothing else follows the last record that was read, and the line is no array of records. */
    boolean isOnlyLossAfter(long lineOfRecord) {
        return lineOfRecord == above.stripTrailing().lines().count() && !text.startsWith("[");
    }

    /** The invocation of such an event is in the file, so that no operation is lost. */
    boolean isCompletion() {
        return COMPLETION.matcher(text).find();
    }
}
