package dev.minos.kv.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoreCheckTest {
    @TempDir
    Path directory;

    private Path snapshot;

    @BeforeEach
    void takeASnapshotOfTwoTables() throws IOException {
        try (StoreMemory memory = StoreMemory.of(StoreMemory.DEFAULT_BYTES);
                Store store = Store.open(directory.resolve("live"), StoreLimits.DEFAULT, memory)) {
            for (int index = 1; index <= 2; index++) {
                List<Change> puts = IntStream.range(0, 200)
                        .mapToObj(i -> Change.put(("key" + i).getBytes(UTF_8), ("value" + i).getBytes(UTF_8)))
                        .toList();
                store.apply(new Position(1, index), new Command.Write(puts, List.of(), null));
                store.checkpoint(new Position(1, index), directory.resolve("snapshot" + index));
            }
        }
        snapshot = directory.resolve("snapshot2");
    }

    @Test
    void aSoundSnapshotPassesAndStaysAsItWas() throws IOException {
        List<String> before = contents();
        StoreCheck.verify(snapshot);
        assertEquals(before, contents());
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", "MANIFEST", "CURRENT"})
    void aFlippedBitIsDamage(String kind) throws IOException {
        Path file = file(kind);
        byte[] sound = Files.readAllBytes(file);
        for (int at = 0; at < sound.length; at += 1 + sound.length / 100) {
            byte[] changed = sound.clone();
            changed[at] ^= 1;
            Files.write(file, changed);
            assertDamaged(file, "byte " + at + " of " + sound.length);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", "MANIFEST", "CURRENT"})
    void aShortOrMissingFileIsDamage(String kind) throws IOException {
        Path file = file(kind);
        byte[] sound = Files.readAllBytes(file);
        for (int length : new int[] {sound.length * 3 / 4, sound.length / 2, 0}) {
            Files.write(file, Arrays.copyOf(sound, length));
            assertDamaged(file, length + " bytes");
        }
        Files.delete(file);
        assertDamaged(file, "deleted");
    }

    @Test
    void aSnapshotThatIsGoneIsNotDamaged() {
        assertThrows(NoSuchFileException.class, () -> StoreCheck.verify(directory.resolve("gone")));
    }

    private void assertDamaged(Path file, String how) {
        String message =
                String.valueOf(assertThrows(DamagedStoreException.class, () -> StoreCheck.verify(snapshot), how)
                        .getMessage());
        assertTrue(message.contains(file.toString()), how + ": " + message);
    }

    private Path file(String kind) throws IOException {
        try (Stream<Path> files = Files.list(snapshot)) {
            return files.filter(file -> String.valueOf(file.getFileName()).contains(kind))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }

    private List<String> contents() throws IOException {
        List<String> contents = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(snapshot)) {
            for (Path path : tree.sorted().toList()) {
                contents.add(path + " " + Files.size(path) + " " + Files.getLastModifiedTime(path));
            }
        }
        return contents;
    }
}
