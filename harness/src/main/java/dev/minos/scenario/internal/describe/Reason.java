package dev.minos.scenario.internal.describe;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Error messages for users. */
public final class Reason {
    private Reason() {}

    /** Returns the exception's message. Some file exceptions give only the file's name. */
    public static String of(Throwable exception) {
        if (exception instanceof FileSystemException trouble && trouble.getReason() == null) {
            return trouble.getFile() + what(trouble);
        }
        String message = exception.getMessage();
        return message == null ? exception.getClass().getSimpleName() : message.strip();
    }

    private static String what(FileSystemException trouble) {
        if (trouble instanceof AccessDeniedException) {
            return " is not accessible: permission denied.";
        }
        return trouble instanceof NoSuchFileException
                ? " does not exist."
                : " cannot be used: " + trouble.getClass().getSimpleName() + ".";
    }
}
