package dev.minos.system.internal.crash;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes crash reports from the log and the exit of one process. Instances are immutable.
 *
 * <p>A user who accepts a report accepts every later one that looks alike. So where the log leaves a doubt, the reader
 * makes two reports instead of one, and puts more into a report instead of less. Only a report that the table has
 * understood is reduced to its message and top frames; any other keeps its {@link Passage}.
 */
public final class CrashReader {
    /** A report has at most so many lines. A JVM prints up to 1,024 frames. */
    public static final int MOST_LINES = 1200;

    /** A process may log so many ordinary lines between a crash and its exit. */
    private static final int SHUTDOWN_LINES = 50;

    /** The frame of the main program. Only an exception that reached the top has such a frame. */
    private static final Pattern MAIN_PROGRAM = Pattern.compile("<(module|main)>'?$");

    private static final Set<TraceFormat> EXCEPTIONS =
            EnumSet.of(TraceFormat.JVM, TraceFormat.GO, TraceFormat.RUST, TraceFormat.PYTHON, TraceFormat.RUBY);

    private final List<String> log;
    private final Predicate<String> isCrashLine;
    private final Set<TraceFormat> table;
    private final Passage passage;
    private final List<CrashReport> logged = new ArrayList<>();

    /** @param log lines without colours */
    public CrashReader(List<String> log, Predicate<String> isCrashLine) {
        this(log, isCrashLine, EnumSet.allOf(TraceFormat.class));
    }

    /** @param table the runtimes whose frames it knows */
    CrashReader(List<String> log, Predicate<String> isCrashLine, Set<TraceFormat> table) {
        this.table = table;
        this.log = List.copyOf(log);
        this.isCrashLine = isCrashLine;
        this.passage = new Passage(this.log);
        int next = 0;
        while (next < log.size()) {
            next = isCrashLine.test(log.get(next)) ? add(reportAt(next)) : next + 1;
        }
    }

    /**
     * Returns the report that begins at this line, with the lines before it if it does not give the whole reason
     * itself.
     */
    private CrashReport reportAt(int index) {
        StackTrace trace = traceAt(index);
        CrashReport report = trace.report();
        Optional<Signal> signal = Signal.namedIn(log.get(index));
        boolean givesReason = !report.frames().isEmpty() || Passage.givesReason(log.get(index));
        if (signal.isEmpty() && report.isSpecific() && givesReason && !trace.isForeign()) {
            return report.withBefore(lines(passage.errorsDirectlyBefore(index, endOfLogged())));
        }
        List<String> before = lines(passage.leadingTo(index, endOfLogged()));
        boolean isUnrelated = signal.filter(Signal::isAccident).isPresent()
                && !trace.isForeign()
                && before.stream().noneMatch(Passage::isFatal);
        return isUnrelated ? report : report.withBefore(before);
    }

    private int endOfLogged() {
        return logged.isEmpty() ? 0 : logged.get(logged.size() - 1).to();
    }

    private List<String> lines(List<Integer> indexes) {
        return indexes.stream().map(log::get).toList();
    }

    /**
     * Adds a report, and returns its end. A shell or a parent process may repeat the signal of the previous crash,
     * which then only extends that crash.
     */
    private int add(CrashReport report) {
        Optional<CrashReport> repeated = Signal.namedIn(report.headline())
                .filter(signal -> report.frames().isEmpty() && report.after().isEmpty())
                .flatMap(signal -> explaining(signal.exitCode(), report.from()))
                .filter(last -> !last.isCodeOnly());
        repeated.ifPresentOrElse(
                last -> logged.set(
                        logged.size() - 1,
                        new CrashReport(
                                "",
                                last.before(),
                                last.headline(),
                                last.after(),
                                last.frames(),
                                last.from(),
                                report.to(),
                                last.standsAlone())),
                () -> logged.add(report));
        return report.to();
    }

    /** Returns whether the line is more than a frame, a signal, a heading or a farewell. */
    public static boolean givesReason(String line) {
        return Passage.givesReason(line);
    }

    /** Returns whether the log ends with such a line, apart from its stack trace, routine lines and a farewell. */
    public boolean endsWith(Predicate<String> reason) {
        for (int i = log.size() - 1; i >= 0; i--) {
            String line = log.get(i);
            boolean isOfTrace = StackTrace.isIndented(line)
                    || line.matches("\\W*|Caused by: .*")
                    || TraceFormat.frameAt(table, log, i).isPresent();
            if (reason.test(line)) {
                return true;
            } else if (!isOfTrace && !LastWords.isRoutine(line) && (LastWords.isError(line) || givesReason(line))) {
                return false;
            }
        }
        return false;
    }

    /** Returns the crashes that crash lines announce, whether or not the process survived them. */
    public List<CrashReport> logged() {
        return List.copyOf(logged);
    }

    /** Returns the crash with which the process ended. It is one of {@link #logged} if that explains the exit. */
    public CrashReport ofExit(int code) {
        return explaining(code, log.size()).orElseGet(() -> unannounced(code));
    }

    /** Returns the uncaught exception that is the last thing in the log, although it need not end a process. */
    public Optional<CrashReport> lastException() {
        return logged.stream()
                .reduce((earlier, later) -> later)
                .filter(last -> linesAfter(last) == 0 && isException(last));
    }

    /** Returns whether a report is that of an exception or a panic. A Rust panic has frames only on request. */
    private boolean isException(CrashReport report) {
        return log.get(report.from()).startsWith("thread '")
                || EXCEPTIONS.contains(traceAt(report.from()).format());
    }

