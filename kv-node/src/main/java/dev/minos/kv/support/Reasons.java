package dev.minos.kv.support;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Puts exceptions into words for an operator. Java's message for the common file errors is only the path. */
public final class Reasons {
    private Reasons() {}

    /** For a sentence that already names the file. */
    public static String withoutFile(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "no such file";
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return "a file of that name already exists";
        }
        if (failure instanceof CharacterCodingException) {
            return "the text is not UTF-8";
        }
        String reason = failure instanceof FileSystemException ofFile ? ofFile.getReason() : failure.getMessage();
        return reason == null ? failure.toString() : reason;
    }

    /** The message of the innermost cause, with its file if it has one. */
    public static String ofRootCause(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof FileSystemException ofFile) {
            return ofFile.getFile() + ": " + withoutFile(ofFile);
        }
        if (cause instanceof IOException other) {
            return withoutFile(other);
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
