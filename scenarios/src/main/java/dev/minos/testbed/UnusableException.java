package dev.minos.testbed;

import java.nio.file.Files;
import java.nio.file.Path;

/** The user has asked for something that cannot be run; the message is one sentence. */
public final class UnusableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnusableException(String sentence) {
        super(sentence);
    }

    /** The file, if it can be read. */
    static Path unlessReadable(Path file) {
        if (!Files.isReadable(file)) {
            throw new UnusableException("There is no file " + file + ".");
        }
        return file;
    }
}
