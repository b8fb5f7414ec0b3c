package dev.minos.system.internal.crash;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One crash of a process. Whatever the table of runtimes has not understood of it is in {@code before} and {@code after}.
 *
 * @param exit such as {@code code 1}; empty if a crash line announced it, since a kill may then preempt the exit
 * @param before the lines that led to the headline
 * @param headline its message or its last words, as they were logged; empty if there are none
 * @param after the further lines of the message
 * @param frames the store's top frames, the innermost first
 * @param from the index of the headline in the log
 * @param to the index after its last line
 * @param standsAlone whether the lines around it may be those of other threads, and so are no part of its identity
 */
public record CrashReport(
        String exit,
        List<String> before,
        String headline,
        List<String> after,
        List<String> frames,
        int from,
        int to,
        boolean standsAlone) {
    /** A runtime says these of any programming error. */
    private static final Pattern RUNTIME_ERROR = Pattern.compile(
            "runtime error|out of (range|bounds|memory)|nil map|(closed|nil) channel|concurrent map|are asleep|stack overflow"
                    + "|(Type|Reference|Range|Key|Index|Attribute|Name|NoMethod|Assertion)Error|NullPointer|`None` value"
                    + "|(?i:assertion)|what\\(\\): +(std::|\\w+::)");

    /** The runtime or the store prints these for many crashes alike. */
    private static final Pattern BANNER = Pattern.compile(
            "(?i)bug report|has been detected|^exception in thread|java\\.lang\\.\\w+|^terminate called [^|]*$|^\\W*(\\w++\\W*+){0,3}$");

    private static final Pattern FATAL = Pattern.compile("\\bFATAL\\b| C \\| |level\"?[=:] ?\"?fatal");

    /** The allocation that fails, and so the thread and the frames, are a matter of chance. Only the kind of memory counts. */
    private static final Pattern OUT_OF_MEMORY = Pattern.compile(
            "java\\.lang\\.OutOfMemoryError(: (?!Java heap|GC overhead)[A-Za-z ]*[a-z])?|\\bMemoryError\\b|runtime: out of memory");

    private static final Pattern SANITIZER = Pattern.compile("Sanitizer: ");

    /** The numbers and addresses that compilers and runtimes give to lambdas, anonymous classes and copies of functions. */
    private static final Pattern GENERATED = Pattern.compile(
            "\\$_?\\d+|\\b0x\\p{XDigit}+(?=\\.)|(?<=\\$Proxy|\\bfn__|\\{closure#|\\)#)\\d+"
                    + "|(?<=\\.func|\\.gowrap|\\.deferwrap)\\d+(\\.\\d+)*|\\.(constprop|isra|part|cold|llvm|lto_priv)\\.\\d+");

    private static final Pattern OFFSET = Pattern.compile("\\+0x\\p{XDigit}+");

    public CrashReport {
        before = List.copyOf(before);
        after = List.copyOf(after);
        frames = List.copyOf(frames);
    }

    CrashReport withBefore(List<String> lines) {
        return new CrashReport(exit, lines, headline, after, frames, from, to, standsAlone);
    }

    /** Returns all that the process said, as it was logged. The result is empty if it said nothing. */
    public String message() {
        return joined(String::strip);
    }

    private String joined(UnaryOperator<String> form) {
        return Stream.of(before, List.of(headline), after)
                .flatMap(lines -> lines.stream().map(form).distinct())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" | "));
    }

    /** Returns whether the runtime raised the error. A program that chooses to crash may have logged its reason before. */
    static boolean isAccident(String headline) {
        return RUNTIME_ERROR.matcher(headline).find()
                && !headline.toLowerCase(Locale.ROOT).contains("assert");
    }

    /** Returns the part of this report that two occurrences of its crash have in common. */
    public CrashReport essence() {
        Matcher memory = OUT_OF_MEMORY.matcher(headline);
        if (memory.find()) {
            return new CrashReport("", List.of(), memory.group(), List.of(), List.of(), from, to, true);
        }
        return standsAlone
                ? new CrashReport(
                        exit, List.of(), headline, frames.isEmpty() ? List.of() : after, frames, from, to, true)
                : this;
    }

    /** Returns all of this report as one text, without what differs between processes. */
    public String identity() {
        String words = joined(Masking::of)
                + (frames.isEmpty() ? Masking.places(headline) : " in " + String.join(" < ", frames))
                + Masking.places(String.join("\n", before))
                + Masking.places(String.join("\n", after));
        return inAnyBuild(exit.isEmpty() || words.isEmpty() ? exit + words : exit + ": " + words);
    }

    /** Removes from an identity what changes with an unrelated build. Release 0.6.0 left that in. */
    public static String inAnyBuild(String identity) {
        return OFFSET.matcher(GENERATED.matcher(identity).replaceAll("")).replaceAll("?");
    }

    /** Returns whether the report has frames, or a crash line or fatal error with a message of the store's own. */
    public boolean isSpecific() {
        if (isOnlySignal()) {
            return before.stream().anyMatch(line -> Passage.isFatal(line) && Passage.givesReason(line));
        }
        return !frames.isEmpty()
                || ((exit.isEmpty() || FATAL.matcher(headline).find())
                        && !RUNTIME_ERROR.matcher(headline).find()
                        && !BANNER.matcher(Masking.of(headline)).find());
    }

    /** Returns whether nothing is known of the crash but an exit code, a signal or a sanitizer's kind of error. */
    public boolean isCodeOnly() {
        return before.isEmpty() && isOnlySignal();
    }

    /**
     * Returns whether the report names at most a signal or a sanitizer's error. Without the name of its function, a
     * crash cannot be told from others under the same callers.
     */
    private boolean isOnlySignal() {
        return (frames.isEmpty() || OFFSET.matcher(frames.get(0)).find())
                && (headline.isEmpty()
                        || Signal.namedIn(headline).isPresent()
                        || SANITIZER.matcher(headline).find());
    }

    /** Returns whether the process may have given up on its peers: it says so, or nothing at all. */
    public boolean mayBeGivingUp() {
        return (headline.isEmpty() && frames.isEmpty())
                || (LastWords.isAboutPeers(Masking.of(headline))
                        && !RUNTIME_ERROR.matcher(headline).find());
    }
}
