package dev.minos.search.finding;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.file.ScenarioReader;
import dev.minos.scenario.internal.judge.failure.CrashKey;
import dev.minos.scenario.internal.judge.failure.CrashScan;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.log.LogScan;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The findings that the user has accepted. Their file is a map by name, so that an entry can be appended to it. */
public record KnownFindings(List<Known> entries) {
    public static final KnownFindings NONE = new KnownFindings(List.of());

    private static final String ANY_CALL = "any";

    /**
     * @param log text that a node must have logged in the episode; may be empty
     * @param reproduction the scenario in the entry itself. The file {@code scenario} takes its place
     */
    public record Known(
            String name,
            String reason,
            Identity identity,
            String log,
            @Nullable Path scenario,
            @Nullable Scenario reproduction) {
        boolean isGenericFor(String key) {
            return !identity.coversUnderAnyFault(key)
                    && log.isEmpty()
                    && identity.call().isEmpty();
        }
    }

    public static KnownFindings read(Path file) throws IOException {
        String text = YamlMap.textOf(file);
        if (text.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"))) {
            return NONE;
        }
        YamlMap all = YamlMap.parse(file.toString(), text);
        return new KnownFindings(all.keys().stream()
                .map(name -> entry(name, all.map(name), file))
                .toList());
    }

    private static Known entry(String name, YamlMap yaml, Path file) {
        yaml.allowing(List.of(
                "reason", "symptoms", "faults", "call", "only-under", "any-cause", "log", "scenario", "reproduction"));
        if (name.isBlank() || yaml.text("reason").isBlank()) {
            throw yaml.mistake(
                    "reason", "A known finding needs a name and a reason, such as a link to its bug report.");
        }
        if (yaml.texts("symptoms").stream().allMatch(String::isBlank)) {
            throw yaml.mistake("symptoms", "'symptoms' is empty. Copy it from the finding's known.yaml.");
        }
        Path scenario = yaml.has("scenario") ? file.resolveSibling(yaml.text("scenario")) : null;
        if (scenario != null && !Files.isRegularFile(scenario)) {
            throw yaml.mistake("scenario", "There is no file " + scenario + ".");
        }
        String log = yaml.has("log") ? yaml.text("log") : "";
        Scenario reproduction = yaml.has("reproduction") ? ScenarioReader.readRecorded(yaml.map("reproduction")) : null;
        // An entry of 0.6.0 has its call only in its scenario.
        List<String> plan =
                reproduction == null ? List.of() : reproduction.plan().lines();
        String call = yaml.has("call") ? yaml.text("call") : FaultKinds.callOf(plan);
        Identity identity = new Identity(
                yaml.texts("symptoms"),
                faults(yaml, "faults"),
                yaml.has("only-under") ? faults(yaml, "only-under") : null,
                (yaml.has("any-cause") && yaml.truth("any-cause")) || !log.isEmpty(),
                call.equals(ANY_CALL) || faults(yaml, "faults").isEmpty() ? "" : call);

        return new Known(name, yaml.text("reason"), identity, log, scenario, reproduction);
    }

    private static List<String> faults(YamlMap yaml, String key) {
        List<String> faults = yaml.texts(key);
        for (String kind : faults) {
            if (!FaultKinds.names().contains(kind) && !kind.startsWith("admin ")) {
                String hint = Suggestion.of(kind, FaultKinds.names());
                throw yaml.mistake(key, faults.indexOf(kind), "There is no kind of fault '" + kind + "'." + hint);
            }
        }
        return faults;
    }

    /** Returns a sentence for each entry that covers more, or less, than one bug. */
    public List<String> warnings() {
        List<String> lines = new ArrayList<>();
        for (Known known : entries) {
            Identity identity = known.identity;
            String subject = "The known finding " + known.name;
            for (String key : identity.symptoms()) {
                if (Identity.is(CrashKey.RELEASED_LINE, key)
                        || Identity.is(CrashKey.RELEASED_EXIT, key)
                        || key.endsWith("/order")) {
                    lines.add(subject + " has the broad symptom " + quoted(key) + ", which other bugs may share.");
                }
                if (key.equals(CrashScan.UNREAD_KEY)) {
                    lines.add(subject + " lists crashes that were not read, which cannot be accepted.");
                } else if (Identity.is(CrashKey.CODE_ONLY, key) && !identity.anyCause()) {
                    lines.add(subject
                            + " has only an exit code, which matches nothing without 'log' or 'any-cause: true'.");
                } else if (identity.faults().isEmpty()
                        && identity.onlyUnder() == null
                        && !identity.coversUnderAnyFault(key)) {
                    lines.add(
                            subject
                                    + " needs no fault, so it covers its symptoms under every fault; 'only-under' limits that.");
                }
            }
        }
        return lines.stream().distinct().toList();
    }

