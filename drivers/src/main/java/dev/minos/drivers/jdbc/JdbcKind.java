package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.ModeReader;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.Routing;
import dev.minos.system.Port;
import dev.minos.system.ReadMode;
import dev.minos.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code driver: jdbc}. */
public final class JdbcKind {
    public static final DriverKind KIND = new DriverKind(
            "jdbc",
            List.of("url", "properties", "setup", "session", "status", "modes", "transactions", "requests", "errors"),
            List.of(Port.client("sql")),
            JdbcKind::read);

    private JdbcKind() {}

    private static Driver read(YamlMap file, NodeShape node) {
        Database database = new Database(file, node.placeholders());
        Map<String, Mode> settings = Fields.named(file, "modes", name -> Mode.read(file.map("modes"), name));
        if (settings.isEmpty()) {
            throw file.mistake(
                    "modes", "List at least one mode, as in 'modes: {serializable: {guarantee: serializable}}'.");
        }
        if (!file.has("requests") && !file.has("transactions")) {
            throw file.mistake("driver", "Give the statements under 'transactions', 'requests' or both.");
        }
        return new JdbcDriver(
                database,
                Sql.optional(file, "setup"),
                JdbcStatus.Queries.read(file),
                modes(file.map("modes")),
                Routing.read(file.map("modes")),
                settings,
                file.has("requests") ? KeyStatements.read(file) : null,
                file.has("transactions") ? TransactionStatements.read(file) : null,
                ErrorRules.read(file));
    }

    /** Scenarios need a strongest mode, and few databases claim linearizability; the first without a role is it. */
    private static List<ReadMode> modes(YamlMap yaml) {
        List<ReadMode> modes = new ArrayList<>(ModeReader.modes(yaml));
        if (ReadMode.withRole(modes, ReadMode.Role.STRONGEST).isEmpty()) {
            modes.stream()
                    .filter(mode -> mode.role() == ReadMode.Role.OTHER
                            && !yaml.map(mode.name()).has("role"))
                    .findFirst()
                    .ifPresent(first -> {
                        modes.remove(first);
                        modes.add(0, new ReadMode(first.name(), first.guarantee(), ReadMode.Role.STRONGEST));
                    });
        }
        return List.copyOf(modes);
    }
}
