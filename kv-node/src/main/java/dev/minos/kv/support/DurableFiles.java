package dev.minos.kv.support;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Properties;

/** Makes files survive a power failure. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Reads what {@link #replace(Path, String, Properties)} has written. Every failure names the file. */
    public static Properties readProperties(Path file) throws FileSystemException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
        } catch (IOException e) {
            throw new FileSystemException(file.toString(), null, Reasons.withoutFile(e));
        } catch (IllegalArgumentException e) {
            throw new FileSystemException(file.toString(), null, "the text has a malformed escape sequence");
        }
        return properties;
    }

    /** Replaces the file in one step, by way of its sibling {@code unfinished}. */
    public static void replace(Path file, String unfinished, Properties properties) throws IOException {
        StringWriter text = new StringWriter();
        properties.store(text, null);
        replace(file, unfinished, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    public static void replace(Path file, String unfinished, byte[] content) throws IOException {
        Path draft = Files.write(file.resolveSibling(unfinished), content);
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        // Or the new name is lost with the power.
        sync(file.toAbsolutePath().resolveSibling("."));
    }

    /** Ratis interrupts its threads when a role ends. Unlike a {@code FileChannel}, this channel does not fail then. */
    public static void sync(Path fileOrDirectory) throws IOException {
        try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(fileOrDirectory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
