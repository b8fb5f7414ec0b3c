package dev.minos.cli.support;

/** Wrong usage; the message is the one sentence that is shown. Results in exit code 64. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UsageException(String sentence) {
        super(sentence);
    }
}
