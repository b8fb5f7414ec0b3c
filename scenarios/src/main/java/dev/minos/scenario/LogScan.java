package dev.minos.scenario;

import dev.minos.system.LogRules;
import dev.minos.system.NodeOutput;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Looks through what the nodes of a run logged for lines that tell of a crash. */
final class LogScan {
    private static final int SHOWN = 200;

    private LogScan() {}

    /** The first such line of a node's log, counted from 1. */
    record Place(String node, int line) {}

    /**
     * A sentence for each node with such lines, in the order of the names.
     *
     * @param nodes the directory that holds one for each node, with {@code node.log} in it
     * @param faults those of the run
     */
    static Map<Place, String> crashes(Path nodes, List<String> names, LogRules rules, Verbs faults) throws IOException {
        Map<Place, String> sentences = new LinkedHashMap<>();
        for (String node : names) {
            scan(node, new NodeOutput(nodes.resolve(node)), rules, faults, sentences);
        }
        return sentences;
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

    /** The sentence for a node that nobody has ended. */
    static String ended(Path nodes, String node, int code) {
        return "node " + node + " ended by itself with exit code " + code + " (the end of its log: "
                + shown(new NodeOutput(nodes.resolve(node)).lastWords()) + ")";
    }

    private static void scan(String node, NodeOutput log, LogRules rules, Verbs faults, Map<Place, String> sentences)
            throws IOException {
        Set<String> anywhere = faults.all();
        Set<String> here = faults.at(node);
        String first = "";
        int firstNumber = 0;
        int count = 0;
        try (BufferedReader reader = log.reader()) {
            int number = 0;
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                number++;
                if (rules.isCrash(line, anywhere, here) && count++ == 0) {
                    first = shown(line);
                    firstNumber = number;
                }
            }
        }
        if (count > 0) {
            String more = count == 1 ? "" : " (and " + (count - 1) + " more such lines)";
            sentences.put(
                    new Place(node, firstNumber),
                    "the log of " + node + " tells of a crash, line " + firstNumber + ": " + first + more);
        }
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
