package dev.minos.drivers.preflight;

import dev.minos.system.internal.spi.SystemFileException;

/** The store's responses do not fit its system file. The message names file and line. */
public final class DescriptionMismatchException extends SystemFileException {
    private static final long serialVersionUID = 1L;

    public DescriptionMismatchException(String message) {
        super(message);
    }
}
