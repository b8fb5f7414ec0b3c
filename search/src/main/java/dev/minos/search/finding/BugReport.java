package dev.minos.search.finding;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.scenario.internal.shrink.Reproduction;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A finding as Markdown that can be sent to the store's maintainers. Whatever a store or a user wrote is escaped, or in
 * an indented block, where Markdown has no markup.
 */
public record BugReport(LocatedFinding located, String system, String minos, String started, String build) {

    /** The word before a version says whose it is. Those of protocols and formats seldom have three parts. */
    private static final Pattern VERSION =
            Pattern.compile("(?i)(?:[\\w-]+[ .])?(?:version\\W{1,4}v?|\\bv)\\d+\\.\\d+\\.\\d+(?:[.+-]?\\w)*");

    private static final Pattern OF_RUNTIME = Pattern.compile("(?i)(java|jvm|go|os|python)\\W.*");
    /** The key {@code command} of a system file, up to the next key. */
    private static final Pattern COMMAND = Pattern.compile("(?ms)^command:.*?(?=^\\w|\\z)");

    /** A store names its version when it starts. */
    private static final int LINES_OF_A_START = 200;

    static BugReport of(LocatedFinding located, Entry.Start start) {
        return new BugReport(located, start.system(), start.version(), start.started(), start.build());
    }

    /**
     * Writes the summary of what {@code minos shrink} has found, and returns it.
     *
     * @param scenario the file of the result, whose failed replays are in the same directory
     */
    public static Path write(Reproduction result, FailureKind kind, Path scenario, Secrets secrets) throws IOException {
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
        return Files.writeString(fileOf(scenario), report.markdown());
    }

    /** Returns the name of the summary that belongs to a scenario's file: {@code summary-2.md} for {@code finding-2.yaml}. */
    static String nameOf(String scenario) {
        return scenario.replaceFirst("(?:finding(-\\d+)|[^/]*)\\.yaml$", "summary$1.md");
    }

    static Path fileOf(Path scenario) {
        return scenario.resolveSibling(nameOf(String.valueOf(scenario.getFileName())));
    }

    String markdown() throws IOException {
        Entry.Finding finding = located.finding();
        Entry.Account account = finding.details().account();
        Path home = located.scenario().resolveSibling("");
        String file = String.valueOf(located.scenario().getFileName());
        Path copy = new RunDirectory(located.run()).system();
        String description = "";
        String store = system;
        if (Files.exists(copy)) {
            String text = YamlMap.textOf(copy);
            YamlMap yaml = YamlMap.parse(copy.toString(), text);
            description = systemFile(text, yaml);
            store = yaml.has("name") ? yaml.text("name") : system;
        }
        return """
                # %s

                Expected: %s

                Actual: %s

                %s
                ## How to reproduce

                Minos %s, which injects faults into a cluster and checks what its clients see, found this on %s%s.
                Run this in the directory of this file:

                    minos replay %s --times 3

                %s If the store is at another path, copy system.yaml, correct it, and add the option --system FILE.
                The requests and the nodes' logs behind this report are in %s.

                %s%s""".formatted(
                        escaped(store + ": " + FindingText.withConditions(finding.headline(), finding)),
                        escaped(account == null ? "" : account.expected()),
                        escaped(finding.happened()),
                        block(finding.details().story())
                                + (finding.details().trace().isEmpty()
                                        ? ""
                                        : "\n" + block(finding.details().trace())),
                        escaped(minos),
                        escaped(started.replaceFirst("T.*", "")),
                        version().map(text -> " in " + escaped(text)).orElse(""),
                        file.startsWith("finding-") ? file : ".",
                        rate(),
                        escaped(home.relativize(located.evidence().resolve("report.html"))
                                .toString()),
                        scenario(file),
                        description.isEmpty()
                                ? ""
                                : "\n## How the store was started and called (system.yaml)\n\n"
                                        + (description.contains("***")
                                                ? "Values that could be secrets are masked here, and the file has most of them.\n\n"
                                                : "")
                                        + block(description.lines().toList()));
    }

    private String rate() {
        Entry.Reproduction reproduction = located.finding().reproduction();
        return reproduction.replays() == 0
                ? "It has not been repeated yet."
                : "It failed again in " + reproduction.failed() + " of "
                        + Plural.count(reproduction.replays(), "attempt") + ".";
    }

    private String scenario(String file) throws IOException {
        Entry.Reproduction reproduction = located.finding().reproduction();
        List<String> faults = reproduction.withoutFaults() ? List.of() : reproduction.shown();
        String steps = faults.stream().map(step -> "1. " + escaped(step) + "\n").collect(Collectors.joining());
        String settings = located.finding().details().settings().isEmpty()
                ? ""
                : "\nSettings " + escaped(FindingText.settings(located.finding())) + ".\n";
        String part = reproduction.nearest().isEmpty()
                ? ""
                : "Of " + reproduction.plan().size() + " faults, these were nearest to the failure:\n\n";
        return "## The faults and the clients (" + file + ")\n\n"
                + (steps.isEmpty() ? "It fails without any fault.\n" : part + steps) + settings
                + "\nThe whole test is:\n\n"
                + block(Files.exists(located.scenario()) ? Files.readAllLines(located.scenario()) : List.of());
    }

    /**
     * Returns the run's copy of the system file, with the paths that it had. The copy masks the known
     * secrets. A summary is meant to be published, so its command also masks whatever could be one.
     */
    private String systemFile(String text, YamlMap yaml) throws IOException {
        if (yaml.has("command")) {
            text = COMMAND.matcher(text)
                    .replaceFirst(Matcher.quoteReplacement(
                            "command: " + CommandText.withoutSecrets(yaml.texts("command")) + "\n"));
        }
        String here = RunInfo.read(located.run()).directory();
        return text.replace("{here}", here.isEmpty() ? "." : here);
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
                        .findFirst();
            }
        }
    }

    private static String escaped(String text) {
        return Formats.visible(text, 2000).replaceAll("[\\\\`*_<>\\[\\]#&~|!@]", "\\\\$0");
    }

    private static String block(List<String> lines) {
        return lines.stream()
                .map(line -> ("    " + Formats.visible(line.replace("\t", "    "), 2000)).stripTrailing() + "\n")
                .collect(Collectors.joining());
    }
}
