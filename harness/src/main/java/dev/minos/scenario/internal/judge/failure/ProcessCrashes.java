package dev.minos.scenario.internal.judge.failure;

import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.log.LogTemplates;
import dev.minos.system.LogRules;
import dev.minos.system.internal.crash.CrashReader;
import dev.minos.system.internal.crash.CrashReport;
import dev.minos.system.internal.crash.Interleaving;
import dev.minos.system.internal.host.NodeOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Lines of one process, with the reader of their crashes. */
record ProcessCrashes(List<LogLine> lines, CrashReader reader) {
    private static final int LINES_BEFORE = 5;

    /**
     * The lines that are shown at each end of a longer trace. Both ends are shown, because runtimes differ in where the
     * cause is.
     */
    private static final int SHOWN_AT_EACH_END = 20;

    private static final int WIDTH = 300;
    private static final int LONGEST_KEY = 1000;

    /** The dump of a Go program's goroutines can be long. */
    private static final int TAIL_BYTES = 1 << 20;

    static ProcessCrashes of(List<LogLine> lines, LogRules rules) {
        Set<String> crashLines = lines.stream()
                .filter(line -> rules.isCrash(line.text(), Set.of(), Set.of()))
                .map(LogLine::plain)
                .collect(Collectors.toCollection(HashSet::new));
        List<String> log =
                Interleaving.untangled(lines.stream().map(LogLine::plain).toList(), crashLines::contains);
        for (int i = 0; i < log.size(); i++) {
            if (!log.get(i).isEmpty() && crashLines.contains(lines.get(i).plain())) {
                crashLines.add(log.get(i));
            }
        }
        return new ProcessCrashes(lines, new CrashReader(log, crashLines::contains));
    }

    /** Returns the end of the log of the process that the event at this index concerns, or of the last process. */
    static ProcessCrashes atEnd(NodeOutput log, LogRules rules, List<ProcessEvent> events, int index)
            throws IOException {
        long start = 0;
        long end = log.size();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).kind() == ProcessEvent.Kind.STARTED && i < index) {
                start = Math.max(start, events.get(i).logBytes());
            } else if (events.get(i).kind() == ProcessEvent.Kind.STARTED) {
                end = Math.min(end, events.get(i).logBytes());
            }
        }
        List<LogLine> lines = new ArrayList<>();
        if (start < end) {
            LogLine.before(Math.max(start, end - TAIL_BYTES)).readOn(log, end, lines::add);
        }
        return of(lines, rules);
    }

    List<LogLine> linesOf(CrashReport report) {
        return lines.subList(report.from(), report.to());
    }

    /** Returns the note of a crash, with the symptom, the message and the trace of its report. */
    Note describing(Clause clause, CrashReport report) {
        String released = keyOfWhole(report);
        String message = LogTemplates.printable(report.essence().message(), WIDTH);
        return Effect.STORE_FAILED
                .of(clause)
                .withSymptom(key(report))
                .with(new Note.Details(trace(report), message, released.equals(key(report)) ? "" : released, 0, 0));
    }

    static String key(CrashReport report) {
        return keyOfWhole(report.essence());
    }

    private static String keyOfWhole(CrashReport report) {
        String text = report.identity();
        if (text.length() > LONGEST_KEY) {
            text = LogLine.cut(text, LONGEST_KEY) + " %08x".formatted(text.hashCode());
        }
        if (report.isCodeOnly()) {
            return CrashKey.CODE_ONLY.with(text);
        }
        return (report.isSpecific() ? CrashKey.SPECIFIC : CrashKey.LAST_WORDS).with(text);
    }

    private List<String> trace(CrashReport report) {
        List<String> trace = new ArrayList<>();
        int from = Math.max(0, report.from() - LINES_BEFORE);
        if (!report.before().isEmpty()) {
            List<String> earlier =
                    lines.subList(0, report.to()).stream().map(LogLine::plain).toList();
            from = Math.min(
                    from, Math.max(0, earlier.lastIndexOf(report.before().get(0))));
        }
        for (LogLine line : lines.subList(from, report.to())) {
            if (!line.text().isBlank()) {
                trace.add(LogTemplates.printable(line.plain().replace("\t", "    "), WIDTH));
            }
        }
        int omitted = trace.size() - 2 * SHOWN_AT_EACH_END;
        if (omitted > 1) {
            trace.subList(SHOWN_AT_EACH_END, SHOWN_AT_EACH_END + omitted).clear();
            trace.add(SHOWN_AT_EACH_END, "(" + omitted + " more lines)");
        }
        return trace;
    }
}
