package dev.minos.kv.store;

import dev.minos.kv.store.state.NativeLibrary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/** Verifies the checksums of a snapshot's files, without changing or creating any. Any thread. */
public final class StoreCheck {
    private static final int OPEN_FILES = 32;
    private static final long CACHE_BYTES = 1 << 20;

    private StoreCheck() {}

    /**
     * Reads the manifest and every table of a RocksDB checkpoint.
     *
     * @throws DamagedStoreException if a file is missing, cut short or changed
     * @throws IOException for any other error, also if the whole snapshot was deleted before or during the check
     */
    public static void verify(Path snapshotDirectory) throws IOException {
        NativeLibrary.load();
        try {
            List<Path> tables = tables(snapshotDirectory);
            for (Path table : tables) {
                verifyTable(table);
            }
            verifyManifest(snapshotDirectory, tables);
        } catch (DamagedStoreException e) {
            if (!Files.isDirectory(snapshotDirectory)) {
                throw new NoSuchFileException(snapshotDirectory.toString());
            }
            throw e;
        }
    }

    private static List<Path> tables(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .sorted()
                    .toList();
        }
    }

    /** RocksDB's verification skips the partitions of the filter. Opening reads them, given a filter and a cache. */
    static void verifyTable(Path table) throws IOException {
        try (BloomFilter filter = new BloomFilter();
                LRUCache cache = new LRUCache(CACHE_BYTES, 0);
                Options options = new Options()
                        .setTableFormatConfig(new BlockBasedTableConfig()
                                .setFilterPolicy(filter)
                                .setBlockCache(cache));
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            reader.verifyChecksum();
        } catch (RocksDBException e) {
            throw failure(table, e);
        }
    }

    /**
     * Opening compares the tables' sizes with the manifest, but takes a manifest that was cut short for an older one. If
     * that still lists exactly these tables, it has lost nothing that matters.
     */
    private static void verifyManifest(Path directory, List<Path> tables) throws IOException {
        Path manifest = manifest(directory);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (Options listing = new Options();
                ColumnFamilyOptions family = new ColumnFamilyOptions();
                DBOptions options = new DBOptions().setMaxOpenFiles(OPEN_FILES)) {
            List<ColumnFamilyDescriptor> families = Stream.concat(
                            Stream.of(RocksDB.DEFAULT_COLUMN_FAMILY),
                            RocksDB.listColumnFamilies(listing, directory.toString()).stream()
                                    .skip(1))
                    .map(name -> new ColumnFamilyDescriptor(name, family))
                    .toList();
            try (RocksDB db = RocksDB.openReadOnly(options, directory.toString(), families, handles)) {
                Set<Path> listed = db.getLiveFilesMetaData().stream()
                        .map(table -> Path.of(directory.toString(), table.fileName()))
                        .collect(Collectors.toSet());
                if (!listed.equals(Set.copyOf(tables))) {
                    throw new DamagedStoreException(manifest + " is damaged: it does not list the tables beside it");
                }
            }
        } catch (RocksDBException e) {
            throw failure(manifest, e);
        }
    }

    private static Path manifest(Path directory) throws IOException {
        Path current = directory.resolve("CURRENT");
        if (Files.notExists(current)) {
            throw new DamagedStoreException(current + " is missing");
        }
        String name = Files.readString(current, StandardCharsets.ISO_8859_1);
        if (!name.matches("MANIFEST-\\d+\n")) {
            throw new DamagedStoreException(current + " is damaged: it names no manifest");
        }
        Path manifest = directory.resolve(name.strip());
        if (Files.notExists(manifest)) {
            throw new DamagedStoreException(manifest + ", which " + current + " names, is missing");
        }
        return manifest;
    }

    /** A changed byte can also look like a format that RocksDB does not know, so only errors of the system are not damage. */
    private static IOException failure(Path file, RocksDBException e) {
        Status status = e.getStatus();
        return status != null && status.getCode() == Status.Code.IOError
                ? new IOException(file + " cannot be read: " + e.getMessage(), e)
                : new DamagedStoreException(file + " is damaged: " + e.getMessage());
    }
}
