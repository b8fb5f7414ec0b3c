package dev.minos.search.finding;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproduction;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A finding as Markdown that can be sent to the store's maintainers. Whatever a store or a user wrote is escaped, or in
 * an indented block, where Markdown has no markup.
 */
public record BugReport(LocatedFinding located, String system, String minos, String started, String build) {
    /** Where the files of a finding are, unless its summary has been written elsewhere too. */
    static final String BESIDE = "the directory of this file";

    /** The word before a version says whose it is. Those of protocols and formats seldom have three parts. */
    private static final Pattern VERSION =
            Pattern.compile("(?i)(?:[\\w-]+[ .])?(?:version\\W{1,4}v?|\\bv)\\d+\\.\\d+\\.\\d+(?:[.+-]?\\w)*");

    private static final Pattern OF_RUNTIME = Pattern.compile("(?i)(java|jvm|go|os|python)\\W.*");
    /** A store names its version when it starts. */
    private static final int LINES_OF_A_START = 200;

    static BugReport of(LocatedFinding located, Entry.Start start) {
        return new BugReport(located, start.system(), start.version(), start.started(), start.build());
    }

    /**
     * Writes the summary of what {@code minos shrink} has found beside its scenario, and in place of that of the finding which was shrunk.
     *
     * @param scenario the file of the result, whose failed replays are in the same directory
     * @param shrunk the scenario that was shrunk
     * @return the new summary
     */
    public static Path write(Reproduction result, FailureKind kind, Path scenario, Path shrunk, Secrets secrets)
            throws IOException {
        RunResult latest = Objects.requireNonNull(result.latest());
        RecordedRun run = new RecordedRun(latest.directory());
        String name = latest.directory().getFileName().toString();
        Entry.Reproduction reproduction = Entry.Reproduction.of(
                result, scenario.getFileName().toString(), ReplayLine.of(scenario, latest.directory()), List.of());
        List<String> faults = FaultKinds.ofPlan(result.failsWithoutFaults() ? List.of() : reproduction.plan());
        Entry.Finding finding = new Entry.Finding(
                        kind.key(),
                        kind.description(),
                        "",
                        List.of(),
                        name,
                        0,
                        reproduction,
                        "",
                        List.of(kind.key()),
                        faults,
                        result.minimal(),
                        "",
                        new Entry.Details(List.of(), faults, Findings.settings(result.scenario()), List.of()))
                .shownBy(Evidence.of(kind, run, latest.modes(), secrets), name);
        BugReport report = new BugReport(
                new LocatedFinding(finding, scenario.resolveSibling("")),
                run.info().system(),
                run.info().version(),
                run.info().started(),
                "");
        if (Files.exists(fileOf(shrunk))) {
            Files.writeString(
                    fileOf(shrunk),
                    report.markdown("the directory "
                            + escaped(scenario.resolveSibling("").toString())));
        }
        return Files.writeString(fileOf(scenario), report.markdown(BESIDE));
    }

    /** Returns the name of the summary that belongs to a scenario's file: {@code summary-2.md} for {@code finding-2.yaml}. */
    static String nameOf(String scenario) {
        return scenario.replaceFirst("(?:finding(-\\d+)|[^/]*)\\.yaml$", "summary$1.md");
    }

    static Path fileOf(Path scenario) {
        return scenario.resolveSibling(nameOf(String.valueOf(scenario.getFileName())));
    }

    /** @param where the directory of the finding's scenario, in words */
    String markdown(String where) throws IOException {
        Entry.Finding finding = located.finding();
        Entry.Reproduction reproduction = finding.reproduction();
        Optional<YamlMap> described = systemFile();
        String store = described.map(file -> file.textOrNull("name")).orElse(system);
        List<String> setup = new ArrayList<>();
        version().ifPresent(text -> setup.add("version  " + text));
        described
                .filter(file -> file.has("command"))
                .map(file -> CommandText.withoutSecrets(file.texts("command")))
                .ifPresent(command -> setup.add("command  " + command));
        setup.addAll(FindingText.conditions(finding));
        List<String> scenario = new ArrayList<>(reproduction.shown());
        scenario.replaceAll(step -> "fault    " + step);
        if (!reproduction.nearest().isEmpty() && !reproduction.withoutFaults()) {
            scenario.add(0, "faults   " + reproduction.remark());
        }
        // The directory is elsewhere after a download. A command has it as the start of a word, which may be quoted.
        String directory =
                ReplayLine.word(located.scenario().resolveSibling("")).replaceAll("^'|'$", "");
        scenario.add("run      " + located.command().replace(directory, "EPISODE"));
        Path evidence =
                Path.of("EPISODE").resolve(located.scenario().resolveSibling("").relativize(located.evidence()));
        return """
                # %s

                Minos %s, a testbed that injects faults into a cluster and checks what its clients see, found this on %s.

                ## Setup

                %s
                ## Evidence

                %s
                ## Scenario

                %s
                EPISODE stands for %s. The evidence comes from the run in %s, which has the history of the clients and the logs of the nodes.
                """.formatted(
                        escaped(store + ": " + FindingText.title(finding)),
                        escaped(minos),
                        escaped(started.replaceFirst("T.*", "")),
                        block(setup),
                        block(FindingText.evidence(finding).stream()
                                .map(line -> line.replace(directory, "EPISODE"))
                                .toList()),
                        block(scenario),
                        where,
                        escaped(evidence.toString()));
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
        if (!build.isEmpty() || !Files.isDirectory(nodes)) {
            return Optional.of(build).filter(named -> !named.isEmpty());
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
