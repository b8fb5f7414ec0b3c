package dev.minos.kv.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

class NativeLibraryTest {
    @TempDir
    Path directory = Path.of("");

    @Test
    void aHomeThatCannotBeWrittenIsPassedOver() throws IOException {
        Path home = directory.resolve("home");
        Path unpacked = Objects.requireNonNull(NativeLibrary.unpacked(List.of(noDirectory(), home)));
        assertTrue(unpacked.startsWith(home), unpacked.toString());
        assertEquals(1, files(unpacked));
        assertEquals(unpacked, NativeLibrary.unpacked(List.of(home)), "it is not unpacked again");
    }

    @Test
    void withoutAnyHomeItIsLoadedAndNothingIsLeft() throws IOException {
        assertNull(NativeLibrary.unpacked(List.of(noDirectory())));
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        NativeLibrary.loadOnce(temporary);
        assertFalse(Files.exists(temporary));
        assertTrue(RocksDB.rocksdbVersion().getMajor() > 0);
    }

    /** What root cannot make a directory in, either. */
    private Path noDirectory() throws IOException {
        return Files.writeString(directory.resolve("file"), "").resolve("cache");
    }

    private static long files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.count();
        }
    }
}
