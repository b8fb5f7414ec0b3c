package dev.minos.checker.internal.interpret;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.KeyResult;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.doubt.WordReading;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InitialValues;
import dev.minos.checker.internal.model.MultiRegisterModel.Step;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Members;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds mistakes in the options or in the recording that would explain a violation. Each hint is tried: the key of the
 * counterexample is checked again under its assumption and must pass, at least up to the culprit. A hint never
 * changes a verdict.
 */
public final class Hints {
    private static final Pattern TIMEOUT = Pattern.compile("time[d_ -]*out|deadline", Pattern.CASE_INSENSITIVE);

    private static final Map<String, List<String>> WEAKER = Map.of(
            "queue", List.of("total-queue"),
            "set", List.of("set-full", "set-final"),
            "counter", List.of("counter-bounds", "counter-final"));

    /**
     * The size up to which an invariant gets hints. On a larger history, the trials would multiply the time of its
     * check.
     */
    private static final int MAX_INVARIANT_OPERATIONS = 200_000;

    /** A wrong option shows before so many operations of a key have passed. */
    private static final int LATE = 200_000;

    private static final int RECENT_FAILURES = 3;

    private final ViolatedKey violated;
    private final Counterexample counterexample;
    private final List<Operation> operations;
    private final Model<?> plain;

    private Hints(ViolatedKey violated, Counterexample counterexample, Model<?> plain) {
        this.violated = violated;
        this.counterexample = counterexample;
        // A rewritten history has no marks and a process for each operation, so any late read would be final.
        boolean onlyFinal = plain.name().equals("counter-final");
        this.operations = violated.operations(violated.shownPart).stream()
                .filter(op -> !onlyFinal || !op.f().equals(Operation.READ) || op.equals(counterexample.culprit()))
                .toList();
        this.plain = plain;
    }

    /**
     * Returns the hints for the first counterexample of {@code verdict}, which was found with the model {@code chosen}.
     */
    public static List<String> of(
            History history, ModelChoice.Chosen chosen, CheckOptions options, Verdict.Violated verdict) {
        if (!ConfiguredModel.of(chosen.model()).isBuiltIn()) {
            return List.of(); // The trials renumber processes and assume the built-in functions.
        }
        if (Models.invariant(chosen.model()) && history.size() > MAX_INVARIANT_OPERATIONS) {
            return List.of();
        }
        try {
            ViolatedKey violated =
                    new ViolatedKey(history, chosen.format(), options.withModel(chosen.model()), verdict);
            List<String> hints = new ArrayList<>(weakerModels(violated, chosen));
            if (mayBeMistake(violated.shown, verdict.counterexample().culprit())) {
                hints.addAll(new Hints(violated, verdict.counterexample(), chosen.plain()).find());
            }
            return hints;
        } catch (OutOfMemoryError full) {
            return List.of(); // The verdict stands; a copy of its key need not fit into the heap.
        }
    }

    /**
     * Returns whether a mistake could explain the violation, so that trials are worth their cost. The trials of a long
     * key take many times its memory. Only a failure that took effect explains a late violation.
     */
    private static boolean mayBeMistake(History key, Operation culprit) {
        return key.size() <= LATE
                || culprit.invoked() < key.invoked(LATE)
                || IntStream.range(0, key.size()).anyMatch(op -> key.outcome(op) == Outcome.FAIL && !key.refused(op));
    }

    /**
     * Returns one line that names the weaker models which the whole history satisfies, or nothing if it satisfies none.
     */
    private static List<String> weakerModels(ViolatedKey violated, ModelChoice.Chosen chosen) {
        List<String> holding = WEAKER.getOrDefault(violated.model().name(), List.of()).stream()
                .filter(name -> violated.passing(chosen.alike().apply(name)).size() == violated.keys())
                .map(name -> "--model " + name)
                .toList();
        return holding.isEmpty()
                ? List.of()
                : List.of("the history is not linearizable, but it is valid with the weaker "
                        + String.join(" and ", holding));
    }

