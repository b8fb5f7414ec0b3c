package dev.minos.history.internal.text;

import java.util.List;

/**
 * The limits of one record (a line, event or row), chosen so that exceeding them is detected within a heap of 256 MB. The
 * number of records has no limit. docs/reference/history-format.md states the same numbers.
 */
public final class Limits {
    /** In bytes for formats read by line, otherwise in characters. */
    public static final int RECORD_LENGTH = 32 << 20;

    public static final int VALUES = 2_000_000;
    public static final int DEPTH = 500;
    /** The cells of a row. A spreadsheet may save all of its columns. */
    public static final int CELLS = 16_384;

    /** The names that the records of a table have. Each name costs passes over all records, also those that lack it. */
    public static final int FIELDS = 1_024;

    /** Converting a number takes quadratic time. */
    public static final int NUMBER_LENGTH = 1000;

    public static final String TOO_LONG = "a line or event is longer than the limit of 32 MiB";
    public static final String TOO_MANY_VALUES = "an event has more values than the limit of " + VALUES;
    public static final String TOO_MANY_FIELDS = "the records have more names of fields than the limit of " + FIELDS
            + "; remove those that the check does not need";
    public static final String TOO_DEEP = "values are nested deeper than the limit of " + DEPTH + " levels";
    public static final String NUMBER_TOO_LONG = "a number is longer than the limit of " + NUMBER_LENGTH + " digits";

    private Limits() {}

    /** Whether a parser failed on a limit rather than on the syntax. */
    public static boolean isExceeded(RuntimeException e) {
        return List.of(TOO_LONG, TOO_MANY_VALUES, TOO_DEEP, NUMBER_TOO_LONG).contains(String.valueOf(e.getMessage()));
    }
}
