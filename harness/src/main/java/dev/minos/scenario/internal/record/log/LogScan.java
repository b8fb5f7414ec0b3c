package dev.minos.scenario.internal.record.log;

import dev.minos.system.internal.host.NodeOutput;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Looks for texts in the nodes' logs. */
public final class LogScan {
    private LogScan() {}

    /** Returns whether any of these nodes has a line with these words. */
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
}
