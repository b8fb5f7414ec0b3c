package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.checker.internal.model.MutableSetModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.model.SetModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.convention.Functions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds histories that any store would pass. */
public final class Vacuity {
    /** Every other function counts as a write. */
    public static final Set<String> READS = Set.of(Operation.READ, "dequeue", "drain", "poll", "contains");

    private static final String NOTHING = "there is nothing to check: ";
    private static final Set<String> WRITES = Set.of(Operation.WRITE, Operation.CAS, "append", "add", "enqueue");

    private static final Set<Class<?>> STORES_VALUES = Set.of(
            RegisterModel.class,
            AppendModel.class,
            SetModel.class,
            MutableSetModel.class,
            QueueModel.class,
            MultiRegisterModel.class);

    private Vacuity() {}

    /** Returns whether this reading of the question's history leaves none of its successful queries, or none of its updates. */
    static boolean isVacuous(Question question, History reading) {
        return Stream.of(true, false)
                .anyMatch(ofQueries ->
                        succeeds(question, question.history, ofQueries) && !succeeds(question, reading, ofQueries));
    }

    private static boolean succeeds(Question question, History history, boolean ofQueries) {
        return IntStream.range(0, history.size())
                .anyMatch(op -> history.outcome(op) == Outcome.OK
                        && (question.facts.role(op) == HistoryFacts.Role.QUERY) == ofQueries);
    }

    static @Nullable String noRead(Question question) {
        History history = question.history;
        CheckOptions options = question.options;
        if (question.model() == null || !Linearizability.isVacuous(history, options)) {
            return null;
        }
        if (IntStream.range(0, history.size())
                .noneMatch(op -> history.outcome(op) == Outcome.OK || history.refused(op))) {
            return NOTHING + "no operation is known to have happened";
        }
        return Linearizability.isVacuous(
                        history, options.withModel(Models.withNilRead(NilRead.ABSENT, options.model())))
                ? NOTHING + "no read or CAS completed"
                : NOTHING + "every read returned nil, which says nothing with --nil-read any";
    }

    /** Without an acknowledged write, a history shows something only if it reads data, including all that it tried to write. */
    static @Nullable String noWrite(Question question) {
        History history = question.history;
        boolean hasSteps = question.guarantee == Doubts.Guarantee.ISOLATION || question.isOf(MultiRegisterModel.class);
        BitSet unseen = new BitSet();
        BitSet seen = new BitSet();
        boolean hasData = false;
        for (int op = 0; op < history.size(); op++) {
            if (hasSteps
                    ? steps(history, op)
                            .anyMatch(step -> !Functions.READING_STEPS.contains(String.valueOf(step.get(0))))
                    : !READS.contains(history.f(op))) {
                if (history.outcome(op) == Outcome.OK) {
                    return null;
                }
                unseen.set(history.argument(op));
            } else if (history.outcome(op) == Outcome.OK) {
                seen.set(history.result(op));
                hasData = hasData
                        || (hasSteps
                                ? steps(history, op).anyMatch(step -> isData(step.get(step.size() - 1)))
                                : isData(history.values().get(history.result(op))));
            }
        }
        unseen.andNot(seen);
        return hasData && unseen.isEmpty()
                ? null
                : NOTHING + "no write was acknowledged, so no read could show a stale or lost one";
    }

    private static Stream<List<?>> steps(History history, int op) {
        return IntStream.of(history.argument(op), history.result(op))
                .mapToObj(value -> history.values().get(value) instanceof List<?> steps ? steps : List.of())
                .flatMap(List::stream)
                .filter(step -> step instanceof List<?> parts && !parts.isEmpty())
                .map(step -> (List<?>) step);
    }

    private static boolean isData(@Nullable Object value) {
        return value != null && !value.equals("") && !(value instanceof Collection<?> many && many.isEmpty());
    }

    static @Nullable String noValue(Question question) {
        ConfiguredModel<?> model = question.model();
        Object base = model == null ? null : model.base();
        Object object = base instanceof InvariantModel<?> invariant ? invariant.object() : base;
        boolean storesValues = object != null && STORES_VALUES.contains(object.getClass());
        boolean hasWrites = false;
        for (int op = 0; op < question.history.size() && storesValues; op++) {
            for (Object value : written(question.history, op, object)) {
                if (value != null && !value.equals("")) {
                    return null;
                }
                hasWrites = true;
            }
        }
        return hasWrites
                ? "no write has a value, so the reads cannot tell the writes apart; name it with --field value=FIELD"
                : null;
    }

    private static List<@Nullable Object> written(History history, int op, @Nullable Object object) {
        List<@Nullable Object> values = new ArrayList<>();
        if (object instanceof MultiRegisterModel && history.outcome(op) != Outcome.FAIL) {
            values.addAll(MultiRegisterModel.written(history.operation(op)));
        } else if (WRITES.contains(history.f(op))) {
            values.add(history.values().get(history.argument(op)));
        }
        return values;
    }
}
