package dev.minos.history.internal.column;

/** Why the reader gave an operation its outcome. */
public enum Ground {
    /** The file states it. */
    STATED,
    /** The file states none, so the operation is ok, or indeterminate if it has an error. */
    ASSUMED,
    /** The operation failed because its outcome is the flag {@code false}. */
    FLAG,
    /** A rule of {@code --field} says so. */
    RULED,
    /** A rule of {@code --field} says that the key was absent. */
    ABSENT;

    private static final Ground[] ALL = values();

    public boolean isRuled() {
        return this == RULED || this == ABSENT;
    }

    public static Ground of(int ordinal) {
        return ALL[ordinal];
    }
}
