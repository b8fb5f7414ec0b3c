package dev.minos.testbed;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The values of the options that select a Compose project.
 *
 * @param allowsPrivileged whether its services may have {@code privileged}, {@code pid: host} or {@code ipc: host}
 */
public record ComposeChoice(List<Path> files, List<String> nodes, boolean allowsPrivileged) {
    public static final ComposeChoice NONE = new ComposeChoice(List.of(), List.of(), false);
    public static final String PRIVILEGED = "--compose-privileged";

    private static final String FILE = "--compose=";
    private static final String NODE = "--compose-nodes=";

    public ComposeChoice {
        files = List.copyOf(files);
        nodes = List.copyOf(nodes);
    }

    /** Returns the options with these nodes, as a run records them. */
    List<String> arguments(List<String> chosen) {
        return Stream.of(
                        files.stream().map(file -> FILE + file.toAbsolutePath()),
                        chosen.stream().map(node -> NODE + node),
                        Stream.of(PRIVILEGED).filter(option -> allowsPrivileged))
                .flatMap(options -> options)
                .toList();
    }

    /**
     * Returns a choice with the Compose files of a recorded run, and with its other options where this choice gives
     * none.
     */
    ComposeChoice or(List<String> recorded) {
        return new ComposeChoice(
                values(recorded, FILE).map(Path::of).toList(),
                nodes.isEmpty() ? values(recorded, NODE).toList() : nodes,
                allowsPrivileged || recorded.contains(PRIVILEGED));
    }

    private static Stream<String> values(List<String> lines, String option) {
        return lines.stream().filter(line -> line.startsWith(option)).map(line -> line.substring(option.length()));
    }
}
