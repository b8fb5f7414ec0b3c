package dev.minos.kv.backup;

import java.io.IOException;

/** The input is not a complete, intact backup. The message continues a sentence that begins with the file's name. */
public final class InvalidBackupException extends IOException {
    private static final long serialVersionUID = 1;

    InvalidBackupException(String message) {
        super(message);
    }
}