    /** Returns the entry that accepts a finding, once the user has given it a reason. */
    static String snippet(LocatedFinding located) throws IOException {
        Entry.Finding finding = located.finding();
        String name = finding.id();
        List<String> lines = new ArrayList<>(List.of(
                "reason: \"\"",
                finding.symptoms().stream()
                        .map(KnownFindings::quoted)
                        .collect(Collectors.joining(", ", "symptoms: [", "]")),
                "faults: " + finding.faults()));
        if (!finding.call().isEmpty()) {
            lines.add("call: " + quoted(finding.call()) + "   # '" + ANY_CALL + "' accepts it at every call");
        }
        if (finding.faults().isEmpty() && !Identity.is(CrashKey.SPECIFIC, finding.key()) && !alwaysFails(finding)) {
            List<String> struck = finding.details().struck();
            // The finding may be accepted again under other faults.
            name += struck.isEmpty()
                    ? "-no-fault"
                    : "-" + String.join("-", struck).replace(' ', '-');
            lines.add("only-under: " + struck + "   # delete this line to accept it under every fault");
        }
        if (Identity.is(CrashKey.CODE_ONLY, finding.key())) {
            lines.add("any-cause: false   # true accepts every crash that leaves only this exit code");
        }
        if (Files.exists(located.scenario())) {
            lines.add("reproduction:");
            Files.readAllLines(located.scenario()).forEach(line -> lines.add("  " + line));
        }
        return "\n" + name + ":\n" + String.join("\n", lines).indent(2);
    }

    /**
     * Returns whether a finding always shows. No replay could tell another bug from one that always shows, without
     * faults and with the store's own settings.
     */
    private static boolean alwaysFails(Entry.Finding finding) {
        Entry.Reproduction replayed = finding.reproduction();
        return replayed.plan().isEmpty()
                && replayed.failed() >= Math.max(2, replayed.replays())
                && finding.details().settings().isEmpty();
    }

    static String quoted(String text) {
        return text.chars()
                .mapToObj(c ->
                        c < ' ' || c > '~' ? "\\u%04x".formatted(c) : (c == '"' || c == '\\' ? "\\" : "") + (char) c)
                .collect(Collectors.joining("", "\"", "\""));
    }

    /** Returns the entries as they match runs whose secrets are masked. */
    KnownFindings masked(Secrets secrets) {
        return new KnownFindings(entries.stream()
                .map(one -> new Known(
                        one.name,
                        one.reason,
                        one.identity.masked(secrets),
                        secrets.blanked(one.log),
                        one.scenario,
                        one.reproduction))
                .toList());
    }

    /**
     * Returns the forms in which a masked log may appear. A secret is three asterisks in a log that was masked while it
     * was written, and one for each character in others.
     */
    private static List<String> forms(String log) {
        return List.of(log, log.replaceAll("\\*{4,}", "***"));
    }

    /** Returns the entries whose log text a run has. */
    KnownFindings loggedIn(Path run) throws IOException {
        List<Known> applying = new ArrayList<>(entries);
        Path nodes = new RunDirectory(run).nodes();
        String[] names = nodes.toFile().list();
        List<String> texts =
                applying.stream().flatMap(known -> forms(known.log).stream()).toList();
        List<String> unlogged = names == null ? texts : LogScan.unlogged(nodes, List.of(names), texts);
        applying.removeIf(known -> !known.log.isEmpty() && unlogged.containsAll(forms(known.log)));
        return new KnownFindings(applying);
    }

    public Map<String, Path> scenarios() {
        Map<String, Path> files = new LinkedHashMap<>();
        entries.forEach(known -> Optional.ofNullable(known.scenario).ifPresent(file -> files.put(known.name, file)));
        return files;
    }

    /** Returns the most specific entry that covers a failure. No entry covers crashes that were not read. */
    Optional<Known> covering(Identity.Failure failure) {
        return entries.stream()
                .filter(known ->
                        known.identity.covers(failure) && !failure.key().equals(CrashScan.UNREAD_KEY))
                .max(Comparator.comparing(
                                (Known known) -> known.identity.symptoms().contains(failure.key()))
                        .thenComparing(known -> !known.identity.call().isEmpty())
                        .thenComparing(known -> known.identity.faults().size()));
    }
}
