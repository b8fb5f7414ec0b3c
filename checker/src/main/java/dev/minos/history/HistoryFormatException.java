package dev.minos.history;

import java.io.IOException;

/** Thrown when a history file cannot be read. It names the file, the line and what was expected there. */
public final class HistoryFormatException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String file;
    private final long line;
    private final String problem;

    /** Creates the exception. {@code line} is counted from 1, and {@code problem} says what was expected there. */
    public HistoryFormatException(String file, long line, String problem) {
        super(file + ":" + line + ": " + problem);
        this.file = file;
        this.line = line;
        this.problem = problem;
    }

    /** Returns this error for another file, in whose place this one was read. */
    public HistoryFormatException in(String original) {
        return new HistoryFormatException(original, line, problem);
    }

    /** Returns the file, as it was given. */
    public String file() {
        return file;
    }

    /** Returns the message without the file and the line. */
    public String problem() {
        return problem;
    }

    /** Returns the line of the problem, counted from 1. */
    public long line() {
        return line;
    }
}
