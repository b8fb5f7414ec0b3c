package dev.minos.report.internal.anomaly;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.html.Formats;
import java.util.List;
import java.util.Set;

/** An operation in a few words. */
public final class OperationText {
    private static final Set<String> QUERIES = Set.of(Operation.READ, "page", "watch");

    private OperationText() {}

    /** What was asked and what came back, without the key: {@code read → "v41"}. */
    public static String label(Operation op) {
        return label(op, Formats.VALUE_LENGTH);
    }

    /** The same with values of up to {@code limit} characters. */
    static String label(Operation op, int limit) {
        String outcome = outcome(op);
        return what(op, limit) + (outcome.isEmpty() ? "" : ", " + outcome);
    }

    /** The same without the outcome. */
    public static String what(Operation op, int limit) {
        if (op.f().equals("txn") && repeatsSteps(op)) {
            return "txn " + Formats.value(op.result(), limit);
        }
        String f = Formats.visible(op.f(), Formats.VALUE_LENGTH);
        String argument = Formats.value(op.argument(), limit);
        String result = Formats.value(op.result(), limit);
        String request = op.argument() == null ? f : f + " " + argument;
        // Jepsen's responses repeat the argument.
        boolean hasResult = op.result() != null && !op.result().equals(op.argument());
        return switch (op.f()) {
            case Operation.READ -> op.outcome() == Outcome.OK ? request + " → " + result : request;
            case Operation.WRITE -> "write " + argument + (hasResult ? " → " + result : "");
            case Operation.CAS -> "cas " + Formats.value(op.expected(), limit) + " to " + argument;
            default -> hasResult ? request + " → " + result : request;
        };
    }

    /** Whether the response is the request's list of steps with the reads filled in. */
    private static boolean repeatsSteps(Operation op) {
        return op.argument() instanceof List<?> asked
                && op.result() instanceof List<?> done
                && asked.size() == done.size()
                && done.stream().allMatch(step -> step instanceof List<?> parts && parts.size() == 3);
    }

    static String outcome(Operation op) {
        return switch (op.outcome()) {
            case OK -> "";
            case INFO ->
                op.completedNanos() < 0 && op.invokedNanos() >= 0 ? "indeterminate (no response)" : "indeterminate";
            case FAIL ->
                op.actualKnown()
                        ? "mismatch: found " + Formats.value(op.actual())
                        : op.refused() ? op.f().equals(Operation.CAS) ? "mismatch" : "rejected" : "failed";
        };
    }

    /** Whether it changes nothing: a read, a page, a watch. A mode does not tell, since transactions have one too. */
    static boolean reads(Operation op) {
        return QUERIES.contains(op.f());
    }

    static String took(Operation op) {
        return op.outcome() == Outcome.INFO || op.completedNanos() < 0 || op.invokedNanos() < 0
                ? ""
                : Formats.duration(op.completedNanos() - op.invokedNanos());
    }
}
