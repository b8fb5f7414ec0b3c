package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.model.BuiltInModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.InitialValues;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Origin;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Puts a violation in doubt if the history passes with another model that the file suggests. */
final class ModelReadings {
    private ModelReadings() {}

    /** The usual names push and pop are those of a queue, but a stack has them too. */
    static @Nullable Doubt stack(Question question) {
        History history = question.history;
        if (!question.isOf(QueueModel.class)
                || IntStream.range(0, history.size())
                        .noneMatch(op -> history.recorded(op).f().equalsIgnoreCase("pop"))) {
            return null;
        }
        String text = "does pop return the newest element?";
        return tried(question, new Stack(), Doubt.Kind.FIELDS, text, "check it with --model CLASS");
    }

    /** The one value that a register was seen to hold and that nothing wrote may be its initial value. */
    static @Nullable Doubt initialValue(Question question) {
        History history = question.history;
        HistoryFacts facts = question.facts;
        Model<?> model = question.options.model();
        if (!question.isOf(RegisterModel.class)
                || history.origin().equals(Origin.NONE)
                || !ConfiguredModel.of(model).values().all().isEmpty()) {
            return null;
        }
        IntUnaryOperator seen = op -> facts.role(op) == Role.QUERY ? history.result(op) : history.expected(op);
        BitSet seeing = facts.where(op -> history.outcome(op) == Outcome.OK && seen.applyAsInt(op) > Values.NULL);
        BitSet unwritten = HistoryFacts.among(seeing, op -> !facts.isWritten(seen.applyAsInt(op)));
        if (unwritten.isEmpty() || unwritten.equals(seeing)) {
            return null; // If no write is ever seen, the other reading tests nothing.
        }
        int first = unwritten.nextSetBit(0);
        Object value = history.values().get(seen.applyAsInt(first));
        if (!(value instanceof Number) && UnusedResults.isWordInPlaceOfData(question, first)) {
            return null;
        }
        String json = InitialValues.json(value);
        String text = "is " + Phrases.shortened(json) + " the initial value?";
        Model<?> other = Models.beginningWith(value, model);
        return tried(question, other, Doubt.Kind.UNUSED_RESULTS, text, InitialValues.option(json));
    }

    private static @Nullable Doubt tried(Question question, Model<?> model, Doubt.Kind kind, String text, String yes) {
        CheckResult trial = question.check(question.history, model);
        String evidence = question.facts.cite(question.result, op -> "");
        return Question.isRefuted(trial)
                ? null
                : question.ask(kind, text, evidence, new Doubt.Answer(yes, trial.validity()), kind.option());
    }

    /** The state has the newest element first. */
    private static final class Stack implements BuiltInModel<List<@Nullable Object>> {
        @Override
        public String name() {
            return "stack";
        }

        @Override
        public List<@Nullable Object> initial() {
            return new ArrayList<>();
        }

        @Override
        public @Nullable List<@Nullable Object> step(List<@Nullable Object> state, Operation operation) {
            List<@Nullable Object> next = new ArrayList<>(state);
            if (operation.f().equals("enqueue")) {
                next.add(0, operation.argument());
                return Responses.isDeclined(operation) ? state : next;
            }
            Object top = next.isEmpty() ? null : next.remove(0);
            return operation.outcome() == Outcome.INFO || Objects.equals(top, operation.result()) ? next : null;
        }
    }
}
