package dev.minos.kv.store;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.minos.kv.fixture.SampleCommands;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksIterator;

/** Takes every kind of command through the codec and the store. {@code GuardTest} takes it through the guard. */
final class CommandKindsTest {
    private static final HexFormat HEX = HexFormat.of();

    private final Map<String, Command> samples = SampleCommands.byName(new Session("c", 2));

    @Test
    void everyKindHasASample() {
        assertEquals(
                Set.of(Command.class.getPermittedSubclasses()),
                samples.values().stream().map(Command::getClass).collect(toSet()));
    }

    /** Logs hold these bytes, so a recorded line never changes. */
    @Test
    void everyCommandHasItsRecordedBytes() throws IOException {
        Properties recorded = new Properties();
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("commands.properties"))) {
            recorded.load(in);
        }
        Map<String, String> encoded = new TreeMap<>();
        samples.forEach((name, command) -> encoded.put(name, HEX.formatHex(CommandCodec.encode(command))));
        assertEquals(recorded, encoded);
        for (Command command : samples.values()) {
            byte[] bytes = CommandCodec.encode(command);
            Command decoded = CommandCodec.decode(bytes);
            assertEquals(command.getClass(), decoded.getClass());
            assertArrayEquals(bytes, CommandCodec.encode(decoded));
        }
    }

    @Test
    void everyKindButTheBarrierHasAnEffect(@TempDir Path directory) throws IOException {
        // A client's sequence number would be recorded even if its command did nothing.
        Map<String, Command> effective = SampleCommands.byName(null);
        effective.remove("barrier");
        effective.remove("consul-renew"); // The store has no session to renew.
        try (StoreMemory memory = StoreMemory.of(StoreMemory.DEFAULT_BYTES)) {
            String idle = stateAfter(new Command.Barrier(), directory.resolve("barrier"), memory);
            for (var sample : effective.entrySet()) {
                String state = stateAfter(sample.getValue(), directory.resolve(sample.getKey()), memory);
                assertNotEquals(idle, state, sample.getKey());
            }
        }
    }

    /** Returns the records of a store that had one key on a lease before the command. */
    private static String stateAfter(Command command, Path directory, StoreMemory memory) throws IOException {
        try (Store store = Store.open(directory, StoreLimits.DEFAULT, memory)) {
            Change leased =
                    new Change(new byte[] {SampleCommands.KEY}, new byte[0], Change.NEVER, SampleCommands.LEASE);
            store.apply(new Position(1, 1), new Command.GrantLease(1000, 0, "", 0, 1, null));
            store.apply(new Position(1, 2), new Command.Write(List.of(leased), List.of(), null));
            store.apply(new Position(1, 3), command);
            StringBuilder state = new StringBuilder();
            try (RocksIterator records = store.db().newIterator()) {
                for (records.seekToFirst(); records.isValid(); records.next()) {
                    state.append(HEX.formatHex(records.key())).append('=');
                    state.append(HEX.formatHex(records.value())).append(';');
                }
            }
            return state.append(store.quotaBytes()).toString();
        }
    }
}
