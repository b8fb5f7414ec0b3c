package dev.minos.system.internal.crash;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes from a message what differs between two occurrences of one crash: times, numbers, directories and threads. */
final class Masking {
    private static final Pattern THREAD =
            Pattern.compile("(?<=[Tt]hread) (\"[^\"]*\"|'[^']*'( \\(\\d+\\))?)| \\(core dumped\\)");

    private static final Pattern DIRECTORY = Pattern.compile("[\\w.~-]*+/[^\\s\"',;()]*/");

    /** Months and weekdays, and what parsers quote from their input. */
    private static final Pattern VALUE = Pattern.compile(
            "\\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|Mon|Tue|Wed|Thu|Fri|Sat|Sun|AM|PM)\\b|'.'|(?<=, ).*(?= is not valid JSON)"
                    + "|(?<=:\\d\\d\\.\\d{3} )[A-Z]{1,3}[TC]\\b");

    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.:+/@-])(?=[\\w.:+/@-]*\\d)[\\w.:+/@-]++");
    private static final Pattern NUMBERS = Pattern.compile("#[#\\s,]*#");
    private static final Pattern OFFSET = Pattern.compile("(?<=\\w)\\+0x\\p{XDigit}+");
    private static final Pattern SYMBOL = Pattern.compile("^_Z|[a-zA-Z_]{3}::");
    private static final Pattern SPACE = Pattern.compile("[\\p{Cntrl}\\s]+");

    private static final Pattern PLACE = Pattern.compile(
            "\\b[\\w-]++\\.(c|cc|cpp|h|go|rs|py|rb|js|ts|pl|pm|lua|php|erl|exs?|ml|hs|zig|nim|cs|swift|tcl|sh)"
                    + "(:|\\(|\"?[,:]? (on )?line |\"?[, ] ?\"?line\\w*\"?[=:] ?)\\d+");

    private Masking() {}

    static String of(String message) {
        String text = THREAD.matcher(message).replaceAll("");
        text = DIRECTORY.matcher(text).replaceAll("");
        text = OFFSET.matcher(text).replaceAll("");
        text = VALUE.matcher(text).replaceAll("0");
        text = NUMBER.matcher(text).replaceAll(word -> masked(word.group()));
        text = NUMBERS.matcher(text).replaceAll("#");
        return SPACE.matcher(text).replaceAll(" ").strip();
    }

    /** The name of a file or of a function keeps its words. */
    private static String masked(String word) {
        if (SYMBOL.matcher(word).find()) {
            return word.replaceAll("\\d+", "#");
        }
        return word.matches(".*\\.[a-z]{2,}") ? word.replaceAll("[a-zA-Z]*\\d\\p{Alnum}*", "#") : "#";
    }

    /** The first source lines that a message names, as a suffix. Without frames, nothing else tells two places apart. */
    static String places(String message) {
        return PLACE.matcher(message)
                .results()
                .limit(StackTrace.TOP_FRAMES)
                .map(MatchResult::group)
                .map(place -> " @ " + place)
                .collect(Collectors.joining());
    }
}
