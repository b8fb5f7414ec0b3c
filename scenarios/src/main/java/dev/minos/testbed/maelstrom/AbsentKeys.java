package dev.minos.testbed.maelstrom;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes a program that reads an absent key as a default such as 0 or -1. Clients write only positive values. */
final class AbsentKeys {
    private AbsentKeys() {}

    /** A sentence with a leading space; empty if there is nothing to hint at. */
    static String hint(Task task, History history) {
        if (task != Task.LIN_KV && task != Task.TXN_RW_REGISTER) {
            return "";
        }
        return IntStream.range(0, history.size())
                .filter(i -> history.outcome(i) == Outcome.OK)
                .mapToObj(history::operation)
                .flatMap(AbsentKeys::read)
                .filter(value -> value.matches("0|-\\d+"))
                .findFirst()
                .map(value -> " Hint: a read returned " + value + ", which no client writes; for an absent key, return "
                        + (task == Task.LIN_KV ? "error 20 or null." : "null."))
                .orElse("");
    }

    private static Stream<String> read(Operation operation) {
        if (operation.result() instanceof List<?> steps) {
            return steps.stream()
                    .map(step ->
                            step instanceof List<?> parts && parts.size() == 3 ? String.valueOf(parts.get(2)) : "");
        }
        return operation.f().equals(Operation.READ) ? Stream.of(String.valueOf(operation.result())) : Stream.empty();
    }
}
