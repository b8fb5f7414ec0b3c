package dev.minos.scenario.internal.execute;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/**
 * An earlier state of a file that takes the file's place for a while. The file does not belong to Minos, and a process that
 * Minos cannot see may write to it.
 *
 * @param original where the file is kept meanwhile. Its name begins with the file's, so that it is found if Minos is killed
 */
record StandIn(Path file, Path earlier, Path original) {
    static StandIn place(Path file, Path earlier) throws IOException {
        String name = file.getFileName() + ".minos-" + UUID.randomUUID();
        Path copy = file.resolveSibling(name + ".earlier");
        OutsideFiles.copy(earlier, copy);
        Path original = Files.createLink(file.resolveSibling(name + ".original"), file);
        Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
        return new StandIn(file, earlier, original);
    }

    /** Puts the file back, with what was appended to its stand-in. */
    void remove() throws IOException {
        if (!Files.exists(file)) {
            Files.move(original, file, StandardCopyOption.ATOMIC_MOVE);
            return;
        }
        long length = Files.size(earlier);
        long difference = Files.mismatch(earlier, file);
        boolean hasOnlyGrown = difference < 0 || difference == length;
        try (InputStream standIn = Files.newInputStream(file);
                OutputStream end = Files.newOutputStream(original, StandardOpenOption.APPEND)) {
            Files.move(original, file, StandardCopyOption.ATOMIC_MOVE);
            if (hasOnlyGrown) {
                standIn.skipNBytes(length);
                standIn.transferTo(end);
            }
        }
    }
}
