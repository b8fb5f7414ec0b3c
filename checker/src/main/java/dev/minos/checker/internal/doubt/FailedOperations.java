package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.ModelInput;
import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.guess.Answers;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Models ignore failed operations, but many tests record a response such as "empty" as a failure, or as an error without an
 * outcome. This checks a valid history again with such operations as responses.
 */
final class FailedOperations {
    private static final Pattern DIFFERENT = Pattern.compile("(?i)mismatch|precondition|(cas|compare).?fail");

    /** A single word that does not say that something went wrong, or an HTTP status of success. */
    private static final Pattern RESPONSE =
            Pattern.compile("(?i)(?!.*(err|exception|fail|unknown|eof|reset|crash|true))[a-z_]{1,20}|2\\d\\d");

    /** A rule would take these errors for flags, or spell them differently. */
    private static final String NO_PLAIN_TEXT = "true|false|\\s*|[\\[{](?!:).*";

    private static final Set<String> WRITES = Set.of(Operation.WRITE, "enqueue");

    private FailedOperations() {}

    /** Reads and dequeues that may have found nothing, and compare-and-sets that may have seen another value. */
    static @Nullable String responses(Question question) {
        History history = question.history;
        CheckOptions options = question.options;
        boolean triesAnyRead = history.origin().isHomeMade()
                && (Models.register(options.model()) || options.model().name().matches("kv-append|queue"));
        Set<String> ofWrites = question.unsuccessful()
                .filter(op -> triesAnyRead && WRITES.contains(history.f(op)))
                .mapToObj(op -> failure(history, op))
                .collect(Collectors.toSet());
        return tried(
                question,
                op -> mayObserve(history, op, options)
                        || (triesAnyRead
                                && isUnexplainedRead(history, op)
                                && !ofWrites.contains(failure(history, op))));
    }

    /** Indeterminate writes whose error may be a response such as {@code STORED}. */
    static @Nullable String acknowledgements(Question question) {
        History history = question.history;
        return !history.origin().isHomeMade()
                ? null
                : tried(question, op -> {
                    String error = history.outcome(op) == Outcome.INFO ? history.error(op) : null;
                    return error != null
                            && history.f(op).equals(Operation.WRITE)
                            && !Answers.isFault(error)
                            && RESPONSE.matcher(error).matches();
                });
    }

    /** A cas that fails with a mismatch, or for no stated reason, has usually seen the state. */
    static @Nullable String withheld(Question question) {
        History history = question.history;
        for (int op = 0; question.hasOwnModel() && op < history.size(); op++) {
            if (history.outcome(op) == Outcome.FAIL
                    && history.f(op).equals(Operation.CAS)
                    && (history.refused(op) || history.error(op) == null)
                    && isWithheld(question, op)) {
                return "the model " + question.options.model().name() + " does not get failed operations, such as "
                        + UnusedEvidence.name(history, op) + "; override constrains to check what they saw";
            }
        }
        return null;
    }

    private static boolean isWithheld(Question question, int op) {
        Operation given = new ModelInput(question.options.model(), question.history).get(op);
        return given.outcome() == Outcome.INFO
                || (given.outcome() == Outcome.FAIL && !question.options.model().constrains(given));
    }

    private static @Nullable String tried(Question question, IntPredicate mayBeResponse) {
        History history = question.history;
        ConfiguredModel<?> model = question.model();
        if (model == null || Models.invariant(model)) {
            return null;
        }
        IntPredicate suspect =
                op -> history.outcome(op) != Outcome.OK && !history.refused(op) && mayBeResponse.test(op);
        int[] suspects = question.unsuccessful()
                .filter(suspect)
                .filter(op -> model.isBuiltIn() || isWithheld(question, op))
                .toArray();
        if (suspects.length == 0) {
            return null;
        } else if (!model.isBuiltIn()) {
            // The trial would rewrite the history in the terms of the built-in models.
            return text(history, history.operation(suspects[0]), "may be invalid");
        }
        List<Operation> all =
                IntStream.range(0, history.size()).mapToObj(history::operation).toList();
        CheckResult trial =
                question.check(Rewrites.withObserving(all, op -> suspect.test(op) ? history.ended(op) : History.NEVER));
        // In a rewritten history, the process is the number of the operation.
        int shown = trial.verdict() instanceof Verdict.Violated violated
                ? violated.counterexample().operations().stream()
                        .mapToInt(Operation::process)
                        .filter(suspect)
                        .reduce(suspects[0], (first, last) -> last)
                : suspects[0];
        return trial.validity() == Validity.VALID
                ? null
                : text(history, all.get(shown), Question.words(trial.validity()));
    }

    private static boolean isUnexplainedRead(History history, int op) {
        String error = history.error(op);
        boolean isOpenDequeue = history.f(op).equals("dequeue") && history.outcome(op) == Outcome.INFO;
        return (history.f(op).equals(Operation.READ) || isOpenDequeue)
                && (error == null ? history.outcome(op) == Outcome.FAIL : !Answers.isFault(error));
    }

    private static String failure(History history, int op) {
        return Objects.requireNonNullElse(history.error(op), history.outcome(op).name());
    }

    private static boolean mayObserve(History history, int op, CheckOptions options) {
        String error = history.error(op);
        boolean failed = history.outcome(op) == Outcome.FAIL;
        // An indeterminate dequeue, like a read, counts only if its error says that nothing was there.
        return switch (!failed && history.f(op).equals("dequeue") ? Operation.READ : history.f(op)) {
            case "dequeue" ->
                error == null
                        || Answers.isAbsence(error)
                        || !(Answers.isFault(error) || error.matches("(?is).*exception.*"));
            case Operation.READ -> error != null && Answers.isAbsence(error) && !Answers.isFault(error);
            case Operation.CAS ->
                (!failed || options.failedCas() == FailedCas.MISMATCH)
                        && error != null
                        && DIFFERENT.matcher(error).find();
            default -> false;
        };
    }

    private static String text(History history, Operation failed, String verdict) {
        String consequence = switch (failed.f()) {
            case Operation.CAS ->
                "saw another value, the history " + verdict + "; "
                        + (failed.outcome() == Outcome.FAIL
                                ? "use --failed-cas observe"
                                : "record them as :fail with the error mismatch" + option(history, "mismatch", failed));
            case Operation.READ ->
                "found nothing, the history " + verdict + "; record them as :ok with nil"
                        + option(history, "absent", failed);
            case Operation.WRITE ->
                "were acknowledged, the history " + verdict + "; record them as :ok" + option(history, "ok", failed);
            default ->
                "found the queue empty, the history " + verdict + "; record them as :ok with nil"
                        + option(history, "absent", failed);
        };
        return "the check ignores failed operations, such as the " + failed.f() + " at index " + failed.index()
                + (failed.error() == null ? "" : " (" + failed.error() + ")") + ". If they " + consequence;
    }

    private static String option(History history, String meaning, Operation failed) {
        String error = failed.error();
        return history.origin().file() == null
                        || error == null
                        || !FieldRule.isPrintable(error)
                        || error.matches(NO_PLAIN_TEXT)
                ? ""
                : ", or use " + FieldRule.option(List.of(meaning + "=error:" + error.strip()));
    }
}
