package dev.minos.search.finding;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A finding as Markdown that can be sent to the store's maintainers. Whatever a store or a user wrote is escaped, or in
 * an indented block, where Markdown has no markup.
 */
record BugReport(LocatedFinding located, Entry.Start start) {
    /** The word before a version says whose it is. Those of protocols and formats seldom have three parts. */
    private static final Pattern VERSION =
            Pattern.compile("(?i)(?:[\\w-]+[ .])?(?:version\\W{1,4}v?|\\bv)\\d+\\.\\d+\\.\\d+(?:[.+-]?\\w)*");

    private static final Pattern OF_RUNTIME = Pattern.compile("(?i)(java|jvm|go|os|python)\\W.*");
    /** A store names its version when it starts. */
    private static final int LINES_OF_A_START = 200;

    String markdown() throws IOException {
        Entry.Finding finding = located.finding();
        Entry.Reproduction reproduction = finding.reproduction();
        Optional<YamlMap> system = systemFile();
        String store = system.map(file -> file.textOrNull("name")).orElse(start.system());
        List<String> setup = new ArrayList<>();
        version().ifPresent(text -> setup.add("version  " + text));
        system.filter(file -> file.has("command"))
                .map(file -> CommandText.withoutSecrets(file.texts("command")))
                .ifPresent(command -> setup.add("command  " + command));
        setup.addAll(FindingText.conditions(finding));
        List<String> scenario = new ArrayList<>(reproduction.shown());
        scenario.replaceAll(step -> "fault    " + step);
        if (!reproduction.nearest().isEmpty() && !reproduction.withoutFaults()) {
            scenario.add(0, "faults   " + reproduction.remark());
        }
        // The directory is elsewhere after a download. A command has it as the start of a word, which may be quoted.
        String directory = ReplayLine.word(located.run()).replaceAll("^'|'$", "");
        scenario.add("run      " + located.command().replace(directory, "EPISODE"));
        return """
                # %s

                Minos %s, a testbed that injects faults into a cluster and checks what its clients see, found this on %s.

                ## Setup

                %s
                ## Evidence

                %s
                ## Scenario

                %s
                EPISODE stands for the directory of this file. It has the scenario, the history of the clients and the logs of the nodes.
                """.formatted(
                        escaped(store + ": " + FindingText.title(finding)),
                        escaped(start.version()),
                        escaped(start.started().replaceFirst("T.*", "")),
                        block(setup),
                        block(FindingText.evidence(finding).stream()
                                .map(line -> line.replace(directory, "EPISODE"))
                                .toList()),
                        block(scenario));
    }

    private Optional<YamlMap> systemFile() throws IOException {
        Path file = new RunDirectory(located.run()).system();
        return Files.exists(file)
                ? Optional.of(YamlMap.parse(file.toString(), YamlMap.textOf(file)))
                : Optional.empty();
    }

    /** Returns the build that the user has named, or else the first line of a log that names a version. */
    private Optional<String> version() throws IOException {
        Path nodes = new RunDirectory(located.run()).nodes();
        if (!start.build().isEmpty() || !Files.isDirectory(nodes)) {
            return Optional.of(start.build()).filter(build -> !build.isEmpty());
        }
        try (Stream<Path> logs =
                Files.find(nodes, 2, (file, any) -> file.toString().endsWith(".log"))) {
            // The log since the cluster's start, cluster.log, comes before the episode's part of it.
            Optional<Path> first = logs.min(Comparator.naturalOrder());
            try (Stream<String> lines =
                    first.isEmpty() ? Stream.of() : Files.lines(first.get(), StandardCharsets.ISO_8859_1)) {
                return lines.limit(LINES_OF_A_START)
                        .flatMap(line -> VERSION.matcher(line).results().map(MatchResult::group))
                        .filter(OF_RUNTIME.asMatchPredicate().negate())
                        .findFirst()
                        .map(text -> "its log says '" + text + "'");
            }
        }
    }

    private static String escaped(String text) {
        return Formats.visible(text, 300).replaceAll("[\\\\`*_<>\\[\\]#&~|!@]", "\\\\$0");
    }

    private static String block(List<String> lines) {
        return lines.stream()
                .map(line -> ("    " + Formats.visible(line, 2000)).stripTrailing() + "\n")
                .collect(Collectors.joining());
    }
}
