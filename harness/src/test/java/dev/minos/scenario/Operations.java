package dev.minos.scenario;

/** The operations of the built-in workloads by their words in a mix, such as {@code consistent-read}. */
public final class Operations {
    private Operations() {}

    public static OperationKind kind(String word) {
        return word.endsWith("-read")
                ? OperationKind.of("read").inMode(word.replaceFirst("-read$", ""))
                : OperationKind.of(word);
    }
}
