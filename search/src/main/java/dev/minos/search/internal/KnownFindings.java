package dev.minos.search.internal;

import dev.minos.scenario.internal.failure.FailureKind;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        List<Known> applying = new ArrayList<>();
        for (Known known : entries) {
            if (faults.containsAll(known.faults) && (known.log.isEmpty() || isLogged(known.log, run))) {
                applying.add(known);
            }
        }
        applying.sort(Comparator.comparing(known -> -known.faults.size()));
        return new KnownFindings(applying);
    }

    private static boolean isLogged(String text, Path run) throws IOException {
        // A log need not be valid UTF-8, so bytes are compared.
        String bytes = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        try (Stream<Path> logs = Files.find(run, 3, (file, attributes) -> file.endsWith("node.log"))) {
            for (Path log : logs.toList()) {
                try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                    if (lines.anyMatch(line -> line.contains(bytes))) {
                        return true;
                    }
                }
            }
        }
        return false;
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
