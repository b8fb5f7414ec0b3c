package dev.minos.scenario.internal.run;

import dev.minos.fault.internal.kind.Services;
import dev.minos.scenario.Clause;
import dev.minos.scenario.internal.verdict.FaultVerbs;
import dev.minos.system.LogRules;
import dev.minos.system.NodeOutput;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks through what the nodes of a run logged for lines that tell of a crash. Each look goes on where the last one found the
 * first such line, or the end: logs grow at their end, and what faults excuse stays excused. Belongs to one thread at a time.
 */
final class LogScan {
    private static final int SHOWN = 200;

    private final Path nodes;
    private final LogRules rules;
    /** By node. */
    private final Map<String, Harmless> harmless = new HashMap<>();

    /** @param nodes the directory that holds one for each node, with {@code node.log} in it */
    LogScan(Path nodes, LogRules rules) {
        this.nodes = nodes;
        this.rules = rules;
    }

    /** The first such line of a node's log, counted from 1. */
    record Place(String node, int line) {}

    /** The whole lines at the begin of a log that tell of no crash. */
    private record Harmless(long bytes, int lines) {}

    /**
     * A reason for each node with such lines, in the order of the names.
     *
     * @param faults those of the run so far; none of an earlier look may be missing
     */
    Map<Place, Clause> crashes(List<String> names, FaultVerbs faults) throws IOException {
        Map<Place, Clause> reasons = new LinkedHashMap<>();
        for (String node : rules.crashes().isEmpty() ? List.<String>of() : names) {
            scan(node, faults, reasons);
        }
        return reasons;
    }

    /** Whether any of these nodes has a line with these words. */
    static boolean tells(Path nodes, List<String> names, String words) throws IOException {
        for (String node : names) {
            try (BufferedReader reader = new NodeOutput(nodes.resolve(node)).reader()) {
                if (reader.lines().anyMatch(line -> line.contains(words))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** For a node that nobody has ended. A service beside the nodes is not grouped with them. */
    static Clause ended(Path nodes, String node, int code) {
        String last = shown(new NodeOutput(nodes.resolve(node)).lastWords());
        String sentence = "node " + node + " crashed with exit code " + code + " (the end of its log: " + last + ")";
        return new Clause(
                node.startsWith(Services.PREFIX) ? Clause.Kind.OTHER : Clause.Kind.EXIT, sentence, node, code, last);
    }

    private void scan(String node, FaultVerbs faults, Map<Place, Clause> reasons) throws IOException {
        NodeOutput log = new NodeOutput(nodes.resolve(node));
        Harmless known = harmless.get(node);
        if (known == null || known.bytes() > log.size()) {
            known = new Harmless(0, 0);
        }
        Set<String> anywhere = faults.all();
        Set<String> here = faults.at(node);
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
                isWhole = bytes.length > 0 && bytes[bytes.length - 1] == '\n';
                for (String line :
                        new String(bytes, StandardCharsets.UTF_8).lines().toList()) {
                    number++;
                    if (rules.isCrash(line, anywhere, here) && count++ == 0) {
                        first = shown(line);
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
            String sentence = "the log of " + node + " reports a crash, line " + firstNumber + ": " + first + more;
            // The keys of findings that searches have stored lack the full stop of a single line.
            String logged = count == 1 ? first.replaceFirst("[.]$", "") : first;
            reasons.put(new Place(node, firstNumber), new Clause(Clause.Kind.CRASH_LINE, sentence, node, 0, logged));
        }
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

    private static String shown(String line) {
        String text = line.strip();
        if (text.length() <= SHOWN) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(SHOWN - 1)) ? SHOWN - 1 : SHOWN;
        return text.substring(0, end) + "…";
    }
}
