package dev.minos.history.internal.text;

/** A mistake in the input whose line is known, but not its file. */
public final class BadInput extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long line;

    /** The line is counted from 1. */
    public BadInput(long line, String problem) {
        super(problem);
        this.line = line;
    }

    public long line() {
        return line;
    }

    /** A value for a message: one line of at most 60 characters. */
    public static String brief(String text) {
        String cut = text.length() <= 60 ? text : text.substring(0, 57) + "…";
        return cut.replaceAll("\\p{Cntrl}", " ");
    }
}
