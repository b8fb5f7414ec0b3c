package dev.minos.drivers.preflight;

/** Makes text that came from a store safe to print on one line. */
public final class Excerpt {
    private static final int MAX_CHARACTERS = 600;
    private static final int MAX_RECORDED = 200;

    private Excerpt() {}

    /** The start of the text, with control characters escaped. */
    public static String of(String text) {
        return of(text, MAX_CHARACTERS);
    }

    private static String of(String text, int limit) {
        StringBuilder line = new StringBuilder();
        text.codePoints().limit(limit).forEach(c -> {
            if (c == '\n') {
                line.append("\\n");
            } else if (Character.isISOControl(c)) {
                line.append("\\x%02x".formatted(c));
            } else {
                line.appendCodePoint(c);
            }
        });
        int length = text.codePointCount(0, text.length());
        return length > limit ? line + "... (" + length + " characters)" : line.toString();
    }

    /** An HTTP error as a run records it, which may happen for every operation. */
    public static String ofError(int status, String body) {
        String text = body.strip();
        int limit = MAX_RECORDED;
        // Secrets are masked later, and half of one would not be recognized, so the text ends before a word.
        int[] start = text.codePoints().limit(limit + 1L).toArray();
        while (limit > 0 && limit < start.length && " \n\"".indexOf(start[limit]) < 0) {
            limit--;
        }
        return "HTTP " + status + (text.isEmpty() ? "" : ": " + of(text, limit));
    }

    /** A body, after its status code if the protocol has one. */
    public static String ofResponse(int status, String body) {
        return (status < 0 ? "" : "HTTP " + status + " ") + (body.isEmpty() ? "(empty body)" : of(body));
    }
}
