package dev.minos.system.internal.crash;

import dev.minos.fault.internal.process.ProcessGroup;
import dev.minos.system.internal.crash.TraceFormat.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the message that begins at a line of a log, with its frames and causes. An instance belongs to one thread. */
final class StackTrace {
    static final int TOP_FRAMES = 4;

    /** The most lines that may precede the first frame. A native program prints its advice and its state first. */
    static final int LEAD = 10;

    private static final int NATIVE_LEAD = 60;

    /** Python prints the innermost frame last, and then the message. */
    static final String TRACEBACK = "Traceback (most recent call last)";

    static final Pattern EXCEPTION = Pattern.compile("^\\S*(Error|Exception)\\b|" + Pattern.quote(TRACEBACK));

    /** A program makes such an exception only to print its stack. */
    private static final Pattern BARE = Pattern.compile("(java\\.lang\\.)?(Error|Exception)(: Stack trace)?");

    /** What runtimes print between a message and its frames. */
    static final Pattern HEADING = Pattern.compile("^(goroutine \\d|stack backtrace:|Current thread |note: "
            + "|(READ|WRITE) of size | +(left|right): )|" + Pattern.quote(TRACEBACK));

    private static final Pattern DETAIL =
            Pattern.compile("^\\[signal |^\\s+panic: |^\\s+what\\(\\): |^# +(SIG|Internal Error)"
                    + "| crashed by signal: |# ==> |Guru Meditation: |Failing assertion: |^SIG[A-Z]+: ");

    /** A report of a race or of leaks has several stacks too. */
    private static final Pattern CAUSE = Pattern.compile(
            "^Caused by: |^\\s+\\[cause]: |^ ---> |^\\S+:\\d+:in [`'].*': "
                    + "|^\\s*Previous (atomic )?(read|write) (of size|at) |^  Mutex \\w+ acquired here|^(Direct|Indirect) leak of ");

    private static final Pattern CHAIN = Pattern.compile("^(The above exception was|During handling of the above)");
    private static final Pattern FILLER =
            Pattern.compile("^(Backtrace:|addr2line: |created by |note: |}$|Goroutine \\d.* created at:|SUMMARY: )");

    /** Rust, UndefinedBehaviorSanitizer and glibc name the place in the first line. */
    private static final Pattern PLACE = Pattern.compile(
            "(?: panicked at (?:'.*', )?|^(?=\\S+: runtime error: ))(?:/\\S*/)?(\\S+:\\d+):\\d+|:\\d+: (.+): Assertion `");

    /** Frames without a place, and notes of frames that are left out. */
    private static final Pattern OF_FRAMES = Pattern.compile("^[\\s|]*(at |\\.\\.\\. |\\[Previous line |[-+\\d ]*$)");

    /** Python indents the source of a frame further than any message. An exception group has a bar before each line. */
    private static final Pattern SOURCE = Pattern.compile("^( *\\| |(?! *\\|)) {4}");

    private final List<String> log;
    private final int from;
    private final Set<TraceFormat> table;
    private final List<String> messages = new ArrayList<>();

    /** The frames of each exception of a chain, the innermost first. */
    private final List<List<Frame>> stacks = new ArrayList<>(List.of(new ArrayList<>()));

    /** The indented lines amid the frames of an exception that are no frames, such as its fields or a suppressed one. */
    private final List<String> details = new ArrayList<>();

    private @Nullable TraceFormat format;
    private boolean isInTraceback;
    private boolean expectsTraceback = true;
    private final boolean isAnnounced;
    private int to;

    /** The lines up to this index may be part of the message: that of the first frame, or else of the next crash. */
    private int messageEnd;

    StackTrace(List<String> log, int from, Predicate<String> isCrashLine, Set<TraceFormat> table) {
        this.table = table;
        this.log = log;
        this.from = from;
        this.to = from + 1;
        this.isAnnounced = isCrashLine.test(log.get(from));
        if (!take(from) || (messages.isEmpty() && !isInTraceback && (format == null || isAnnounced))) {
            messages.add(log.get(from));
        }
        messageEnd = from + 1;
        for (int i = from + 1; i < log.size() && i - from < CrashReader.MOST_LINES; i++) {
            if (take(i)) {
                to = i + 1;
            } else if (isCrashLine.test(log.get(i)) || endsAt(i)) {
                break;
            }
            messageEnd = format == null ? i + 1 : messageEnd;
        }
    }

