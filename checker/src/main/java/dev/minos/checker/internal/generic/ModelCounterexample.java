package dev.minos.checker.internal.generic;

import dev.minos.checker.Counterexample;
import dev.minos.checker.Model;
import dev.minos.checker.internal.ModelEngines;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.explain.Explanation;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A small violated part of a history of a model given by steps. Of a long history it begins, where it can, at one of the
 * last moments whose state is certain and from which on it is violated: the {@link CutPoints} is replaced by that state.
 *
 * @param start what was said of the state it begins with; null for the initial one
 */
public record ModelCounterexample<S>(
        Model<S> model, @Nullable String start, ModelMinimizer.Minimal minimal) {
    /** For one part of a violated history. */
    private static final long STEPS_TO_TRY = 20_000;

    private static final long STEPS_PER_OPERATION = 20;

    /** Going through the past is worth so many times what trying one part is. */
    private static final int PAST = 10;

    /** More of the other operations are not named in the sentence. */
    private static final int NAMED = 3;

    /** So short a history is shown from its beginning. */
    private static final int SHORT = 12;

    /** How many moments further back to look for a smaller one, or one that shows whom an operation contradicts. */
    private static final int FURTHER = 12;

    /** And what to spend on that in all: the further back, the more orders there may be of what has no answer. */
    private static final long STEPS_FURTHER = 20_000;

    /** So few operations are not worth looking for fewer. */
    private static final int FEW = 4;

    /** {@code blame} is the operation that nothing could complete, if one is known. */
    public static <S> ModelCounterexample<S> of(Model<S> model, ModelHistory whole, int[] blame, SearchBudget little) {
        ModelCounterexample<S> resumed = whole.size() > SHORT ? resumed(model, whole, blame, little) : null;
        return resumed != null
                ? resumed
                : new ModelCounterexample<>(model, null, smallest(model, whole, blame, little));
    }

    /** From one of the last certain states on that suffice, the fewest operations, but two if possible; null if none does. */
    private static <S> @Nullable ModelCounterexample<S> resumed(
            Model<S> model, ModelHistory whole, int[] blame, SearchBudget little) {
        ModelCounterexample<S> best = null;
        try {
            ModelHistory upToBlame = blame.length == 1 ? whole.prefix(model, whole.completed[blame[0]]) : whole;
            ModelHistory h = violated(model, upToBlame, little) ? upToBlame : whole;
            long steps = PAST * (STEPS_TO_TRY + STEPS_PER_OPERATION * h.size());
            List<ModelStart<S>> starts = CutPoints.of(model, h, little.withSteps(steps));
            SearchBudget further = little.withSteps(STEPS_FURTHER);
            int first = 0;
            for (int i = starts.size() - 1; i >= first && (best == null || !best.isGood()); i--) {
                ModelCounterexample<S> found = from(starts.get(i), model, h, best == null ? little : further);
                if (found != null) {
                    first = best == null ? Math.max(0, i - FURTHER) : first;
                    best = best == null || found.isBetterThan(best) ? found : best;
                }
            }
        } catch (SearchBudget.Exceeded spent) {
            return best; // No time for a better one.
        }
        return best;
    }

    private static <S> @Nullable ModelCounterexample<S> from(
            ModelStart<S> start, Model<S> model, ModelHistory h, SearchBudget little) {
        if (!ModelEngines.of(ResumedModel.original(model)).canBeginIn(start.state())) {
            return null;
        }
        Model<S> from = new ResumedModel<>(model, start.state());
        ModelHistory rest = start.rest(model, h);
        if (!violated(from, rest, little)) {
            return null;
        }
        return new ModelCounterexample<>(from, model.describe(start.state()), smallest(from, rest, new int[0], little));
    }

    private static <S> ModelMinimizer.Minimal smallest(
            Model<S> model, ModelHistory h, int[] blame, SearchBudget little) {
        ModelMinimizer.Minimal part = ModelMinimizer.minimize(model, h, blame, judge(model, little));
        return part.complete()
                ? new ModelMinimizer.Minimal(
                        ModelMinimizer.withoutIdle(
                                model, part.history(), judge(model, little), little.withSteps(STEPS_TO_TRY)),
                        true)
                : part;
    }

    private int size() {
        return ModelMinimizer.telling(minimal.history()).length;
    }

    private int certain() {
        ModelHistory part = minimal.history();
        return (int) IntStream.range(0, part.size()).filter(part::required).count();
    }

    private boolean isGood() {
        return certain() > 1 && size() <= FEW && minimal.complete();
    }

    /** The fewer the better; but one operation does not show whom it contradicts. */
    private boolean isBetterThan(ModelCounterexample<S> other) {
        return minimal.complete() == other.minimal.complete() ? badness() < other.badness() : minimal.complete();
    }

    private int badness() {
        return certain() == 1 ? SHORT : size();
    }

    /** UNKNOWN of a part that takes many steps to decide. */
    private static Function<ModelHistory, Answer> judge(Model<?> model, SearchBudget little) {
        return part -> {
            SearchBudget some = little.withSteps(STEPS_TO_TRY + STEPS_PER_OPERATION * part.size());
            Answer answer = Answer.UNKNOWN;
            try {
                answer = ModelSearch.decide(model, part, some).answer();
            } catch (SearchBudget.Exceeded spent) {
                little.look();
            }
            little.spend(some.steps());
            return answer;
        };
    }

    private static boolean violated(Model<?> model, ModelHistory part, SearchBudget little) {
        return judge(model, little).apply(part) == Answer.NO;
    }

    /** True if the definition says that it is linearizable. */
    public boolean contradicted(SearchBudget budget) {
        try {
            return minimal.history().size() <= ModelProof.LIMIT
                    && new ModelProof<>(model, minimal.history(), budget).linearizable();
        } catch (SearchBudget.Exceeded spent) {
            return false; // Nothing was found that speaks against it.
        }
    }

    /** In the words of the operations as they were recorded; {@code namesInitial}: say what the initial state is. */
    public Counterexample explained(List<Operation> whole, boolean namesInitial) {
        ModelHistory part = minimal.history();
        Map<Integer, Operation> recorded = new HashMap<>();
        whole.forEach(operation -> recorded.put(operation.invoked(), operation));
        List<Operation> operations = new ArrayList<>();
        Map<Integer, String> roles = new TreeMap<>();
        List<Operation> certain = new ArrayList<>();
        Operation culprit = null;
        int latest = -1;
        for (int op : ModelMinimizer.telling(part)) {
            Operation operation =
                    Objects.requireNonNull(recorded.get(part.operations.get(op).invoked()));
            // The steps of a drain are one operation to the reader.
            if (operations.isEmpty() || last(operations).invoked() != operation.invoked()) {
                operations.add(operation);
                roles.put(operation.index(), Phrases.INDETERMINATE);
            }
            if (part.required(op) && (certain.isEmpty() || last(certain).invoked() != operation.invoked())) {
                certain.add(operation);
                roles.put(operation.index(), Phrases.REQUIRED);
            }
            if (part.required(op) && part.completed[op] > latest) {
                latest = part.completed[op];
                culprit = operation;
            }
        }
        culprit = culprit == null ? operations.get(0) : culprit;
        roles.put(culprit.index(), Phrases.CULPRIT);
        return new Counterexample(
                culprit.key(),
                operations,
                roles,
                Counterexample.Kind.OTHER,
                sentence(culprit, certain, operations.size(), namesInitial),
                culprit,
                null,
                start,
                -1);
    }

    private static Operation last(List<Operation> operations) {
        return operations.get(operations.size() - 1);
    }

    private String sentence(Operation culprit, List<Operation> certain, int size, boolean namesInitial) {
        String state = " that begins as " + Phrases.shortened(model.describe(model.initial()));
        String begins = start != null ? state + " (the state after the earlier operations)" : namesInitial ? state : "";
        String these = size == 1 ? "Nothing" : "No order of these " + size + " operations";
        return these + " on a " + model.name() + begins + " explains " + named(culprit) + beside(culprit, certain)
                + (minimal.history().predecessors == null ? "" : " (each client keeps its own order among equal times)")
                + (minimal.complete() ? "" : Explanation.UNFINISHED);
    }

    private static String named(Operation operation) {
        Object result = operation.result();
        boolean isRead = operation.f().equals(Operation.READ) || operation.f().equals("dequeue");
        // Jepsen's responses repeat the argument.
        boolean returns = result == null ? isRead : !result.equals(operation.argument());
        // The response to a txn is its argument with the values read.
        Object argument = returns && operation.f().equals("txn") ? null : operation.argument();
        return "the " + operation.f() + (argument == null ? "" : " " + Phrases.shortened(Phrases.value(argument)))
                + (operation.key() == null
                        ? ""
                        : (argument == null ? " of key " : " on key ") + Phrases.key(operation.key()))
                + " by process " + operation.process()
                + (returns ? ", which returned " + Phrases.shortened(Phrases.value(result)) : "");
    }

    /** The other answers that force it, if a person would read them. */
    private static String beside(Operation culprit, List<Operation> certain) {
        List<String> others = certain.stream()
                .filter(operation -> operation.index() != culprit.index())
                .map(ModelCounterexample::named)
                .toList();
        return others.isEmpty() || others.size() > NAMED ? "" : "; it conflicts with " + String.join(" and ", others);
    }
}
