package dev.minos.system.internal.crash;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The table of runtimes: how each announces a crash and prints its stack. A pattern that starts with plain text is faster. */
public enum TraceFormat {
    JVM(
            List.of(
                    "^Exception in thread ",
                    "java\\.lang\\.(?<=\\bjava.lang.)(OutOfMemoryError|StackOverflowError|AssertionError|NoClassDefFoundError|VirtualMachineError)",
                    "Terminating with exit status "),
            // .NET prints the same frames.
            "\\h+at (?:[^\\s(]*/)?(?<function>[^\\s(/]+)\\((?<file>)(?<line>)",
            "[ /](java|javax|jdk|sun|kotlin|scala|clojure|System)\\.|Preconditions\\."),
    JVM_FAULT(
            List.of("A fatal error has been detected by the Java Runtime Environment"),
            "# [CVJj] +(?:\\d+%? c\\d )?(?:\\[\\S+] +)?(?<function>[^\\s(]+?)(?:\\+0x\\w+)?[\\s(](?<file>)(?<line>)",
            "\\[libc[.-]"),
    GO(
            List.of("^panic: ", "^fatal error: ", ": panic serving "),
            "(?<function>\\S+)\\([^()\\n]*\\)\\n\\h+\\S.*\\.(?:go|s):\\d(?<file>)(?<line>)",
            "^(panic\\(|(runtime|internal|sync|log|reflect|net|bytes|strings|encoding|sort|slices)[./])"
                    + "|/(zap|capnslog|logrus|zerolog|glog|klog)[./]|\\.(Panic|Fatal)f?\\("),
    /** A frame without a position comes from a build without debug information, in which inlining hides the place. */
    RUST(
            List.of(" panicked at ('|\\S+:\\d)"),
            "\\h+\\d+: +(?:0x\\w+ - )?(?<function>.+)\\n\\h+at (?<file>.+?):(?<line>\\d+)",
            "at /rustc/|/rustlib/|libc.start"),
    PYTHON(
            List.of("^Fatal Python error: "),
            "[ |]+File \"(?<file>.+)\", line (?<line>\\d+)(?:,? in )?(?<function>.*)",
            "/lib(64)?/python[\\d.]+/(?!\\w+-packages)|\"<frozen "),
    NODE_JS(
            List.of("^FATAL ERROR: .* out of memory"),
            "\\h+at (?:async )?(?:(?<function>.+?) \\()?(?<file>.+?):(?<line>\\d+):\\d+",
            "[ (](node:|ext:|internal/)"),
    RUBY(
            List.of(" terminated with exception \\(report_on_exception", ": \\[BUG] "),
            "(?:\\h+from )?(?<file>\\S+):(?<line>\\d+):in [`'](?<function>[^']+)'",
            "/lib/ruby/\\d|<internal:"),
    SANITIZER(
            List.of("==ERROR: \\w+Sanitizer: ", "==WARNING: MemorySanitizer: ", Lines.UNDEFINED_BEHAVIOR),
            "\\h*#\\d+ +0x\\w+ in (?<function>[^\\s(]+)(?<file>)(?<line>)",
            " in (__|_start|(\\w+ )?std::)"),
    THREAD_SANITIZER(
            List.of(Lines.RACE),
            "\\h+#\\d+ (?!0x)(?<function>.+?) \\S+ \\(\\S+\\+0x\\w+\\)(?<file>)(?<line>)",
            "#\\d+ (<null>|__|(\\w+ )?std::)|\\(lib(tsan|c|stdc\\+\\+)\\.so"),
    GO_RACE(
            List.of(Lines.GO_RACE),
            "\\h+(?<function>\\S+)\\(\\)\\n\\h+\\S.*\\.(?:go|s):\\d(?<file>)(?<line>)",
            "^\\h+(runtime|internal|sync|reflect|bytes|strings|sort|slices)[./]"),
    /** Abseil adds the size of a frame. */
    GLOG(
            List.of(),
            "(?:PC:)?\\h+@\\h+(?:0x\\w+|\\(nil\\))\\h+(?:(?:\\d+|\\(unknown\\))\\h+)?(?<function>\\S.*)(?<file>)(?<line>)",
            " (\\(unknown\\)$|(google|absl|std)::|__|(_start|abort|raise|gsignal|start_thread|clone3?)$)"),
    /** C and C++ with glibc's backtrace, and what a shell says of a child that a signal has ended. */
    NATIVE(
            List.of(
                    Signal.REPORT,
                    Lines.OUT_OF_MEMORY,
                    ": Assertion `.*' failed\\.",
                    "^terminate called ",
                    " crashed by signal: \\d",
                    "^(\\S+: line \\d+: +\\d+ )?(Segmentation fault|Bus error|Illegal instruction|Floating point exception)\\b",
                    "^(\\S+: line \\d+: +\\d+ Aborted |Aborted \\(core dumped\\))"),
            "[^(\\n]*\\((?<function>.+?)(?:\\+0x\\w+)?\\) ?\\[0x\\w+](?<file>)(?<line>)",
            "libc[._-]|libpthread|linux-vdso|\\((__|_start|abort|raise|gsignal)|(?i:stack_?trace|fatal_signal|sigsegv)");

