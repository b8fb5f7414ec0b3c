package dev.minos.report.internal.anomaly;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.html.Formats;

/** An operation in a few words. */
public final class OperationText {
    private OperationText() {}

    /** What was asked and what came back, without the key: {@code read → "v41"}. */
    public static String label(Operation op) {
        String outcome = outcome(op);
        return what(op) + (outcome.isEmpty() ? "" : ", " + outcome);
    }

    private static String what(Operation op) {
        return switch (op.f()) {
            case Operation.READ -> op.outcome() == Outcome.OK ? "read → " + Formats.value(op.result()) : "read";
            case Operation.WRITE -> "write " + Formats.value(op.argument());
            case Operation.DELETE -> "delete";
            case Operation.CAS -> "cas " + Formats.value(op.expected()) + " to " + Formats.value(op.argument());
            default ->
                Formats.visible(op.f(), Formats.VALUE_LENGTH)
                        + (op.argument() == null ? "" : " " + Formats.value(op.argument()))
                        + (op.result() == null ? "" : " → " + Formats.value(op.result()));
        };
    }

    static String outcome(Operation op) {
        return switch (op.outcome()) {
            case OK -> "";
            case INFO -> op.completedNanos() < 0 ? "never answered" : "outcome unknown";
            case FAIL -> op.actualKnown() ? "refused: it was " + Formats.value(op.actual()) : "failed";
        };
    }

    /** Whether it changes nothing: a read, a page, a watch. */
    static boolean reads(Operation op) {
        return op.f().equals(Operation.READ) || op.mode() != null;
    }

    static String took(Operation op) {
        return op.outcome() == Outcome.INFO || op.completedNanos() < 0 || op.invokedNanos() < 0
                ? ""
                : Formats.duration(op.completedNanos() - op.invokedNanos());
    }
}
