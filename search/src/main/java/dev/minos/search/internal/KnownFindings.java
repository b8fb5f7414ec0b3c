package dev.minos.search.internal;

import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.scenario.internal.status.LogScan;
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

    /** @param log text that a node must have logged in the episode; may be empty */
    public record Known(
            String name,
            String reason,
            List<String> symptoms,
            List<String> faults,
            String log,
            @Nullable Path scenario) {}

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
        yaml.allowing(List.of("reason", "symptoms", "faults", "log", "scenario"));
        if (name.isBlank() || yaml.text("reason").isBlank()) {
            throw yaml.mistake(
                    "reason", "A known finding needs a name and a reason, such as a link to its bug report.");
        }
        if (yaml.texts("symptoms").stream().allMatch(String::isBlank)) {
            throw yaml.mistake("symptoms", "'symptoms' is empty. Copy it from the finding's known.yaml.");
        }
        List<String> faults = yaml.texts("faults");
        for (String kind : faults) {
            if (!FaultKinds.names().contains(kind) && !kind.startsWith("admin ")) {
                String hint = Suggestion.of(kind, FaultKinds.names());
                throw yaml.mistake("faults", faults.indexOf(kind), "There is no kind of fault '" + kind + "'." + hint);
            }
        }
        Path scenario = yaml.has("scenario") ? file.resolveSibling(yaml.text("scenario")) : null;
        if (scenario != null && !Files.isRegularFile(scenario)) {
            throw yaml.mistake("scenario", "There is no file " + scenario + ".");
        }
        String log = yaml.has("log") ? yaml.text("log") : "";
        return new Known(name, yaml.text("reason"), yaml.texts("symptoms"), faults, log, scenario);
    }

    /** Returns the entry that accepts a finding, once the user has given it a reason. */
    static String snippet(Entry.Finding finding) {
        String symptoms = finding.symptoms().stream().map(KnownFindings::quoted).collect(Collectors.joining(", "));
        return "\n" + finding.id() + ":\n  reason: \"\"\n  symptoms: [" + symptoms + "]\n  faults: " + finding.faults()
                + "\n";
    }

    private static String quoted(String text) {
        return text.chars()
                .mapToObj(c ->
                        c < ' ' || c > '~' ? "\\u%04x".formatted(c) : (c == '"' || c == '\\' ? "\\" : "") + (char) c)
                .collect(Collectors.joining("", "\"", "\""));
    }

    /** Returns the entries whose faults and log text a run has, the most specific first. */
    KnownFindings applyingTo(List<String> faults, Path run) throws IOException {
        List<Known> applying = new ArrayList<>(entries);
        applying.removeIf(known -> !faults.containsAll(known.faults));
        Path nodes = new RunDirectory(run).nodes();
        String[] names = nodes.toFile().list();
        List<String> texts = applying.stream().map(Known::log).toList();
        List<String> unlogged = names == null ? texts : LogScan.unlogged(nodes, List.of(names), texts);
        applying.removeIf(known -> !known.log.isEmpty() && unlogged.contains(known.log));
        applying.sort(Comparator.comparing(known -> -known.faults.size()));
        return new KnownFindings(applying);
    }

    public Map<String, Path> scenarios() {
        Map<String, Path> files = new LinkedHashMap<>();
        entries.forEach(known -> Optional.ofNullable(known.scenario).ifPresent(file -> files.put(known.name, file)));
        return files;
    }

    Optional<Known> listing(String symptom) {
        return entries.stream()
                .filter(known -> known.symptoms.contains(symptom))
                .findFirst();
    }

    /** Returns the symptoms that no entry lists. Known lost writes also explain the anomalies that they can cause. */
    List<FailureKind> without(List<FailureKind> symptoms) {
        boolean hasKnownLoss = symptoms.get(0).equals(FailureKind.LOST_WRITES)
                && listing(FailureKind.LOST_WRITES.key()).isPresent();
        return symptoms.stream()
                .filter(kind -> listing(kind.key()).isEmpty() && !(hasKnownLoss && kind.mayFollowLoss()))
                .toList();
    }
}
