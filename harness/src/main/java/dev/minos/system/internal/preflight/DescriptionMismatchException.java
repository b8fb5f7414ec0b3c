package dev.minos.system.internal.preflight;

import java.io.IOException;

/** The store's responses do not fit its system file. The message names file and line; the exit code is 65. */
public final class DescriptionMismatchException extends IOException {
    private static final long serialVersionUID = 1L;

    public DescriptionMismatchException(String message) {
        super(message);
    }
}
