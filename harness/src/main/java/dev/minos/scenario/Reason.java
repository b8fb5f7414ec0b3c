package dev.minos.scenario;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Why something could not be done, for people. */
public final class Reason {
    private Reason() {}

    /** What the exception says. Some of those about files name the file and nothing else. */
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
