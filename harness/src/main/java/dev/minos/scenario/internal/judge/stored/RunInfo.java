package dev.minos.scenario.internal.judge.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.minos.fault.internal.support.Durations;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Load;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.scenario.internal.describe.workload.RegisterWorkload;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of any release's {@code run.json}: what was run, on which system, and when. A component whose field is
 * absent or of another type is zero or empty. The fields that a check depends on are read by methods, which throw
 * {@link IllegalArgumentException} instead.
 *
 * @param begunNanos when clients were started, on the run's clock
 * @param endedNanos when clients were told to stop, on the run's clock; 0 if that was not recorded
 */
public record RunInfo(
        String scenario,
        String description,
        String suite,
        String seed,
        String system,
        String network,
        List<String> nodes,
        int clients,
        String started,
        long begunNanos,
        long endedNanos,
        long millis,
        String java,
        String version,
        String command,
        String workload,
        List<DeclaredMode> readModes,
        JsonNode json) {
    /** The read modes of a run that declares none. */
    private static final List<String> LEGACY_MODES = List.of("consistent", "default", "stale");

    /** A read mode as the file spells it. This release may not know its guarantee or role. */
    public record DeclaredMode(String name, String guarantee, String role, boolean isBounded) {}

    public RunInfo {
        nodes = List.copyOf(nodes);
        readModes = List.copyOf(readModes);
    }

    public static RunInfo read(Path directory) throws IOException {
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        return of(RunFiles.object(new RunDirectory(directory).run()), name);
    }

    /** Reads the file of a run that has just ended. The result has only the run's name if the file cannot be read. */
    public static RunInfo of(RunResult result) {
        try {
            return read(result.directory());
        } catch (IOException e) {
            return named(result.scenario().name());
        }
    }

    /** Returns the information for a history without the files of a run, which has only a name. */
    public static RunInfo named(String name) {
        return of(MissingNode.getInstance(), name);
    }

    private static RunInfo of(JsonNode json, String nameOfDirectory) {
        return new RunInfo(
                json.path("scenario").asText(nameOfDirectory),
                json.path("description").asText(""),
                json.path("suite").asText(""),
                json.path("seed").asText(""),
                json.path("system").asText(""),
                json.path("network").asText(""),
                RunFiles.texts(json.path("nodes")),
                json.path("clients").asInt(),
                json.path("started").asText(""),
                json.path("begun").asLong(),
                json.path("ended").asLong(),
                json.path("millis").asLong(),
                json.path("java").asText(""),
                json.path("version").asText(""),
                json.path("command").asText(""),
                json.path("workload").asText(RegisterWorkload.KIND.word()),
                RunFiles.values(json.path("readModes"))
                        .map(mode -> new DeclaredMode(
                                mode.path("name").asText(""),
                                mode.path("guarantee").asText(""),
                                mode.path("role").asText(""),
                                mode.has("maxStaleness")))
                        .toList(),
                json);
    }

    /** Returns whether Minos wrote the file. Other tools write a {@code run.json} too. */
    boolean isOurs() {
        JsonNode expected = json.path("expectations");
        if (json.path("modes").isArray()) {
            return expected.isObject();
        }
        expected.forEach(word -> RunFiles.named(word, Expectation.ANY));
        return expected.isObject() && !expected.isEmpty();
    }

    Map<String, Expectation> expectations() {
        Map<String, Expectation> byMode = new LinkedHashMap<>();
        RunFiles.forEachField(
                json.path("expectations"), (mode, word) -> byMode.put(mode, RunFiles.named(word, Expectation.ANY)));
        return byMode;
    }

    /** Returns the modes that the run checks, in its order. */
    List<String> modes() {
        return Stream.concat(RunFiles.texts(json.path("modes")).stream(), expectations().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the number of nodes. A file may give that number in place of their names. */
    public int clusterSize() {
        return json.path("nodes").asInt(nodes.size());
    }

    /** Returns the greatest number of rounds that the plan was to run. */
    public int rounds() {
        return json.path("rounds").asInt(1);
    }

    /** Returns the failure that the run was meant to reproduce, or null if its scenario names none. */
    public @Nullable String symptom() {
        return json.path("symptom").textValue();
    }

    /** Returns the directory in which Minos was started; empty in the runs of earlier releases. */
    public String directory() {
        return json.path("directory").asText("");
    }

    public long seedNumber() {
        return json.path("seed").asLong();
    }

    /**
     * Returns the load at which the clients ran, or the scenario's stated load if the run did not end and so recorded
     * none.
     */
    public @Nullable Load load(@Nullable Load stated) {
        int percent = json.path("loadPercent").asInt();
        return stated == null || percent < 1 || percent > 100 ? stated : new Load(percent, percent);
    }

    public boolean isInNamespaces() {
        return network.equals("namespace");
    }

    /**
     * Returns the workload, for checking the history again. Its clients are placeholders that use the run's modes.
     *
     * @throws IllegalStateException with a message for the user, if the workload is not on the class path or rejects
     *     the recorded settings
     */
    Workload recordedWorkload() {
        WorkloadKind kind = WorkloadKinds.load().require(workload);
        if (!json.path("settings").isEmpty()) {
            try {
                kind = WorkloadReader.configured(
                        kind, YamlMap.parse("settings", json.path("settings").toString()));
            } catch (FileMistakeException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        }
        Map<String, String> levels = new HashMap<>();
        json.path("levels")
                .properties()
                .forEach(level -> levels.put(level.getKey(), level.getValue().asText()));
        Map<OperationKind, Integer> mix = new HashMap<>();
        kind.operations().forEach(name -> mix.put(OperationKind.of(name), 1));
        for (String name : kind.modalOperations()) {
            modes().forEach(mode -> mix.put(OperationKind.of(name).inMode(mode), 1));
        }
        List<ClientGroup> groups = List.of(new ClientGroup(1, 0, mix));
        Map<String, Duration> bounds = new HashMap<>();
        json.path("maxStaleness")
                .properties()
                .forEach(bound -> bounds.put(
                        bound.getKey(), Durations.parse(bound.getValue().asText())));
        return new Workload(
                kind, json.path("keys").asInt(1), Duration.ofSeconds(1), groups, levels, systemModes(), bounds);
    }

    /** Returns the read modes that the run's system declared; the standard ones in runs of release 0.1.0. */
    public List<ReadMode> systemModes() {
        List<ReadMode> modes = new ArrayList<>();
        for (JsonNode mode : json.path("readModes")) {
            Guarantee claim = Arrays.stream(Guarantee.values())
                    .filter(guarantee ->
                            guarantee.text().equals(mode.path("guarantee").asText()))
                    .findFirst()
                    .orElse(Guarantee.NONE);
            ReadMode.Role role =
                    ReadMode.Role.referredToBy(mode.path("role").asText()).orElse(ReadMode.Role.OTHER);
            Duration bound = mode.has("maxStaleness")
                    ? Durations.parse(mode.path("maxStaleness").asText())
                    : null;
            modes.add(new ReadMode(mode.path("name").asText(), claim, role, bound));
        }
        return modes.isEmpty() ? ReadMode.STANDARD : modes;
    }

    /** Returns where the mode's staleness bound comes from, as a phrase. */
    public String boundSource(String mode) {
        if (json.path("maxStaleness").has(mode)) {
            return "the scenario's max-staleness";
        }
        String setBy =
                leaseOption().map(option -> ", from the scenario's " + option).orElse("");
        return isBoundByLease(mode) ? "the nodes' lease" + setBy : "the system's claim";
    }

    private Optional<String> leaseOption() {
        return Stream.of("leader-lease", "election-timeout")
                .filter(RunFiles.texts(json.path("nodeOptions"))::contains)
                .findFirst();
    }

    private boolean isBoundByLease(String mode) {
        return system.equals("minos") && !json.path("maxStaleness").has(mode);
    }

    /** Returns the word for the mode's staleness bound in a sentence. */
    public String boundName(String mode) {
        return isBoundByLease(mode) ? "lease" : "bound";
    }

    /**
     * Returns a sentence such as "no default read was staler than the 6 s lease (set by the scenario's leader-lease)".
     */
    public String boundSentence(String mode, StalenessBound bound) {
        String subject = switch (bound.status()) {
            case HOLDS -> "no";
            case VIOLATED -> "a";
            case UNKNOWN, UNCHECKED -> "it is unknown whether a";
        };
        String source = isBoundByLease(mode)
                ? leaseOption()
                        .map(option -> " (set by the scenario's " + option + ")")
                        .orElse("")
                : " (" + boundSource(mode) + ")";
        return subject + " " + mode + " read was staler than the " + seconds(bound.limit()) + " " + boundName(mode)
                + source;
    }

    /** Formats a bound without rounding, such as "2.1 s". */
    public static String seconds(Duration limit) {
        return BigDecimal.valueOf(limit.toNanos(), 9).stripTrailingZeros().toPlainString() + " s";
    }

    public boolean isOfRegisters() {
        return workload.equals(RegisterWorkload.KIND.word());
    }

    public @Nullable DeclaredMode readMode(String name) {
        return readModes.stream()
                .filter(mode -> mode.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the names in the order in which the system declares its read modes; other names follow alphabetically.
     */
    public List<String> ordered(Collection<String> names) {
        return Stream.concat(
                        declared().stream().filter(names::contains),
                        names.stream().sorted())
                .distinct()
                .toList();
    }

    /** Returns the modes of a verdict in the order of {@link #ordered}. */
    public List<ModeResult> inOrder(RunVerdict verdict) {
        List<String> order =
                ordered(verdict.modes().stream().map(ModeResult::mode).toList());
        return verdict.modes().stream()
                .sorted(Comparator.comparingInt(mode -> order.indexOf(mode.mode())))
                .toList();
    }

    /** Returns the position of a mode among the declared ones, strongest first. An undeclared mode comes last. */
    public int rank(String mode) {
        return declared().contains(mode) ? declared().indexOf(mode) : Integer.MAX_VALUE;
    }

    private List<String> declared() {
        return readModes.isEmpty()
                ? LEGACY_MODES
                : readModes.stream().map(DeclaredMode::name).toList();
    }
}
