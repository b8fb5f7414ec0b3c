package dev.minos.cli.check;

import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An order in which the operations of a linearizable key can have taken effect, in full.
 *
 * @param key the key in words; null for operations without one
 */
public record WitnessOrder(@Nullable String key, List<Operation> operations) {
    public WitnessOrder {
        operations = List.copyOf(operations);
    }

    /** Those of the keys that are linearizable. */
    public static List<WitnessOrder> of(JudgedMode mode) {
        History history = mode.history();
        return history == null
                ? List.of()
                : mode.keyResults().stream()
                        .filter(key -> key.decision() == Decision.LINEARIZABLE)
                        .map(key -> of(history, key))
                        .toList();
    }

    private static WitnessOrder of(History history, KeyResult result) {
        return new WitnessOrder(
                result.key() == null ? null : result.key().toString(),
                result.witness().operations().stream().map(history::operation).toList());
    }

    /** One operation on a line: its index, and what it did. */
    public List<String> lines() {
        return operations.stream().map(WitnessOrder::line).toList();
    }

    private static String line(Operation o) {
        String argument = o.expected() != null
                ? " " + text(o.expected()) + " -> " + text(o.argument())
                : o.argument() == null ? "" : " " + text(o.argument());
        String result = o.refused() ? ": refused" : o.result() != null ? ": " + text(o.result()) : "";
        String nothing = o.f().equals(Operation.READ) && o.result() == null ? ": nothing" : "";
        return "#" + o.index() + " process " + o.process() + " " + o.f() + argument + result + nothing;
    }

    private static String text(@Nullable Object value) {
        return value instanceof String text ? text : Values.text(value);
    }
}
