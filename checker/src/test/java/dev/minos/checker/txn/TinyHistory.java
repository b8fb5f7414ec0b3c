package dev.minos.checker.txn;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** A few transactions on two keys, made from a series of choices. Reads see whole transactions, in any combination. */
record TinyHistory(boolean lists, List<Txn> all) {
    /** A write if {@code value} is positive. A register is read as a list of at most one element. */
    record Step(int key, long value, List<Long> read) {}

    record Txn(int process, int invoked, int completed, boolean indeterminate, List<Step> steps) {
        List<Long> writes(int key) {
            List<Long> values = new ArrayList<>();
            for (Step step : steps) {
                if (step.key() == key && step.value() > 0) {
                    values.add(step.value());
                }
            }
            return values;
        }
    }

    /** @param choose gives a number below its argument */
    static TinyHistory of(boolean lists, int size, int mostSteps, IntUnaryOperator choose) {
        List<Txn> all = new ArrayList<>();
        long value = 0;
        for (int i = 0; i < size; i++) {
            List<Step> steps = new ArrayList<>();
            for (int left = 1 + choose.applyAsInt(mostSteps); left > 0; left--) {
                steps.add(new Step(choose.applyAsInt(2), choose.applyAsInt(2) == 0 ? 0 : ++value, List.of()));
            }
            boolean follows = i > 0
                    && all.get(i - 1).completed() < 10 * i
                    && !all.get(i - 1).indeterminate();
            int process = follows && choose.applyAsInt(2) == 0 ? all.get(i - 1).process() : i;
            int end = choose.applyAsInt(size > 2 ? 7 : 3);
            all.add(new Txn(process, 10 * i, 10 * i + (end % 2 == 0 ? 1 : 12 * end + i), end == 2, steps));
        }
        TinyHistory history = new TinyHistory(lists, all);
        for (int key = 0; key < 2; key++) {
            history.fillReads(key, choose);
        }
        return history;
    }

    private void fillReads(int key, IntUnaryOperator choose) {
        List<Txn> writers = new ArrayList<>();
        for (Txn txn : all) {
            if (!txn.writes(key).isEmpty()) {
                writers.add(lists ? choose.applyAsInt(writers.size() + 1) : 0, txn);
            }
        }
        for (Txn txn : all) {
            if (txn.indeterminate() || txn.steps().stream().noneMatch(step -> step.key() == key && step.value() == 0)) {
                continue;
            }
            List<Txn> others = writers.stream()
                    .filter(other -> other.invoked() != txn.invoked())
                    .toList();
            List<Long> state = new ArrayList<>();
            others.subList(0, choose.applyAsInt(others.size() + 1)).forEach(other -> state.addAll(other.writes(key)));
            for (int i = 0; i < txn.steps().size(); i++) {
                Step step = txn.steps().get(i);
                if (step.key() == key && step.value() > 0) {
                    state.add(step.value());
                } else if (step.key() == key) {
                    txn.steps().set(i, new Step(key, 0, shown(state)));
                }
            }
        }
    }

    /** What a read returns after these writes. */
    List<Long> shown(List<Long> state) {
        return List.copyOf(lists || state.isEmpty() ? state : state.subList(state.size() - 1, state.size()));
    }

    /** Replaces the result of one read by any values, also repeated, unwritten or the reader's own. */
    void damage(IntUnaryOperator choose) {
        Txn reader = all.get(choose.applyAsInt(all.size()));
        List<Step> steps = reader.steps();
        int at = choose.applyAsInt(steps.size());
        int key = steps.get(at).key();
        List<Long> values = new ArrayList<>(List.of(99L));
        all.forEach(txn -> values.addAll(txn.writes(key)));
        List<Long> state = new ArrayList<>();
        for (int left = choose.applyAsInt(4); left > 0; left--) {
            state.add(values.get(Math.max(choose.applyAsInt(values.size()), choose.applyAsInt(values.size()))));
        }
        if (steps.get(at).value() == 0 && !reader.indeterminate()) {
            steps.set(at, new Step(key, 0, shown(state)));
        }
    }

    History history() {
        return history(List.of());
    }

    History history(List<Txn> failed) {
        Map<Integer, Txn> events = new HashMap<>();
        all.forEach(txn ->
                events.putAll(Map.of(100 * txn.invoked(), txn, 100 * txn.completed() + all.indexOf(txn) + 1, txn)));
        HistoryBuilder builder = History.builder();
        events.keySet().stream().sorted().forEach(time -> {
            Txn txn = events.getOrDefault(time, all.get(0));
            List<List<@Nullable Object>> steps =
                    txn.steps().stream().map(this::value).toList();
            if (time == 100 * txn.invoked()) {
                builder.invoke(txn.process(), "txn", null, steps);
            } else if (failed.contains(txn)) {
                builder.fail(txn.process());
            } else if (txn.indeterminate()) {
                builder.info(txn.process());
            } else {
                builder.ok(txn.process(), steps);
            }
        });
        return builder.build();
    }

    private List<@Nullable Object> value(Step step) {
        if (step.value() > 0) {
            return Arrays.asList(lists ? "append" : "w", step.key(), step.value());
        }
        return Arrays.asList(
                "r",
                step.key(),
                step.read().isEmpty() ? null : lists ? step.read() : step.read().get(0));
    }
}
