package dev.minos.checker.internal.invariant;

import dev.minos.history.History;
import java.util.stream.IntStream;

/** Thrown when a built-in model has the function of an operation, but cannot use its argument or its result. */
public final class UnfitDataException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final int index;
    private final boolean isOfResult;

    public UnfitDataException(int index, boolean isOfResult, String problem) {
        super(problem);
        this.index = index;
        this.isOfResult = isOfResult;
    }

    /** Returns the line of the data in the file of the history, or 0 if that is not known. */
    public long lineIn(History history) {
        return IntStream.range(0, history.size())
                .filter(op -> history.index(op) == index)
                .mapToLong(
                        op -> isOfResult && history.endedLine(op) > 0 ? history.endedLine(op) : history.invokedLine(op))
                .findFirst()
                .orElse(0);
    }
}
