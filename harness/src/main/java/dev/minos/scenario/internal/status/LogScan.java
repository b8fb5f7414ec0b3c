package dev.minos.scenario.internal.status;

import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.fault.internal.kind.Services;
import dev.minos.fault.internal.life.ExitRule;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.scenario.Clause;
import dev.minos.system.LogRules;
import dev.minos.system.NodeOutput;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds the lines in the nodes' logs that indicate a crash, and has {@link ExitRule} judge them. Each scan continues at the
 * first line that was a crash in the previous one, or at the end. Belongs to one thread at a time.
 */
public final class LogScan {
    private static final int SHOWN = 200;

    /** So much of a line identifies a crash. */
    private static final int KEPT = 4000;

    private final Path nodes;
    private final LogRules rules;
    private final Function<String, List<ProcessEvent>> events;

    /** The numbers of the excused lines, by node and excuse. */
    private final Map<List<String>, SortedSet<Integer>> excused = new LinkedHashMap<>();

    /** By node. */
    private final Map<String, Harmless> harmless = new HashMap<>();

    /**
     * @param nodes the directory that holds one for each node, with {@code node.log} in it
     * @param events those of a node so far, with their positions in that file
     */
    public LogScan(Path nodes, LogRules rules, Function<String, List<ProcessEvent>> events) {
        this.events = events;
        this.nodes = nodes;
        this.rules = rules;
    }

    /** The first such line of a node's log, counted from 1. */
    public record Place(String node, int line) {}

    /** The whole lines at the begin of a log that tell of no crash. */
    private record Harmless(long bytes, int lines) {}

    /** Leaves out the start of a node's log, which has been judged. */
    public void skip(String node, long bytes) {
        harmless.put(node, new Harmless(bytes, 0));
    }

    /** A clause for the lines of each node that had the same excuse. */
    public List<String> excused() {
        List<String> clauses = new ArrayList<>();
        excused.forEach((key, lines) -> clauses.add(key.get(0) + " logged a failure " + key.get(1) + " (line "
                + lines.first() + (lines.size() == 1 ? "" : " and " + (lines.size() - 1) + " more") + ")"));
        return clauses;
    }

    /** A reason for each node with such lines, in the order of the names. */
    public Map<Place, Clause> crashes(List<String> names) throws IOException {
        Map<Place, Clause> reasons = new LinkedHashMap<>();
        for (String node : rules.crashes().isEmpty() ? List.<String>of() : names) {
            scan(node, reasons);
        }
        return reasons;
    }

    /** Whether any of these nodes has a line with these words. */
    public static boolean tells(Path nodes, List<String> names, String words) throws IOException {
        return unlogged(nodes, names, List.of(words)).isEmpty();
    }

    /** Returns the texts that no line of these nodes contains. It reads each log at most once. */
    public static List<String> unlogged(Path nodes, List<String> names, List<String> texts) throws IOException {
        List<String> missing = new ArrayList<>(texts);
        for (String node : names) {
            try (BufferedReader reader = new NodeOutput(nodes.resolve(node)).reader()) {
                reader.lines().takeWhile(line -> !missing.isEmpty()).forEach(line -> missing.removeIf(line::contains));
            }
        }
        return missing;
    }

    /** Describes an exit that is a crash. A service beside the nodes is not grouped with them. */
    public Clause ended(String node, int code) {
        NodeOutput log = new NodeOutput(nodes.resolve(node));
        List<ProcessEvent> all = events.apply(node);
        Map<ProcessEvent, ExitRule.Judgement> exits = ExitRule.ofExits(all);
        // A node that crashes during a graceful stop is started again, and its log goes on.
        Optional<ProcessEvent> next = all.stream()
                .dropWhile(event -> event.number() != code
                        || !exits.containsKey(event)
                        || !exits.get(event).isCrash())
                .filter(event -> event.kind() == ProcessEvent.Kind.STARTED)
                .findFirst();
        String last = cut(next.isPresent() ? log.lastWords(next.get()) : log.lastWords(), KEPT);
        String sentence =
                "node " + node + " crashed with exit code " + code + " (the end of its log: " + cut(last, SHOWN) + ")";
        return new Clause(
                node.startsWith(Services.PREFIX) ? Clause.Kind.OTHER : Clause.Kind.EXIT, sentence, node, code, last);
    }

    private void scan(String node, Map<Place, Clause> reasons) throws IOException {
        NodeOutput log = new NodeOutput(nodes.resolve(node));
        long size = log.size();
        // These events are complete only for the lines that had been written before.
        List<ProcessEvent> eventsSoFar = events.apply(node);
        Harmless known = harmless.get(node);
        if (known == null || known.bytes() > size) {
            known = new Harmless(0, 0);
        }
        long end = known.bytes();
        String first = "";
        int firstNumber = 0;
        int count = 0;
        try (InputStream in = log.bytes()) {
            in.skipNBytes(known.bytes());
            int number = known.lines();
            boolean isWhole = true;
            // A line that the node is still writing is judged as it is, and read again by the next look.
            while (isWhole) {
                byte[] bytes = throughNewline(in);
                end += bytes.length;
                isWhole = bytes.length > 0 && bytes[bytes.length - 1] == '\n';
                for (String line :
                        new String(bytes, StandardCharsets.UTF_8).lines().toList()) {
                    number++;
                    if (rules.isCrash(line, Set.of(), Set.of())
                            && isUnexcused(
                                    new Place(node, number), line, end, end <= size ? eventsSoFar : events.apply(node))
                            && count++ == 0) {
                        first = cut(line, KEPT);
                        firstNumber = number;
                    }
                }
                if (isWhole && count == 0) {
                    known = new Harmless(known.bytes() + bytes.length, number);
                }
            }
        }
        harmless.put(node, known);
        if (count > 0) {
            String more = count == 1 ? "" : " (and " + (count - 1) + " more such lines)";
            String sentence =
                    "the log of " + node + " reports a crash, line " + firstNumber + ": " + cut(first, SHOWN) + more;
            // The keys of findings that searches have stored lack the full stop of a single line.
            String logged = count == 1 ? first.replaceFirst("[.]$", "") : first;
            reasons.put(new Place(node, firstNumber), new Clause(Clause.Kind.CRASH_LINE, sentence, node, 0, logged));
        }
    }

    private boolean isUnexcused(Place place, String line, long endByte, List<ProcessEvent> ofNode) {
        ExitRule.Judgement judgement = ExitRule.ofLine(ofNode, line, endByte, fault -> {
            Set<String> verb = Set.of(FaultKind.verbOf(fault.fault()));
            return !rules.isCrash(line, verb, fault.kind() == ProcessEvent.Kind.FAULT_HERE ? verb : Set.of());
        });
        if (!judgement.isCrash()) {
            excused.computeIfAbsent(List.of(place.node, judgement.excuse()), none -> new TreeSet<>())
                    .add(place.line);
        }
        return judgement.isCrash();
    }

    private static byte[] throughNewline(InputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            bytes.write(next);
            if (next == '\n') {
                break;
            }
        }
        return bytes.toByteArray();
    }

    private static String cut(String line, int length) {
        String text = line.strip();
        if (text.length() <= length) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length;
        return text.substring(0, end) + "…";
    }
}
