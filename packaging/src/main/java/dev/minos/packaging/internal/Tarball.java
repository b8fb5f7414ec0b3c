package dev.minos.packaging.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.Deflater;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * A reproducible tar.gz with one top directory: the order, times, owners and modes of its entries do not depend on the
 * machine or the checkout. Belongs to one thread.
 */
final class Tarball {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final byte[] EMPTY = new byte[0];

    private record Entry(byte type, int mode, byte[] content, String link) {}

    private final SortedMap<String, Entry> entries = new TreeMap<>();
    private final String top;
    private final Instant time;

    Tarball(String top, Instant time) {
        this.top = top;
        this.time = time;
    }

    void add(String path, String text) {
        add(path, text.getBytes(UTF_8));
    }

    void add(String path, byte[] content) {
        put(path, new Entry(TarConstants.LF_NORMAL, 0644, content, ""));
    }

    void addExecutable(String path, byte[] content) {
        put(path, new Entry(TarConstants.LF_NORMAL, 0755, content, ""));
    }

    void addLink(String path, String target) {
        put(path, new Entry(TarConstants.LF_SYMLINK, 0777, EMPTY, target));
    }

    private void put(String path, Entry entry) {
        String name = top + "/" + path;
        if (entries.put(name, entry) != null) {
            throw new IllegalArgumentException(path + " is added twice");
        }
        for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            entries.putIfAbsent(name.substring(0, slash + 1), new Entry(TarConstants.LF_DIR, 0755, EMPTY, ""));
        }
    }

    void write(Path file) throws IOException {
        GzipParameters gzip = new GzipParameters();
        // Nearly all of it is jars, which are compressed already.
        gzip.setCompressionLevel(Deflater.BEST_SPEED);
        gzip.setBufferSize(BUFFER_BYTES);
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try (OutputStream out = Files.newOutputStream(part);
                TarArchiveOutputStream tar = new TarArchiveOutputStream(
                        new BufferedOutputStream(new GzipCompressorOutputStream(out, gzip), BUFFER_BYTES), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Map.Entry<String, Entry> named : entries.entrySet()) {
                tar.putArchiveEntry(header(named.getKey(), named.getValue()));
                tar.write(named.getValue().content());
                tar.closeArchiveEntry();
            }
        }
        Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    }

    private TarArchiveEntry header(String name, Entry entry) {
        TarArchiveEntry header = new TarArchiveEntry(name, entry.type());
        header.setMode(entry.mode());
        header.setSize(entry.content().length);
        header.setLinkName(entry.link());
        header.setLastModifiedTime(FileTime.from(time));
        header.setNames("root", "root");
        return header;
    }
}
