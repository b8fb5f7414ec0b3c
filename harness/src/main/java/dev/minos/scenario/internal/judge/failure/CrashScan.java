package dev.minos.scenario.internal.judge.failure;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Services;
import dev.minos.fault.internal.life.ExitRule;
import dev.minos.fault.internal.life.ExitRule.Judgement;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.fault.internal.process.ProcessGroup;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.log.LogTemplates;
import dev.minos.system.LogRules;
import dev.minos.system.internal.crash.CrashReader;
import dev.minos.system.internal.crash.CrashReport;
import dev.minos.system.internal.crash.Signal;
import dev.minos.system.internal.crash.TraceFormat;
import dev.minos.system.internal.host.NodeOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds every different crash in the nodes' logs, and has {@link ExitRule} judge it. An instance belongs to one thread
 * at a time.
 */
public final class CrashScan {
    private static final long SURVIVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /** The key of the failure that stands for the crashes beyond the limits. Nothing is known of them. */
    public static final String UNREAD_KEY = Note.OTHER_FAILURE + "a log reports more crashes than were read";

    private static final int SHOWN = 200;
    private static final int MOST_OF_A_NODE = 20;

    private final Path nodes;
    private final LogRules rules;
    private final Function<String, List<ProcessEvent>> events;
    private final Map<String, CrashLines> followed = new HashMap<>();
    private final Map<String, Long> skipped = new HashMap<>();
    private final Set<Exit> harmlessExits = new HashSet<>();
    private final ErlangReports deaths = new ErlangReports();

    /** The start of each excused line by its number, by node and excuse. */
    private final Map<List<String>, SortedMap<Integer, String>> excused = new LinkedHashMap<>();

    /**
     * @param nodes the directory that holds one for each node, with {@code node.log} in it
     * @param events those of a node so far, with their positions in that file
     */
    public CrashScan(Path nodes, LogRules rules, Function<String, List<ProcessEvent>> events) {
        this.events = events;
        this.nodes = nodes;
        this.rules = rules;
    }

    /** Where a crash shows. */
    public sealed interface Place {}

    /** @param number of the first line of a crash, counted from 1; 0 for the part of the log that was not read */
    record Line(String node, int number) implements Place {}

    private record Exit(String node, ProcessEvent event) implements Place {}

