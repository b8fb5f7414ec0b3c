package dev.minos.search;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.search.generate.Repertoire;
import dev.minos.system.ReadMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The built-in scenarios from which a {@link Repertoire} takes its clients. They are read from their files, because their
 * module depends on this one.
 */
public final class BuiltIn {
    private static final Map<String, Scenario> LOADED = new ConcurrentHashMap<>();

    private BuiltIn() {}

    /** The scenario with the standard read modes in place of their roles. */
    public static Optional<Scenario> scenario(String name) {
        return Optional.of(LOADED.computeIfAbsent(name + ".yaml", BuiltIn::read));
    }

    private static Scenario read(String file) {
        try {
            String text = Files.readString(Path.of("../scenarios/builtin", file));
            for (ReadMode mode : ReadMode.STANDARD) {
                text = text.replace(mode.role().text(), mode.name());
            }
            return ScenarioFile.parse(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