    /**
     * Returns the stack trace with which the log ends, or which reached the main program just before, as an uncaught
     * exception does.
     */
    public Optional<CrashReport> closingTrace() {
        return lastTrace()
                .filter(trace -> linesAfter(trace) == 0
                        || (linesAfter(trace) <= LastWords.REACH
                                && log.subList(trace.from(), trace.to()).stream()
                                        .anyMatch(MAIN_PROGRAM.asPredicate())));
    }

    private long linesAfter(CrashReport trace) {
        return log.stream()
                .skip(trace.to())
                .filter(line -> !line.isBlank() && !TraceFormat.isTrailer(line))
                .count();
    }

    private Optional<CrashReport> explaining(int code, int end) {
        if (logged.isEmpty()) {
            return Optional.empty();
        }
        CrashReport last = logged.get(logged.size() - 1);
        List<Integer> words = LastWords.of(log.subList(0, end), last.to());
        boolean isLast = (end - last.to() <= SHUTDOWN_LINES
                        && words.isEmpty()
                        && passage.closing(last.to(), end).isEmpty())
                || endsDump(last, code, words);
        boolean isFatal =
                TraceFormat.endsProcess(log.get(last.from()), code == Signal.SIGABRT.exitCode() && last.to() == end);
        return isLast && isFatal && fits(code, last) ? Optional.of(last) : Optional.empty();
    }

    /** Returns whether the lines after a crash are its dump of threads or statistics. */
    private boolean endsDump(CrashReport crash, int code, List<Integer> words) {
        TraceFormat format = traceAt(crash.from()).format();
        if (format == null || !format.dumpsState()) {
            return false;
        }
        boolean wentOn = words.stream().map(log::get).anyMatch(LastWords::hasTime);
        return format.exitsAfterDump(code, wentOn);
    }

    /**
     * Returns whether the process went on after a trace, as it does after a failed connection that it logged as a
     * warning.
     */
    private boolean wasHandled(CrashReport trace) {
        boolean isRetry = trace.from() > 0 && LastWords.isRoutine(log.get(trace.from() - 1)) && trace.mayBeGivingUp();
        return linesAfter(trace) > (isRetry ? 0 : LastWords.REACH);
    }

    /**
     * Returns whether a report can explain the exit code. An accidental signal has nothing to do with words that do not
     * name it.
     */
    private static boolean fits(int code, CrashReport report) {
        Optional<Signal> signal = Signal.ofExit(code).filter(Signal::isAccident);
        return signal.isEmpty() || signal.equals(Signal.namedIn(report.message()));
    }

    private CrashReport unannounced(int code) {
        String exit = "code " + code
                + Signal.ofExit(code).map(signal -> " (" + signal + ")").orElse("");
        CrashReport silence = new CrashReport(exit, List.of(), "", List.of(), List.of(), log.size(), log.size(), false);
        Optional<CrashReport> last = lastTrace();
        List<Integer> words = LastWords.of(log, last.map(CrashReport::to).orElse(0));
        CrashReport trace = last.filter(one -> !wasHandled(one)).orElse(silence);
        String said = words.stream()
                .map(i -> log.get(i).strip())
                .filter(line -> trace.frames().isEmpty() || !(LastWords.hasTime(line) && LastWords.isAboutPeers(line)))
                .collect(Collectors.joining(" | "));
        boolean hasTrace = !trace.equals(silence);
        List<String> further = lines(passage.closing(hasTrace ? trace.to() : endOfLogged(), log.size()).stream()
                .filter(index -> !words.contains(index))
                .toList());
        CrashReport report = new CrashReport(
                exit,
                hasTrace ? trace.before() : further,
                trace.headline() + (trace.headline().isEmpty() || said.isEmpty() ? "" : " | ") + said,
                hasTrace
                        ? Stream.concat(trace.after().stream(), further.stream())
                                .toList()
                        : List.of(),
                trace.frames(),
                words.stream().reduce(trace.from(), Math::min),
                log.size(),
                trace.standsAlone());
        TraceFormat format =
                trace.frames().isEmpty() ? null : traceAt(trace.from()).format();
        boolean isDump = logged.isEmpty() && format != null && format.dumpsState();
        // Some runtimes end a fatal error with a trap.
        boolean isDeliberate = !logged.contains(trace) && Passage.isFatal(report.message());
        return isDump || isDeliberate || fits(code, report) ? report : silence;
    }

    private Optional<CrashReport> lastTrace() {
        int start = -1;
        int first = endOfLogged();
        for (int i = Math.max(0, log.size() - MOST_LINES); i < log.size(); i++) {
            if (i >= first && TraceFormat.frameAt(table, log, i).isPresent()) {
                start = messageBefore(i, first);
                first = traceAt(start).report().to();
            }
        }
        return start < 0 ? logged.stream().reduce((earlier, later) -> later) : Optional.of(reportAt(start));
    }

    /**
     * Returns the index of the message that belongs to a frame. A message may have several lines, and frames without a
     * name may follow it. Ruby prints it in the first frame.
     */
    private int messageBefore(int frame, int first) {
        if (StackTrace.isIndented(log.get(frame))) {
            for (int i = frame - 1; i >= Math.max(first, frame - StackTrace.LEAD); i--) {
                if (StackTrace.EXCEPTION.matcher(log.get(i)).find()) {
                    return i;
                }
            }
        } else if (TraceFormat.RUBY.frame(log, frame).isPresent()) {
            return frame;
        }
        for (int i = frame - 1; i >= first; i--) {
            String line = log.get(i);
            if (!line.isBlank()
                    && !StackTrace.isIndented(line)
                    && !StackTrace.HEADING.matcher(line).find()) {
                return TraceFormat.frameAt(table, log, i).isPresent() ? frame : i;
            }
        }
        return frame;
    }

    private StackTrace traceAt(int index) {
        return new StackTrace(log, index, isCrashLine, table);
    }
}