    private List<String> find() {
        // The trials lack the order of most clients among equal times, and what deletes found, so they cannot see a
        // violation that needs either.
        if ((violated.shown.equalTimes() != null || counterexample.culprit().f().equals(Operation.DELETE))
                && violated.passes(Rewrites.withIndeterminate(operations, op -> false), violated.model())) {
            return List.of();
        }
        String failed = failedOperation();
        if (failed != null) {
            return List.of(failed);
        }
        if (readsNil() && violated.readsOnlyNil()) {
            return List.of("no read returned a value; if the file has the results in another field, name it with the"
                    + " rule output=FIELD");
        }
        List<String> hints = new ArrayList<>();
        String types = numberTypes();
        boolean mayBeInitial = !Models.register(plain) || canSeeInitialValue();
        InitialHint initial = mayBeInitial ? InitialHint.find(violated, plain) : null;
        // Outside Knossos' convention, accepting any nil would only hide a lost key.
        boolean mayBeKnossos = readsNil() && !violated.isHomeMade();
        ViolatedKey.Effect anyNil =
                mayBeKnossos ? violated.effect(Models.withNilRead(NilRead.ANY, violated.model())) : null;
        if (types != null) {
            hints.add(types);
        }
        if (initial != null) {
            hints.add("the initial value would explain this: with " + initial.option() + " "
                    + initial.effect().words());
        }
        if (anyNil != null) {
            hints.add("a read of nil means \"absent\" here, but Knossos accepts it in any state: with --nil-read any "
                    + anyNil.words());
        }
        InitialHint both = hints.isEmpty() && mayBeKnossos && !beginsEmpty()
                ? InitialHint.find(violated, Models.withNilRead(NilRead.ANY, plain))
                : null;
        if (both != null) {
            hints.add("the initial value and reads of nil would explain this together: with " + both.option()
                    + " --nil-read any " + both.effect().words());
        }
        return hints.isEmpty() && mayBeInitial && !Models.invariant(plain)
                ? InitialHint.partial(violated, plain, counterexample.culprit())
                : hints;
    }

    /**
     * Returns false if a write had replaced a register's initial value before any result that the counterexample rests
     * on.
     */
    private boolean canSeeInitialValue() {
        int replaced = operations.stream()
                .filter(op -> op.outcome() == Outcome.OK && op.f().equals(Operation.WRITE))
                .mapToInt(Operation::completed)
                .min()
                .orElse(History.NEVER);
        return counterexample.operations().stream()
                .anyMatch(op ->
                        !op.f().equals(Operation.WRITE) && op.outcome() != Outcome.INFO && op.invoked() < replaced);
    }

    private boolean readsNil() {
        return operations.stream().flatMap(op -> steps(op).stream()).anyMatch(Step::readsNil);
    }

    /**
     * Returns whether a read of nil began before anything else succeeded on its object, which contradicts an initial
     * value.
     */
    private boolean beginsEmpty() {
        Map<Object, Integer> firstSuccess = new HashMap<>();
        for (Operation op : operations) {
            for (Step step : steps(op)) {
                if (step.readsNil() && op.invoked() < firstSuccess.getOrDefault(step.register(), History.NEVER)) {
                    return true;
                }
                firstSuccess.merge(step.register(), op.completed(), Math::min);
            }
        }
        return false;
    }

    /** Returns the steps of a successful operation; one that is no transaction is a single step. */
    private List<Step> steps(Operation op) {
        if (op.outcome() != Outcome.OK) {
            return List.of();
        }
        return Transactions.areOf(plain)
                ? Transactions.steps(op.result() == null ? op.argument() : op.result())
                : List.of(new Step(op.f().equals(Operation.READ), "", op.result()));
    }

    /** Returns a hint about an operation that is recorded as failed and seems to have taken effect, or null. */
    private @Nullable String failedOperation() {
        Operation failed = counterexample.operations().stream()
                .filter(op -> !Models.invariant(plain)
                        && mayHaveTakenEffect(op)
                        && op.invoked() < counterexample.culprit().completed()
                        && !op.equals(counterexample.culprit()))
                .filter(op -> !op.f().equals(Operation.CAS)
                        || violated.passes(
                                InitialHint.upTo(counterexample.culprit(), operations, op::equals), violated.model()))
                .findFirst()
                .orElse(null);
        // The counterexample names a failed write if no other operation wrote the value that was read.
        for (Operation suspect : failed == null ? recentFailures() : List.<Operation>of()) {
            failed = failed != null ? failed : tookEffect(suspect::equals);
        }
        // Only timeouts are tried all at once: enough operations that may happen at any time explain almost anything.
        failed = failed != null ? failed : tookEffect(op -> mayHaveTakenEffect(op) && isTimeout(op));
        return failed == null
                ? null
                : "the " + failed.f() + " at index " + failed.index() + " is recorded as :fail"
                        + (failed.error() == null ? "" : " (" + failed.error() + ")")
                        + ", which means that it did not happen, but its effect would explain this. Record a timeout,"
                        + " or any other unknown outcome, as :info";
    }

