package dev.minos.cli.check;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.interpret.InitialOption;
import dev.minos.checker.internal.interpret.IsolationCheck;
import dev.minos.checker.internal.interpret.ModelChoice;
import dev.minos.checker.internal.interpret.Recognition;
import dev.minos.checker.txn.Bank;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.IsolationResult;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.Format;
import dev.minos.history.History;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The options that choose and set up a check of transactions.
 *
 * @param levels empty for the default
 */
public record TransactionChoice(List<IsolationLevel> levels, Bank.Options bank) {
    /** No such option was given. */
    public static final TransactionChoice DEFAULTS = new TransactionChoice(List.of(), Bank.Options.defaults());

    /** The names for {@code --model}. */
    public static final List<String> MODELS = List.of("list-append", "rw-register", "bank");

    private static final String BANK = "bank";

    /**
     * The model for a history; null if it is to be checked for linearizability.
     *
     * @throws IllegalArgumentException if an option does not apply to that model
     */
    @Nullable
    String model(ModelChoice models, History history) {
        String name = models.name() != null ? models.name() : recognize(history, models);
        String model = name != null && MODELS.contains(name) ? name : null;
        if (!levels.isEmpty() && (model == null || model.equals(BANK))) {
            throw new IllegalArgumentException("--consistency applies only to the models list-append and rw-register");
        }
        if ((bank.total() != null || bank.negativeBalances()) && !BANK.equals(model)) {
            throw new IllegalArgumentException("--total and --negative-balances apply only to the model bank");
        }
        if (BANK.equals(model) && models.initial() != null) {
            throw new IllegalArgumentException("--initial does not apply to the model " + model);
        }
        return model;
    }

    private static @Nullable String recognize(History history, ModelChoice models) {
        TransactionModel model = TransactionModel.recognize(history);
        return model != null ? model.text() : Recognition.ofBank(history, models) != null ? BANK : null;
    }

    ModelJudge.Found check(
            String model, History history, Format format, @Nullable InitialOption initial, CheckOptions options) {
        if (model.equals(BANK)) {
            return new ModelJudge.Found(Bank.check(history, bank, options), 0, null, false, List.of(), List.of());
        }
        TransactionModel kind = Arrays.stream(TransactionModel.values())
                .filter(each -> each.text().equals(model))
                .findFirst()
                .orElseThrow();
        IsolationLevel strongest =
                history.hasRealTime() ? IsolationLevel.STRICT_SERIALIZABLE : IsolationLevel.STRONG_SESSION_SERIALIZABLE;
        List<IsolationLevel> wanted = levels.isEmpty() ? List.of(strongest) : levels;
        IsolationCheck check = IsolationCheck.of(history, format, kind, wanted, options.timeout(), initial);
        IsolationResult found = check.result();
        CheckResult result = found.result(options);
        // A violation names only the levels that are refuted.
        List<IsolationLevel> refuted = wanted.stream()
                .filter(level -> found.validity(level) == Validity.INVALID)
                .toList();
        List<IsolationLevel> named = refuted.isEmpty() ? wanted : refuted;
        return new ModelJudge.Found(
                result,
                found.keys(),
                named.stream().map(IsolationLevel::text).distinct().collect(Collectors.joining(", ")),
                false,
                check.notes(),
                result.validity() == Validity.INVALID ? check.hints() : List.of());
    }
}
