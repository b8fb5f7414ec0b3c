package dev.minos.search.finding;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.search.sweep.Phase;
import dev.minos.search.sweep.SweepFault;
import dev.minos.search.sweep.SweepRecord;
import dev.minos.search.sweep.Tour;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The file to which one invocation of a search appends. No other writes to it, so the directories of shards merge by
 * union.
 */
public record Journal(Path file) {
    private static final String DIRECTORY = "journals";
    private static final String SUFFIX = ".jsonl";
    private static final JsonSetter.Value REQUIRED = JsonSetter.Value.forValueNulls(Nulls.FAIL, Nulls.FAIL);

    private static final ObjectMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .withConfigOverride(String.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(List.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(Entry.Reproduction.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(Tour.Call.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(Phase.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(Phase.Kind.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(SweepFault.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(SweepRecord.Trial.class, type -> type.setSetterInfo(REQUIRED))
            .withConfigOverride(Conclusion.class, type -> type.setSetterInfo(REQUIRED))
            .build();

    /** The message names the file and the line. */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1L;

        Damaged(String message) {
            super(message);
        }
    }

    /** @param name unique among all invocations, and later ones sort last */
    public static Journal create(Path search, String name) throws IOException {
        return new Journal(Files.createDirectories(search.resolve(DIRECTORY)).resolve(name + SUFFIX));
    }

    public static boolean isSearch(Path directory) {
        return Files.isDirectory(directory.resolve(DIRECTORY));
    }

    /** Oldest first. */
    static List<Journal> in(Path search) throws IOException {
        if (!isSearch(search)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(search.resolve(DIRECTORY))) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .map(Journal::new)
                    .toList();
        }
    }

    /** The same in every copy of the directory. */
    String name() {
        return file.getFileName().toString();
    }

    public void append(Entry entry, MaskedText masked) throws IOException {
        Files.writeString(
                file,
                masked.json(JSON.writeValueAsString(entry)) + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /**
     * An incomplete last line is skipped: its search was killed, or is writing it.
     *
     * @throws Damaged if any other line is no entry
     */
    public void read(Consumer<Entry> entries) throws IOException {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            String line = lines.readLine();
            for (int number = 1; line != null; number++) {
                String next = lines.readLine();
                try {
                    Entry entry = line.isBlank() ? null : JSON.readValue(line, Entry.class);
                    if (entry != null) {
                        entries.accept(entry);
                    }
                } catch (JacksonException e) {
                    if (next != null) {
                        throw new Damaged(file + ":" + number + ": this line is not an entry of a search's journal.");
                    }
                }
                line = next;
            }
        }
    }
}