    /** Returns the last few failures that could have changed what the culprit saw, the latest first. */
    private List<Operation> recentFailures() {
        Operation culprit = counterexample.culprit();
        Object seen = culprit.f().equals(Operation.CAS)
                ? culprit.refused() ? culprit.actual() : culprit.expected()
                : culprit.result();
        return operations.stream()
                .filter(op -> mayHaveTakenEffect(op) && op.invoked() < culprit.completed())
                // A cas that fails without an error has, as a rule, met another value.
                .filter(op -> op.error() != null || !op.f().equals(Operation.CAS))
                .filter(op -> !Models.register(plain) || Objects.equals(op.argument(), seen))
                .sorted(Comparator.comparingInt(Operation::invoked).reversed())
                .limit(RECENT_FAILURES)
                .toList();
    }

    private static boolean mayHaveTakenEffect(Operation op) {
        return op.outcome() == Outcome.FAIL && !op.refused() && !op.f().equals(Operation.READ);
    }

    private static boolean isTimeout(Operation op) {
        return op.error() != null && TIMEOUT.matcher(op.error()).find();
    }

    /**
     * Returns one of the suspects that took effect, if the key passes when all their outcomes are unknown, and
     * otherwise null.
     */
    private @Nullable Operation tookEffect(Predicate<Operation> suspect) {
        if (operations.stream().noneMatch(suspect)) {
            return null;
        }
        History shown = violated.shown;
        History other = WordReading.withIndeterminate(shown, op -> suspect.test(shown.operation(op)));
        for (KeyResult key : violated.check(other, violated.model())) {
            if (key.decision() == KeyResult.Decision.LINEARIZABLE) {
                // An invariant has no witness.
                List<Operation> effective = Models.invariant(plain)
                        ? operations
                        : key.witness().operations().stream()
                                .map(shown::operation)
                                .toList();
                return effective.stream().filter(suspect).findFirst().orElse(null);
            }
        }
        return null;
    }

    /**
     * Returns a hint if the violation comes from one number in two types, such as 7, 7.0 and "7", and otherwise null.
     */
    private @Nullable String numberTypes() {
        Object initial = Models.beginning(violated.model());
        List<Object> values = new ArrayList<>();
        scalars(initial, values);
        List<?> recorded = operations.stream()
                .flatMap(op -> Stream.of(op.argument(), op.expected(), op.result(), op.actual()))
                .toList();
        // The union spares the repeated elements of long reads. Steps seldom repeat, and their hash codes collide.
        scalars(Transactions.areOf(plain) ? recorded : Members.union(recorded), values);
        Map<@Nullable Object, Object> first = new HashMap<>();
        for (Object value : values) {
            Object other = first.putIfAbsent(Rewrites.oneNumberType(value), value);
            if (other != null && !other.equals(value)) {
                Model<?> model = Models.beginningWith(Rewrites.oneNumberType(initial), violated.model());
                return violated.passes(Rewrites.withOneNumberType(operations), model)
                        ? InitialValues.json(other) + " and " + InitialValues.json(value) + " are different values"
                                + " because their types differ; with numbers of one type in the history"
                                + (Objects.equals(other, initial) ? " and in --initial" : "")
                                + ", this violation disappears"
                        : null;
            }
        }
        return null;
    }

    private static void scalars(@Nullable Object value, List<Object> to) {
        if (value instanceof Collection<?> elements) {
            elements.forEach(element -> scalars(element, to));
        } else if (value instanceof Map<?, ?> entries) {
            scalars(entries.values(), to);
        } else if (value != null) {
            to.add(value);
        }
    }
}
