package dev.minos.fault.internal.support;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The argument of a {@code file} trigger that tells apart the files which a step matches, as in {@code fsync table-N
 * following write table-N in file 3}. Files are numbered from 1 in the order in which they first take the step.
 *
 * @param sinceRestart whether only a process counts that starts after the trigger was armed
 */
public record NthFile(String step, int number, boolean sinceRestart) {

    private static final Pattern TEXT =
            Pattern.compile("(.*\\S)\\s+in\\s+file\\s+([1-9]\\d{0,3})(\\s+since\\s+restart)?");

    /** Reads {@link #text}; empty if the argument has no such ending. */
    public static Optional<NthFile> parse(String argument) {
        return Optional.of(TEXT.matcher(argument))
                .filter(Matcher::matches)
                .map(parts -> new NthFile(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3) != null));
    }

    public String text() {
        return step + " in file " + number + (sinceRestart ? " since restart" : "");
    }
}