    static boolean isIndented(String line) {
        return !line.isBlank() && Character.isWhitespace(line.charAt(0));
    }

    private boolean endsAt(int index) {
        if (format == null) {
            return index - from > NATIVE_LEAD;
        }
        // In Go, the other goroutines follow an empty line. Another thread may log a line amid any stack.
        boolean mayBeAmid = (format.dumpsState() || format == TraceFormat.RUST) && index - to < 2;
        return log.get(index).isBlank() ? format == TraceFormat.GO : !mayBeAmid;
    }

    /** Returns whether the line belongs to this trace. */
    private boolean take(int index) {
        String line = log.get(index);
        boolean isNear = format != null || index - to < LEAD;
        if (line.contains(TRACEBACK)) {
            return isNear && beginTraceback();
        }
        boolean isCause = isNear && CAUSE.matcher(line).find();
        if (isCause) {
            stacks.add(new ArrayList<>());
            messages.add(line);
        }
        Optional<Frame> frame = format == null ? TraceFormat.frameAt(table, log, index) : format.frame(log, index);
        if (frame.isPresent() && (isNear || frame.get().format() == TraceFormat.NATIVE)) {
            format = frame.get().format();
            expectsTraceback = false;
            List<Frame> stack = stacks.get(stacks.size() - 1);
            stack.add(isInTraceback ? 0 : stack.size(), frame.get());
            return true;
        }
        return isCause || takeText(index);
    }

    private boolean beginTraceback() {
        if (!expectsTraceback) {
            return false;
        }
        // The line before it names only the thread.
        messages.removeIf(message -> message.startsWith("Exception in thread ") && message.endsWith(":"));
        stacks.add(new ArrayList<>());
        isInTraceback = true;
        return true;
    }

    private boolean takeText(int index) {
        String line = log.get(index);
        boolean endsTraceback = isInTraceback && format != null && !line.isBlank() && !isIndented(line);
        boolean followsPlace = index == from + 1
                && log.get(from).endsWith(":")
                && PLACE.matcher(log.get(from)).find();
        if (endsTraceback
                || followsPlace
                || (format == null && DETAIL.matcher(line).find())) {
            isInTraceback = false;
            messages.add(line);
            return true;
        }
        if (CHAIN.matcher(line).find()) {
            expectsTraceback = true;
            return true;
        }
        if (isIndented(line) && isDetail(line)) {
            details.add(line);
        }
        return (format == TraceFormat.RUBY && isRubyMessage(index))
                || (line.startsWith("note: ") && index - to < LEAD)
                || ((format != null || index == to)
                        && (isIndented(line) || FILLER.matcher(line).find()));
    }

    private boolean isDetail(String line) {
        boolean isOfException =
                format == TraceFormat.JVM || format == TraceFormat.NODE_JS || format == TraceFormat.PYTHON;
        String value = line.substring(line.indexOf(':') + 1).replaceAll("^[\\s']+|[\\s',]+$", "");
        return isOfException
                && !OF_FRAMES.matcher(line).find()
                && !(isInTraceback && SOURCE.matcher(line).find())
                && !value.matches("-?\\d*")
                && messages.stream().noneMatch(message -> message.contains(value));
    }

    /**
     * Returns whether a line belongs to Ruby's message. Ruby prints the source, suggestions and further lines of the
     * message between its first two frames.
     */
    private boolean isRubyMessage(int index) {
        return log.subList(index, Math.min(log.size(), index + LEAD)).stream()
                .takeWhile(line -> !CAUSE.matcher(line).find())
                .anyMatch(line -> line.startsWith("\tfrom "));
    }

    /** Returns the format of the frames, or null if the trace has none. */
    @Nullable
    TraceFormat format() {
        return format;
    }