    /** Reports after which a process goes on. A constant of the enum cannot use its static fields. */
    private static final class Lines {
        static final String RACE = "WARNING: ThreadSanitizer: .*\\(pid=\\d+\\)";
        static final String OUT_OF_MEMORY = "out of memory(?<=\\bout of memory)\\b";
        static final String GO_RACE = "WARNING: DATA RACE$";
        static final String UNDEFINED_BEHAVIOR = "(^[^\\s:]++|\\.(c|cc|cpp|cxx|h|hh|hpp)):\\d+:\\d+: runtime error: ";
    }

    /** These end at most a thread, so they explain no exit. */
    private static final Pattern SURVIVABLE = Pattern.compile(
            "^Exception in thread (?!\"main\")|thread '(?!main')|panic serving |report_on_exception|^(Caused by: )?java\\.lang\\.|"
                    + String.join("|", Lines.RACE, Lines.GO_RACE, Lines.UNDEFINED_BEHAVIOR));

    private static final int GO_PANIC = 2;

    /** Only its line tells such a function from the others of its file. */
    private static final Pattern ANONYMOUS =
            Pattern.compile("^$|<(anonymous|module|lambda|main)>|_onTimeout|\\{closure");

    /** The hashes in Rust's symbols change with every build. */
    private static final Pattern HASH = Pattern.compile("\\[\\p{XDigit}{8,}]|::h\\p{XDigit}{16}");

    private static final Pattern ORIGIN = Pattern.compile(".*(-packages|node_modules|gems)/[^/]+|.*/|([^.]+\\.){0,3}");

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<Pattern> crashLines;

    private final Pattern frame;
    private final Pattern library;

    /**
     * @param crashLines what only a line of a crash contains
     * @param frame the start of a line, which is followed by the next line; a group is empty if it is not needed
     * @param library what a frame contains that is not the store's own
     */
    TraceFormat(List<String> crashLines, String frame, String library) {
        this.crashLines = crashLines.stream().map(Pattern::compile).toList();
        this.frame = Pattern.compile(frame);
        this.library = Pattern.compile(library);
    }

    /**
     * @param line the suffix of the name if this is the top frame; mostly empty, so that an edit above it changes nothing
     * @param origin its library, directory or package
     */
    record Frame(TraceFormat format, String name, String line, String origin, boolean isOwn) {}

    public static List<Pattern> crashLines() {
        return Arrays.stream(values())
                .flatMap(format -> format.crashLines.stream())
                .toList();
    }

    /** Whether a healthy program may log what this pattern matches, so that it counts only if it explains an exit. */
    public static boolean needsExit(Pattern crashLine) {
        return crashLine.pattern().equals(Lines.OUT_OF_MEMORY);
    }

    boolean announces(String line) {
        return crashLines.stream().anyMatch(pattern -> pattern.matcher(line).find());
    }

    static Optional<Frame> frameAt(Set<TraceFormat> table, List<String> log, int index) {
        return table.stream()
                .flatMap(format -> format.frame(log, index).stream())
                .findFirst();
    }

    Optional<Frame> frame(List<String> log, int index) {
        String line = log.get(index);
        Matcher found = frame.matcher(line + "\n" + (index + 1 < log.size() ? log.get(index + 1) : ""));
        if (!found.lookingAt()) {
            return Optional.empty();
        }
        String function = Objects.requireNonNullElse(found.group("function"), "");
        String file = found.group("file").substring(found.group("file").lastIndexOf('/') + 1);
        Matcher origin = ORIGIN.matcher(file.isEmpty() ? function : found.group("file"));
        return Optional.of(new Frame(
                this,
                (HASH.matcher(function).replaceAll("") + " " + file).strip(),
                ANONYMOUS.matcher(function).find() ? ":" + found.group("line") : "",
                origin.lookingAt() ? origin.group() : "",
                !library.matcher(found.group()).find()));
    }

    /** Whether the crash that begins with this line is fatal. Rust can be built to abort at a panic in any thread. */
    static boolean endsProcess(String line, boolean abortsAtOnce) {
        return !SURVIVABLE.matcher(line).find() || (abortsAtOnce && line.startsWith("thread '"));
    }

    /** Whether a runtime prints this line after the stack of an uncaught exception. */
    static boolean isTrailer(String line) {
        return line.startsWith("Node.js v");
    }

    /** Whether a dump ends with this exit code. A pipeline exits with 0. */
    boolean exitsAfterDump(int code, boolean loggedOn) {
        boolean isSignalled = code == 0 || Signal.ofExit(code).isPresent();
        return this == GO ? !loggedOn && (isSignalled || code == GO_PANIC) : isSignalled || this == SANITIZER;
    }

    /** Whether a dump of threads, registers or statistics follows the stack, and then the end of the process. */
    boolean dumpsState() {
        return this == GO || this == SANITIZER || isOfHandler();
    }

    /** Whether a handler prints these frames, which begins in words of its own. */
    boolean isOfHandler() {
        return this == NATIVE || this == GLOG || this == JVM_FAULT;
    }
}
