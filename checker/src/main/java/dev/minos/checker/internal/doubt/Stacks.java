package dev.minos.checker.internal.doubt;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.internal.model.BuiltInModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.Responses;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The usual names push and pop are those of a queue, but a stack has them too. */
final class Stacks {
    private Stacks() {}

    /** Returns a doubt if the violated history of a queue pops, and is linearizable as that of a stack. */
    static @Nullable Doubt ofViolation(Question question) {
        History history = question.history;
        if (!question.isOf(QueueModel.class)
                || IntStream.range(0, history.size())
                        .noneMatch(op -> history.recorded(op).f().equalsIgnoreCase("pop"))) {
            return null;
        }
        CheckResult trial = question.check(history, new Stack());
        var yes = new Doubt.Answer("check it with --model CLASS", trial.validity());
        return Question.isRefuted(trial)
                ? null
                : question.ask(
                        Doubt.Kind.FIELDS,
                        "does pop return the newest element?",
                        question.facts.cite(question.result, op -> ""),
                        yes,
                        Doubt.Kind.FIELDS.option());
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
