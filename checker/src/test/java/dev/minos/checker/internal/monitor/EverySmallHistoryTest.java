package dev.minos.checker.internal.monitor;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.monitor.Oracle.Call;
import dev.minos.checker.internal.normal.Finding.Answer;
import dev.minos.testing.TakesLong;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each monitor against brute force on every history of a few calls: all orders of events, with any calls indeterminate. */
final class EverySmallHistoryTest {
    private static final Map<String, List<Call>> CALLS = Map.of(
            "kv-append",
                    List.of(
                            new Call("append", "a", null),
                            new Call("append", "b", null),
                            new Call("write", "a", null),
                            new Call("read", null, ""),
                            new Call("read", null, "ab")),
            "set",
                    List.of(
                            new Call("add", 1L, null),
                            new Call("add", 1L, false),
                            new Call("add", 2L, true),
                            new Call("read", null, List.of(1L)),
                            new Call("read", null, List.of(2L))),
            "queue",
                    List.of(
                            new Call("enqueue", 1L, null),
                            new Call("enqueue", 2L, null),
                            new Call("dequeue", null, 2L),
                            new Call("dequeue", null, null),
                            new Call("drain", null, List.of(1L, 2L))),
            "mutex", List.of(new Call("acquire", null, null), new Call("release", null, null)),
            "counter",
                    List.of(
                            new Call("inc", null, null),
                            new Call("read", null, 0L),
                            new Call("read", null, 1L),
                            new Call("read", null, 2L)));

    private final Oracle oracle = new Oracle();
    private final List<Call> calls = new ArrayList<>();
    private final List<Integer> events = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"kv-append", "set", "queue", "mutex", "counter"})
    void threeCalls(String model) {
        compareAll(model, 3);
    }

    @TakesLong
    @ParameterizedTest
    @ValueSource(strings = {"kv-append", "set", "queue", "mutex", "counter"})
    void fourCalls(String model) {
        compareAll(model, 4);
    }

    private void compareAll(String model, int size) {
        extend(Models.named(model), size);
        assertTrue(
                oracle.count(model, Answer.YES) > 50 && oracle.count(model, Answer.NO) > 50, oracle.counts::toString);
    }

    private void extend(Model<?> model, int size) {
        if (calls.size() == size) {
            oracle.compare(model, Oracle.operations(calls, events));
        } else {
            for (Call call : Objects.requireNonNull(CALLS.get(model.name()))) {
                calls.add(call);
                follow(calls.size() - 1, model, size);
                calls.remove(calls.size() - 1);
            }
        }
        for (int k = 0; k < calls.size(); k++) {
            if (!events.contains(~k)) {
                follow(~k, model, size);
            }
        }
    }

    private void follow(int event, Model<?> model, int size) {
        events.add(event);
        extend(model, size);
        events.remove(events.size() - 1);
    }
}
