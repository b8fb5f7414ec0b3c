package dev.minos.cli.support;

/** An input file is unreadable or malformed; the message names file and line. Results in exit code 65. */
public final class UnreadableInputException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnreadableInputException(String sentence) {
        super(sentence);
    }
}