    /** Returns whether the trace has frames of a known form, but begins in a way that their runtime does not. */
    boolean isForeign() {
        String first = log.get(from);
        if (format == null || format.announces(first) || (isAnnounced && format.isOfHandler())) {
            return false;
        }
        boolean continuesChain =
                log.subList(Math.max(0, from - 2), from).stream().anyMatch(CHAIN.asPredicate());
        boolean hasException = log.subList(from, messageEnd).stream().anyMatch(line -> line.contains(TRACEBACK))
                || CAUSE.matcher(first).find()
                || (EXCEPTION.matcher(first).find() && !BARE.matcher(first).matches());
        return continuesChain || !hasException;
    }

    CrashReport report() {
        boolean isForeign = isForeign();
        List<String> frames = new ArrayList<>();
        stacks.forEach(
                stack -> frames.addAll(top(withoutMisleadingHandler(stack), isForeign ? stack.size() : TOP_FRAMES)));
        Matcher place = PLACE.matcher(log.get(from));
        String places = Masking.places(log.get(from)).strip();
        if (frames.isEmpty() && place.find()) {
            frames.add(place.group(place.group(1) == null ? 2 : 1));
        } else if (isForeign && !frames.isEmpty() && !places.isEmpty()) {
            frames.add(places);
        }
        String headline =
                String.join(" | ", messages.stream().map(String::strip).toList());
        // A handler's advice and statistics say nothing more once the place and the reason are known.
        boolean isExplained = format != null
                && !frames.isEmpty()
                && (Signal.namedIn(log.get(from)).filter(Signal::isAccident).isPresent()
                        || (format.isOfHandler() && messages.size() > 1));
        boolean standsAlone = !TraceFormat.endsProcess(log.get(from), false)
                || (!frames.isEmpty() && CrashReport.isAccident(headline));
        return new CrashReport(
                "", List.of(), headline, isExplained ? List.of() : unread(), frames, from, to, standsAlone);
    }

    /**
     * Returns the lines after the first that the table does not explain. Without frames, the ordinary log ends them.
     */
    private List<String> unread() {
        List<String> lines = new ArrayList<>();
        boolean isOneLine = TraceFormat.SANITIZER.announces(log.get(from))
                && PLACE.matcher(log.get(from)).find();
        for (int i = from + 1; i < messageEnd; i++) {
            String line = log.get(i);
            boolean isLogged = LastWords.hasTime(line) || LastWords.isRoutine(line);
            if (format == null
                    && i >= to
                    && (isLogged || isOneLine || log.get(to - 1).startsWith("note: "))) {
                break;
            }
            if (!line.isBlank()
                    && !line.startsWith(ProcessGroup.NOTE)
                    && !messages.contains(line)
                    && !LastWords.isRoutine(line)
                    && !HEADING.matcher(line).find()) {
                lines.add(line);
            }
        }
        lines.addAll(details);
        return lines;
    }

    /**
     * Returns the frames without the signal handler, if the crashed function has no name. A signal handler stands above
     * a frame of the C library. Its name must not pass for that of the crashed function.
     */
    private List<Frame> withoutMisleadingHandler(List<Frame> stack) {
        List<Frame> below =
                stack.stream().dropWhile(Frame::isOwn).filter(Frame::isOwn).toList();
        boolean isNameless = format == TraceFormat.NATIVE
                && Signal.namedIn(log.get(from)).isPresent()
                && !below.isEmpty()
                && below.get(0).name().startsWith("+0x");
        return isNameless ? below : stack;
    }

    /** Returns the names of the top frames. If a library may fill the top frames, its caller is added. */
    private static List<String> top(List<Frame> stack, int most) {
        List<Frame> own = stack.stream().filter(Frame::isOwn).toList();
        Stream<String> top = IntStream.range(0, own.size())
                .mapToObj(i -> own.get(i).name() + (i == 0 ? own.get(i).line() : ""))
                .distinct()
                .limit(most);
        Stream<String> caller = own.stream()
                .filter(frame -> !frame.origin().equals(own.get(0).origin()))
                .limit(1)
                .map(Frame::name);
        return Stream.concat(top, caller).distinct().toList();
    }
}
