package dev.minos.scenario.internal.record.log;

import dev.minos.fault.internal.process.ProcessGroup;
import dev.minos.system.internal.host.LoggedErrors;
import dev.minos.system.internal.host.NodeOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the ends of the nodes' logs by {@linkplain LogTemplates template}, to find what sets a node apart. */
public final class LogExcerpts {
    private static final int TAIL_BYTES = 1 << 20;
    private static final int MOST_LINES = 6;
    private static final int LATEST_ERRORS = 2;
    private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*m");
    private static final Pattern PROBLEM =
            Pattern.compile("(?i)error|\\berr\\b|wa?rn|fatal|panic|exception|fail|cannot|unable|refus|reject|corrupt");

    private final Map<String, Map<String, Line>> logs = new HashMap<>();

    /** The last line of a template, and the number of its lines. */
    public record Line(String text, int position, int count) {
        private boolean isProblem() {
            return PROBLEM.matcher(text).find();
        }
    }

    public LogExcerpts(Path directory, List<String> nodes) throws IOException {
        for (String node : nodes) {
            logs.put(node, read(new NodeOutput(directory.resolve(node))));
        }
    }

    private static Map<String, Line> read(NodeOutput log) throws IOException {
        Map<String, Line> byTemplate = new HashMap<>();
        long skipped = Math.max(0, log.size() - TAIL_BYTES);
        try (InputStream in = log.bytes()) {
            in.skipNBytes(skipped);
            List<String> lines = new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            for (int i = skipped > 0 ? 1 : 0; i < lines.size(); i++) {
                String text = withoutColours(lines.get(i));
                boolean isFrame = text.startsWith("\t") || text.startsWith("    at ");
                if (!text.isBlank() && !isFrame && !text.startsWith(ProcessGroup.NOTE)) {
                    byTemplate.merge(
                            LogTemplates.of(text),
                            new Line(text.strip(), i, 1),
                            (old, last) -> new Line(last.text, last.position, old.count + 1));
                }
            }
        }
        return byTemplate;
    }

    /**
     * Returns a few lines that no other node has, in order: the most frequent and the latest, with errors preferred.
     */
    public List<Line> onlyAt(String node) {
        List<Line> own = lines(node, 1, 1);
        Comparator<Line> latest = Comparator.comparingInt(Line::position).reversed();
        List<Line> problems = own.stream().filter(Line::isProblem).toList();
        return Stream.of(
                        latestErrors(own),
                        mostFrequent(problems),
                        mostFrequent(own),
                        problems.stream().sorted(latest).limit(LATEST_ERRORS),
                        own.stream().sorted(latest))
                .flatMap(some -> some)
                .distinct()
                .limit(MOST_LINES)
                .sorted(latest.reversed())
                .toList();
    }

    /**
     * Returns the most frequent problem that other nodes log too, and the latest such errors: one cause may stop
     * several nodes.
     */
    public Stream<Line> sharedError(String node) {
        List<Line> shared = lines(node, 2, logs.size());
        return Stream.concat(
                        latestErrors(shared),
                        mostFrequent(shared.stream().filter(Line::isProblem).toList()))
                .distinct()
                .sorted(Comparator.comparingInt(Line::position));
    }

    /** Returns the latest errors. Warnings are often more frequent and later, and must not crowd the errors out. */
    private static Stream<Line> latestErrors(List<Line> lines) {
        return lines.stream()
                .filter(line -> LoggedErrors.isError(line.text))
                .sorted(Comparator.comparingInt(Line::position).reversed())
                .limit(LATEST_ERRORS);
    }

    private static Stream<Line> mostFrequent(List<Line> lines) {
        return lines.stream().max(Comparator.comparingInt(Line::count).thenComparingInt(Line::position)).stream();
    }

    private List<Line> lines(String node, int fewestNodes, int mostNodes) {
        return logs.getOrDefault(node, Map.of()).entrySet().stream()
                .filter(line -> {
                    long nodes = logs.values().stream()
                            .filter(log -> log.containsKey(line.getKey()))
                            .count();
                    return fewestNodes <= nodes && nodes <= mostNodes;
                })
                .map(Map.Entry::getValue)
                .toList();
    }

    public static String withoutColours(String line) {
        return COLOUR.matcher(line).replaceAll("");
    }
}
