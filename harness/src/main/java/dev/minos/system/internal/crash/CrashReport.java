package dev.minos.system.internal.crash;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One crash of a process.
 *
 * @param exit such as {@code code 1}; empty if a crash line announced it, since a kill may then preempt the exit
 * @param message as it was logged; empty if the process said nothing
 * @param frames the store's top frames, the innermost first
 * @param from the index of its first line in the log
 * @param to the index after its last line
 */
public record CrashReport(String exit, String message, List<String> frames, int from, int to) {
    /** A runtime says these of any programming error. */
    private static final Pattern RUNTIME_ERROR = Pattern.compile(
            "runtime error|out of (range|bounds|memory)|nil map|(closed|nil) channel|concurrent map|are asleep|stack overflow"
                    + "|(Type|Reference|Range|Key|Index|Attribute|Name|NoMethod|Assertion)Error|NullPointer|`None` value"
                    + "|(?i:assertion)|what\\(\\): +(std::|\\w+::)");

    /** The runtime or the store prints these for many crashes alike. */
    private static final Pattern BANNER = Pattern.compile(
            "(?i)bug report|has been detected|^exception in thread|java\\.lang\\.\\w+|^terminate called [^|]*$|^\\W*(\\w++\\W*+){0,3}$");

    private static final Pattern FATAL = Pattern.compile("\\bFATAL\\b| C \\| |level\"?[=:] ?\"?fatal");

    public CrashReport {
        frames = List.copyOf(frames);
    }

    /** What two occurrences of this crash have in common. */
    public String identity() {
        String words = Masking.of(message) + (frames.isEmpty() ? "" : " in " + String.join(" < ", frames));
        if (frames.isEmpty()) {
            words += Masking.places(message);
        }
        return exit.isEmpty() || words.isEmpty() ? exit + words : exit + ": " + words;
    }

    /** Whether it has frames, or a crash line or fatal error with a message of the store's own. */
    public boolean isSpecific() {
        return !frames.isEmpty()
                || ((exit.isEmpty() || FATAL.matcher(message).find())
                        && !isCodeOnly()
                        && !RUNTIME_ERROR.matcher(message).find()
                        && !BANNER.matcher(Masking.of(message)).find());
    }

    /** Whether nothing is known of it but an exit code or a signal. */
    public boolean isCodeOnly() {
        return frames.isEmpty() && (message.isEmpty() || Signal.namedIn(message).isPresent());
    }

    /** Whether the process may have given up on its peers: it says so, or nothing at all. */
    public boolean mayBeGivingUp() {
        return message.isEmpty()
                || (LastWords.isAboutPeers(Masking.of(message))
                        && !RUNTIME_ERROR.matcher(message).find());
    }
}
