package dev.minos.checker.internal.interpret;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Engine;
import dev.minos.checker.FailedCas;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.format.FieldRule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Models ignore failed operations, but many tests record a response such as "empty" as a failure, or as an error without an
 * outcome. This checks a valid history again with such failures as observations, and warns if that changes the verdict.
 */
public final class IgnoredFailures {
    private static final Pattern ABSENT = Pattern.compile(
            "(?i)empty|exhausted|absent|missing|\\b404\\b|not.?(found|exist)|no.?(such.?)?(key|node|value|element)(?!s)");
    private static final Pattern DIFFERENT = Pattern.compile("(?i)mismatch|precondition|(cas|compare).?fail");
    private static final Pattern FAULT = Pattern.compile(
            "(?i)time|deadline|conn|socket|network|closed|down|refused|unavail|unreach|leader|quorum|^HTTP 5");
    /** A single word that does not say that something went wrong, or an HTTP status of success. */
    private static final Pattern RESPONSE =
            Pattern.compile("(?i)(?!.*(err|exception|fail|unknown|eof|reset|crash|true))[a-z_]{1,20}|2\\d\\d");

    /** A rule would take these errors for flags, or spell them differently. */
    private static final String NO_PLAIN_TEXT = "true|false|\\s*|[\\[{](?!:).*";

    private static final int MAX_OPERATIONS = 100_000;
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private IgnoredFailures() {}

    /** A note on the reads that failed for another reason than a timeout or a fault, if there are any. */
    public static List<String> notes(History history) {
        int count = 0;
        for (int op = 0; op < history.size(); op++) {
            count += isUnexplainedRead(history, op) ? 1 : 0;
        }
        return count == 0
                ? List.of()
                : List.of("reads that failed without a timeout or a connection error are ignored: " + count);
    }

    /** A warning for a pass, if the error of an indeterminate write may be a response such as {@code STORED}. */
    public static List<String> ofUnexplainedWrites(History history) {
        for (int op = 0, size = history.size(); op < size; op++) {
            String error = history.outcome(op) == Outcome.INFO ? history.error(op) : null;
            if (error != null
                    && history.f(op).equals(Operation.WRITE)
                    && RESPONSE.matcher(error).matches()
                    && !FAULT.matcher(error).find()) {
                return List.of(
                        "writes with the error " + error
                                + " count as indeterminate. If it acknowledges them, the check can miss a stale read; see --field");
            }
        }
        return List.of();
    }

    private static boolean isUnexplainedRead(History history, int op) {
        if (history.outcome(op) == Outcome.OK || !history.f(op).equals(Operation.READ)) {
            return false;
        }
        String error = history.error(op);
        return error == null
                ? history.outcome(op) == Outcome.FAIL
                : !FAULT.matcher(error).find();
    }

    /** The failed reads that may have found nothing, whatever their error says: no write has failed in the same way. */
    public static IntPredicate failuresOfReadsOnly(History history) {
        Set<String> ofWrites = new HashSet<>();
        for (int op = 0; op < history.size(); op++) {
            if (history.outcome(op) != Outcome.OK && history.f(op).equals(Operation.WRITE)) {
                ofWrites.add(failure(history, op));
            }
        }
        return op -> isUnexplainedRead(history, op) && !ofWrites.contains(failure(history, op));
    }

    private static String failure(History history, int op) {
        return Objects.requireNonNullElse(history.error(op), history.outcome(op).name());
    }

    /**
     * At most one warning for a history that passed {@code check} with these options.
     *
     * @param others the failures to try besides those whose error says what they saw
     * @param takesFields whether {@code --field} applies to the file
     */
    public static List<String> warnings(
            History history,
            CheckOptions options,
            IntPredicate others,
            boolean takesFields,
            BiFunction<History, CheckOptions, CheckResult> check) {
        boolean mayBeAbsent =
                Models.register(options.model()) || options.model().name().equals("kv-append");
        IntPredicate suspect = op -> history.outcome(op) != Outcome.OK
                && !history.refused(op)
                && (mayObserve(history, op, options) || (mayBeAbsent && others.test(op)));
        int[] suspects = IntStream.range(0, history.size()).filter(suspect).toArray();
        if (suspects.length == 0 || Models.invariant(options.model())) {
            return List.of();
        }
        // The trial rewrites the history in the terms of the built-in models.
        if (history.size() <= MAX_OPERATIONS
                && ConfiguredModel.of(options.model()).isBuiltIn()) {
            List<Operation> all = IntStream.range(0, history.size())
                    .mapToObj(history::operation)
                    .toList();
            Verdict verdict = check.apply(
                            Rewrites.withObserving(all, op -> suspect.test(op) ? history.ended(op) : History.NEVER),
                            options.withEngine(Engine.AUTO).withTimeout(LIMIT))
                    .verdict();
            if (verdict instanceof Verdict.Violated violated) {
                // In a rewritten history, the process is the number of the operation.
                Operation shown = violated.counterexample().operations().stream()
                        .filter(op -> suspect.test(op.process()))
                        .map(op -> all.get(op.process()))
                        .reduce((first, last) -> last)
                        .orElse(all.get(suspects[0]));
                return List.of(warning(shown, "is", takesFields));
            } else if (verdict instanceof Verdict.Linearizable) {
                return List.of();
            }
        }
        // Nearly every test of a register has a failed cas, so that alone deserves no warning.
        return IntStream.of(suspects)
                .filter(op -> !history.f(op).equals(Operation.CAS))
                .limit(1)
                .mapToObj(op -> warning(history.operation(op), "may be", takesFields))
                .toList();
    }

    private static boolean mayObserve(History history, int op, CheckOptions options) {
        String error = history.error(op);
        boolean failed = history.outcome(op) == Outcome.FAIL;
        // An indeterminate dequeue, like a read, counts only if its error says that nothing was there.
        return switch (!failed && history.f(op).equals("dequeue") ? Operation.READ : history.f(op)) {
            case "dequeue" ->
                error == null
                        || ABSENT.matcher(error).find()
                        || !(FAULT.matcher(error).find() || error.matches("(?is).*exception.*"));
            case Operation.READ ->
                error != null
                        && ABSENT.matcher(error).find()
                        && !FAULT.matcher(error).find();
            case Operation.CAS ->
                (!failed || options.failedCas() == FailedCas.MISMATCH)
                        && error != null
                        && DIFFERENT.matcher(error).find();
            default -> false;
        };
    }

    private static String warning(Operation failed, String verb, boolean takesFields) {
        String error = failed.error();
        String consequence = switch (failed.f()) {
            case Operation.CAS ->
                "saw another value, the history " + verb + " invalid; "
                        + (failed.outcome() == Outcome.FAIL
                                ? "use --failed-cas observe"
                                : "record them as :fail with the error mismatch");
            case Operation.READ ->
                "found nothing, the history " + verb + " invalid; record them as :ok with nil"
                        + (!takesFields
                                        || error == null
                                        || !FieldRule.isPrintable(error)
                                        || error.matches(NO_PLAIN_TEXT)
                                ? ""
                                : ", or use " + FieldRule.option(List.of("absent=error:" + error.strip())));
            default ->
                "found the queue empty, the history " + verb + " invalid; record them as :ok with nil, or"
                        + " look for lost elements with --model total-queue";
        };
        return "the check ignores failed operations, such as the " + failed.f() + " at index " + failed.index()
                + (failed.error() == null ? "" : " (" + failed.error() + ")") + ". If they " + consequence;
    }
}
