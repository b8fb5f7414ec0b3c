package dev.minos.checker.internal.interpret;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.Trials;
import dev.minos.checker.txn.Isolation;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.IsolationResult;
import dev.minos.checker.txn.MalformedTransactionException;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.Format;
import dev.minos.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A check of isolation levels from the initial values that {@code --initial} or the format gives.
 *
 * @param notes what the user should know about the initial values
 * @param hints options that a second check has confirmed to explain a violation
 */
public record IsolationCheck(IsolationResult result, List<String> notes, List<String> hints) {
    /** @throws IllegalArgumentException if the initial value does not fit the model */
    public static IsolationCheck of(
            History history,
            Format format,
            TransactionModel model,
            List<IsolationLevel> levels,
            Duration timeout,
            @Nullable InitialOption initial) {
        long start = System.nanoTime();
        List<String> notes = new ArrayList<>();
        IsolationResult result = Isolation.check(
                history,
                model,
                levels,
                timeout,
                initial == null ? key -> defaultOf(format) : initial.ofTransactions(history, format, notes));
        boolean hint = initial == null
                && model == TransactionModel.RW_REGISTER
                && result.anomalyTypes().contains("unwritten-value")
                && holdsFromZero(
                        history,
                        levels,
                        Collections.min(List.of(
                                timeout, Trials.allowance(Trials.LEAST, Duration.ofNanos(System.nanoTime() - start)))));
        return new IsolationCheck(
                result,
                notes,
                hint
                        ? List.of("the initial value would explain this: with --initial 0 the history is valid")
                        : List.of());
    }

    /** What keys start as in a format. */
    private static @Nullable Object defaultOf(Format format) {
        return format == Format.PLUME ? 0L : null;
    }

    private static boolean holdsFromZero(History history, List<IsolationLevel> levels, Duration timeout) {
        try {
            IsolationResult trial = Isolation.check(history, TransactionModel.RW_REGISTER, levels, timeout, key -> 0);
            return trial.result(CheckOptions.defaults().ignoringDoubts()).validity() == Validity.VALID;
        } catch (MalformedTransactionException | OutOfMemoryError unconfirmed) {
            return false;
        }
    }
}
