package dev.minos.report.internal.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.internal.result.RunFiles;
import dev.minos.scenario.internal.result.RunVerdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code run.json}: what was run, with what, when.
 *
 * @param begunNanos when clients were started, on the run's clock
 * @param endedNanos when clients were told to stop, on the run's clock; 0 where nobody says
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
        List<ReadMode> readModes) {
    /** The only read modes of runs that declare none. */
    private static final List<String> LEGACY_MODES = List.of("consistent", "default", "stale");

    private static final String REGISTERS = "registers";

    /** A read mode as the system declares it. */
    public record ReadMode(String name, String guarantee, String role, boolean isBounded) {}

    public RunInfo {
        nodes = List.copyOf(nodes);
        readModes = List.copyOf(readModes);
    }

    public static RunInfo read(Path directory) throws IOException {
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        return of(RunFiles.object(directory.resolve("run.json")), name);
    }

    static RunInfo of(JsonNode json, String nameOfDirectory) {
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
                json.path("workload").asText(REGISTERS),
                json.path("readModes")
                        .valueStream()
                        .map(mode -> new ReadMode(
                                mode.path("name").asText(""),
                                mode.path("guarantee").asText(""),
                                mode.path("role").asText(""),
                                mode.has("maxStaleness")))
                        .toList());
    }

    public boolean isOfRegisters() {
        return workload.equals(REGISTERS);
    }

    public @Nullable ReadMode readMode(String name) {
        return readModes.stream()
                .filter(mode -> mode.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** The names in the order in which the system declares its read modes; other names follow alphabetically. */
    public List<String> ordered(Collection<String> names) {
        return Stream.concat(
                        declared().stream().filter(names::contains),
                        names.stream().sorted())
                .distinct()
                .toList();
    }

    /** The modes of a verdict in the same order. */
    public List<ModeResult> inOrder(RunVerdict verdict) {
        List<String> order =
                ordered(verdict.modes().stream().map(ModeResult::mode).toList());
        return verdict.modes().stream()
                .sorted(Comparator.comparingInt(mode -> order.indexOf(mode.mode())))
                .toList();
    }

    /** The position of a mode among the declared ones, strongest first; after them if it is not declared. */
    public int rank(String mode) {
        return declared().contains(mode) ? declared().indexOf(mode) : Integer.MAX_VALUE;
    }

    private List<String> declared() {
        return readModes.isEmpty()
                ? LEGACY_MODES
                : readModes.stream().map(ReadMode::name).toList();
    }
}
