package dev.minos.drivers.file;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.WriteMode;
import dev.minos.system.internal.spi.WriteModes;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.function.Function;

/** Reads {@code write-modes}. A mode is the file with some of its driver's keys changed, so no driver knows of modes. */
public final class WriteModeReader {
    public static final String KEY = "write-modes";

    private static final String GUARANTEE = "guarantee";
    private static final String DURABLE = "durable";
    /** The keys of any driver that decide how a write is sent, and what its response means. */
    private static final List<String> CHANGEABLE =
            List.of("requests", "errors", "url", "properties", "session", "client");

    private WriteModeReader() {}

    /** Empty if the file has none. */
    public static List<WriteMode> modes(YamlMap file, DriverKind kind, NodeShape node) {
        if (!file.has(KEY)) {
            return List.of();
        }
        YamlMap modes = file.map(KEY);
        if (modes.keys().isEmpty()) {
            throw file.mistake(KEY, "'" + KEY + "' is empty.");
        }
        if (kind.keys().contains("requests") && !file.has("requests")) {
            throw file.mistake(KEY, "Write modes need the read and the write of single keys, under 'requests'.");
        }
        return modes.keys().stream().map(name -> mode(file, name, kind, node)).toList();
    }

    private static WriteMode mode(YamlMap file, String name, DriverKind kind, NodeShape node) {
        YamlMap modes = file.map(KEY);
        if (!name.matches("[a-z0-9][a-z0-9_-]{0,31}")) {
            throw modes.mistake(
                    name,
                    "'" + name + "' is not a valid name for a write mode: use up to 32 lower-case letters, digits, '-'"
                            + " and '_'.");
        }
        List<String> changeable =
                CHANGEABLE.stream().filter(kind.keys()::contains).toList();
        YamlMap mode = modes.map(name).allowing(Fields.concat(List.of(GUARANTEE), changeable));
        if (!mode.has(GUARANTEE)) {
            throw modes.mistake(name, "The write mode '" + name + "' needs a 'guarantee': durable or none.");
        }
        String guarantee = Fields.word(mode, GUARANTEE, new String[] {DURABLE, "none"}, Function.identity(), null);
        if (mode.has("requests")) {
            mode.map("requests").allowing(List.of("write"));
        }
        if (mode.has("client")) {
            mode.map("client").allowing(List.of("command", "environment"));
        }
        Driver driver = kind.read(file.mergedWith(mode), node);
        return new WriteMode(new WriteModes.Mode(name, guarantee.equals(DURABLE)), driver);
    }
}