    /**
     * Returns whether the last reason that the latest process has logged is one that the rules allow after these
     * events.
     */
    public static boolean endsWithAllowedLine(Path log, LogRules rules, List<ProcessEvent> events) {
        try {
            return !rules.allowed().isEmpty()
                    && ProcessCrashes.atEnd(new NodeOutput(log.resolveSibling("")), rules, events, events.size())
                            .reader()
                            .endsWith(allowedAfter(rules, events));
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static Predicate<String> allowedAfter(LogRules rules, List<ProcessEvent> events) {
        LogRules ofAnyLine = rules.with(List.of(Pattern.compile("")), List.of());
        List<ProcessEvent> faults = ExitRule.recentFaults(events);
        return line -> !ofAnyLine.isCrash(line, Set.of(), Set.of())
                || faults.stream().anyMatch(fault -> allows(ofAnyLine, line, fault));
    }

    /** Leaves out the start of a node's log, which has been judged. */
    public void skip(String node, long bytes) {
        skipped.put(node, bytes);
    }

    /** Returns a clause for the lines of each node that had the same excuse. */
    public List<String> excused() {
        List<String> clauses = new ArrayList<>();
        excused.forEach((key, lines) -> clauses.add(key.get(0) + " logged " + key.get(1) + " (line "
                + lines.firstKey() + (lines.size() == 1 ? "" : " and " + (lines.size() - 1) + " more") + ": "
                + lines.get(lines.firstKey()) + ")"));
        return clauses;
    }

    /** Returns a clause for each different reason for which an Erlang process has died. */
    public List<String> processDeaths() {
        return deaths.clauses();
    }

    /**
     * Returns the clause of an exit that the record of the process excuses. The result is empty if its log shows a
     * crash all the same.
     */
    public Optional<String> excused(String node, ProcessEvent exit) throws IOException {
        List<ProcessEvent> all = events.apply(node);
        ProcessCrashes process = ProcessCrashes.atEnd(log(node), rules, all, all.indexOf(exit));
        CrashReport report = process.reader().ofExit(exit.number());
        Judgement ofExit = ExitRule.ofExits(all).get(exit);
        String reason = Judgement.REFUSED.equals(ofExit)
                ? process.lines().stream()
                        .map(LogLine::plain)
                        .filter(allowedAfter(rules, all.subList(0, all.indexOf(exit))))
                        .reduce((earlier, later) -> later)
                        .orElse(report.message())
                : report.message();
        String words = reason.isEmpty() ? "it logged no reason" : quoted(reason);
        return Optional.ofNullable(ofExit)
                .filter(judgement -> !judgement.isLate() || !isCrashAfterAll(process, report, all))
                .map(judgement ->
                        node + " exited with code " + exit.number() + " " + judgement.excuse() + " (" + words + ")");
    }

    /** Returns a reason for each different crash that only the log of a node shows, in the order of the names. */
    public Map<Place, Note> crashes(List<String> names) throws IOException {
        Map<Place, Note> reasons = new LinkedHashMap<>();
        for (String node : rules.crashes().isEmpty() ? List.<String>of() : names) {
            addLogged(node, reasons);
            addDoubtfulExits(node, reasons);
        }
        return reasons;
    }

    /** Describes the exits with this code that are crashes. A node that crashes during a stop is started again. */
    public List<Note> ended(String node, int code) throws IOException {
        List<ProcessEvent> all = events.apply(node);
        List<Note> clauses = new ArrayList<>();
        for (Map.Entry<ProcessEvent, Judgement> exit : ExitRule.ofExits(all).entrySet()) {
            if (exit.getKey().number() == code && exit.getValue().isCrash()) {
                clauses.add(exit(node, code, all, all.indexOf(exit.getKey())));
            }
        }
        return clauses.isEmpty() ? List.of(exit(node, code, all, all.size())) : clauses;
    }

    private Note exit(String node, int code, List<ProcessEvent> all, int index) throws IOException {
        NodeOutput log = log(node);
        String last = all.stream()
                .skip(index)
                .filter(event -> event.kind() == ProcessEvent.Kind.STARTED)
                .findFirst()
                .map(log::lastWords)
                .orElseGet(log::lastWords);
        ProcessCrashes process = ProcessCrashes.atEnd(log, rules, all, index);
        CrashReport report = process.reader()
                .lastException()
                .filter(any -> Signal.ofExit(code).isEmpty() && !outlivedItsLog(all, index))
                .orElseGet(() -> process.reader().ofExit(code));
        long ordinal = 1
                + all.stream()
                        .limit(index < all.size() ? index : 0)
                        .filter(event -> event.kind() == ProcessEvent.Kind.EXITED && event.number() == code)
                        .count();
        boolean isQuoted = !report.message().isEmpty()
                && !last.contains(ProcessGroup.NOTE)
                && (report.isSpecific() || !report.message().endsWith(last) || !CrashReader.givesReason(last));
        String sentence = "node " + node + " crashed with exit code " + code + " (the end of its log: "
                + quoted(isQuoted ? report.message() : last) + ")"
                + (ordinal > 1 ? ", its exit number " + ordinal + " with that code" : "");
        // A service beside the nodes is not grouped with them.
        Clause.Kind kind = node.startsWith(Services.PREFIX) ? Clause.Kind.OTHER : Clause.Kind.EXIT;
        return process.describing(new Clause(kind, sentence, node, code, LogLine.cut(last, LogLine.KEPT)), report);
    }

    /** Returns whether a process is known to have run on after its last line, before the exit with this index. */
    private static boolean outlivedItsLog(List<ProcessEvent> all, int index) {
        if (index >= all.size()) {
            return false;
        }
        ProcessEvent exit = all.get(index);
        return all.stream()
                .limit(index)
                .anyMatch(
                        event -> event.logBytes() == exit.logBytes() && exit.nanos() - event.nanos() > SURVIVAL_NANOS);
    }

    private void addLogged(String node, Map<Place, Note> reasons) throws IOException {
        CrashLines lines = followed.computeIfAbsent(node, name -> new CrashLines(skipped.getOrDefault(name, 0L)));
        Map<String, List<Occurrence>> byKey = new LinkedHashMap<>();
        while (true) {
            long size = log(node).size();
            // These events are complete only for the lines that had been written before.
            List<ProcessEvent> soFar = events.apply(node);
            lines.scan(log(node), line -> {
                deaths.read(node, line);
                return rules.isCrash(line.text(), Set.of(), Set.of())
                        && isUnexcused(node, line, line.endByte() <= size ? soFar : events.apply(node));
            });
            List<ProcessEvent> all = events.apply(node);
            List<List<LogLine>> processes = List.copyOf(byProcess(lines.kept(), all));
            processes.forEach(process -> addOccurrences(ProcessCrashes.of(process, rules), lines, all, byKey));
            // Only the last process can still add to a message that has a late excuse.
            if (!byKey.isEmpty()
                    || processes.size() < 2
                    || !lines.forgetBefore(processes.get(processes.size() - 1).get(0))) {
                break;
            }
        }
        byKey.values().stream()
                .limit(MOST_OF_A_NODE)
                .forEach(same -> reasons.put(
                        new Line(node, same.get(0).line.number()), same.get(0).clause(node, same.size())));
        if (lines.isFull() || byKey.size() > MOST_OF_A_NODE) {
            Note unread = Effect.STORE_FAILED.of("a log reports more crashes than were read: that of " + node);
            reasons.put(new Line(node, 0), unread.withSymptom(UNREAD_KEY));
        }
    }

    private void addOccurrences(
            ProcessCrashes process, CrashLines lines, List<ProcessEvent> all, Map<String, List<Occurrence>> byKey) {
        for (CrashReport report : process.reader().logged()) {
            process.linesOf(report).stream()
                    .filter(line -> lines.isUnexcused(line) && !excuses(judge(rules, line, all), report))
                    .filter(line -> !needsExit(line)
                            || crashAfter(line, all)
                                    .filter(exit -> process.reader()
                                            .ofExit(exit.number())
                                            .equals(report))
                                    .isPresent())
                    .findFirst()
                    .ifPresent(line -> byKey.computeIfAbsent(ProcessCrashes.key(report), key -> new ArrayList<>())
                            .add(new Occurrence(process, report, line)));
        }
    }

    /** @param line its first line that nothing excuses */
    private record Occurrence(ProcessCrashes process, CrashReport report, LogLine line) {
        Note clause(String node, int count) {
            String sentence = "the log of " + node + " reports a crash, line " + line.number() + ": "
                    + quoted(report.message().isEmpty() ? line.plain() : report.message())
                    + (count == 1 ? "" : " (and " + (count - 1) + " more such lines)");
            String logged = LogLine.cut(line.text(), LogLine.KEPT);
            return process.describing(new Clause(Clause.Kind.CRASH_LINE, sentence, node, 0, logged), report);
        }
    }

    private static Collection<List<LogLine>> byProcess(List<LogLine> lines, List<ProcessEvent> all) {
        List<ProcessEvent> starts = all.stream()
                .filter(event -> event.kind() == ProcessEvent.Kind.STARTED)
                .toList();
        Function<LogLine, Long> process = line -> starts.stream()
                .filter(start -> start.logBytes() < line.endByte())
                .count();
        return lines.stream()
                .collect(Collectors.groupingBy(process, TreeMap::new, Collectors.toList()))
                .values();
    }

    /** Adds the exits that look requested or excused, but follow an uncaught exception or words of another failure. */
    private void addDoubtfulExits(String node, Map<Place, Note> reasons) throws IOException {
        List<ProcessEvent> all = events.apply(node);
        for (Map.Entry<ProcessEvent, Judgement> entry : ExitRule.ofExits(all).entrySet()) {
            ProcessEvent exit = entry.getKey();
            boolean isLate = entry.getValue().isLate();
            // Most runtimes exit with 1 after an uncaught exception, but so do many stores after SIGTERM.
            boolean mayHaveThrown = entry.getValue().verdict() == ExitRule.Verdict.REQUESTED && exit.number() == 1;
            Exit place = new Exit(node, exit);
            if ((isLate || mayHaveThrown)
                    && exit.logBytes() > skipped.getOrDefault(node, 0L)
                    && !harmlessExits.contains(place)) {
                int index = all.indexOf(exit);
                long size = log(node).size();
                ProcessCrashes process = ProcessCrashes.atEnd(log(node), rules, all, index);
                Optional<CrashReport> report = isLate
                        ? Optional.of(process.reader().ofExit(exit.number()))
                        : process.reader()
                                .closingTrace()
                                .filter(trace -> followsStop(process.linesOf(trace), all.subList(0, index)));
                if (report.isPresent() && isCrashAfterAll(process, report.get(), all)) {
                    reasons.put(place, exit(node, exit.number(), all, index));
                } else if (all.stream()
                        .skip(index)
                        .anyMatch(next -> next.kind() == ProcessEvent.Kind.STARTED && next.logBytes() < size)) {
                    harmlessExits.add(place);
                }
            }
        }
    }

    private static boolean followsStop(List<LogLine> trace, List<ProcessEvent> before) {
        return before.stream()
                .filter(event -> event.kind() == ProcessEvent.Kind.SIGTERM || event.kind() == ProcessEvent.Kind.STARTED)
                .reduce((earlier, later) -> later)
                .filter(event -> event.kind() == ProcessEvent.Kind.SIGTERM
                        && event.logBytes() < trace.get(0).endByte())
                .isPresent();
    }

    /** Judges last words as a crash line that ends where they do. The system file may allow them too. */
    private boolean isCrashAfterAll(ProcessCrashes process, CrashReport report, List<ProcessEvent> all) {
        if (report.headline().isEmpty() && report.frames().isEmpty()) {
            return false;
        }
        LogRules ofAnyLine = rules.with(List.of(Pattern.compile("")), List.of());
        LogLine words = new LogLine(
                report.headline(), 0, process.lines().get(report.to() - 1).endByte(), false);
        return ofAnyLine.isCrash(words.text(), Set.of(), Set.of()) && !excuses(judge(ofAnyLine, words, all), report);
    }

    private static boolean excuses(Judgement judgement, CrashReport report) {
        return !judgement.isCrash() && (!judgement.isLate() || report.mayBeGivingUp());
    }

    /**
     * Returns whether a line must be kept as a possible crash, and records its excuse otherwise. A late excuse depends
     * on the whole message, so its line is kept.
     */
    private boolean isUnexcused(String node, LogLine line, List<ProcessEvent> all) {
        Judgement judgement = judge(rules, line, all);
        boolean isMention = needsExit(line) && crashAfter(line, all).isEmpty();
        if (!isMention && (judgement.isCrash() || judgement.isLate())) {
            return true;
        }
        String what = isMention ? "the words 'out of memory' without a crash" : "a failure " + judgement.excuse();
        excused.computeIfAbsent(List.of(node, what), none -> new TreeMap<>()).put(line.number(), quoted(line.plain()));
        return false;
    }

    private boolean needsExit(LogLine line) {
        return rules.crashes().stream()
                .filter(pattern -> pattern.matcher(line.text()).find())
                .allMatch(TraceFormat::needsExit);
    }

    /** Returns the exit of the process that logged the line, if that was a crash. */
    private static Optional<ProcessEvent> crashAfter(LogLine line, List<ProcessEvent> all) {
        return ExitRule.ofExits(all).entrySet().stream()
                .filter(exit -> exit.getKey().logBytes() >= line.endByte())
                .findFirst()
                .filter(exit -> exit.getValue().isCrash())
                .map(Map.Entry::getKey);
    }

    private static Judgement judge(LogRules rules, LogLine line, List<ProcessEvent> all) {
        return ExitRule.ofLine(all, line.text(), line.endByte(), fault -> allows(rules, line.text(), fault));
    }

    private static boolean allows(LogRules rules, String line, ProcessEvent fault) {
        Set<String> verb = Set.of(FaultKind.verbOf(fault.fault()));
        return !rules.isCrash(line, verb, fault.kind() == ProcessEvent.Kind.FAULT_HERE ? verb : Set.of());
    }

    private NodeOutput log(String node) {
        return new NodeOutput(nodes.resolve(node));
    }

    private static String quoted(String text) {
        return LogTemplates.printable(text.strip(), SHOWN);
    }
}
