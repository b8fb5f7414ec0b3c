package dev.minos.checker.internal.jepsen;

import dev.minos.checker.Validity;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** The four invariants and their figures by brute force, straight from docs/reference/invariants.md. */
final class Definitions {
    final Map<String, Number> figures = new HashMap<>();
    final Validity validity;

    private final History history;
    private final List<Operation> all;

    Definitions(String model, History history, List<Long> initial) {
        this.history = history;
        all = operations(history);
        validity = switch (model) {
            case "total-queue" -> queue(initial);
            case "set-full" -> set(initial);
            case "counter-final" -> counter(initial.isEmpty() ? 0 : initial.get(0));
            default -> ids();
        };
    }

    static List<Operation> operations(History history) {
        return IntStream.range(0, history.size()).mapToObj(history::operation).toList();
    }

    List<Operation> with(String f, Outcome... outcomes) {
        return all.stream()
                .filter(op -> op.f().equals(f) && List.of(outcomes).contains(op.outcome()))
                .toList();
    }

    private void count(String name, long amount) {
        figures.merge(name + "-count", amount, (a, b) -> a.longValue() + b.longValue());
    }

    private static List<Object> minus(List<Object> from, List<Object> taken) {
        List<Object> rest = new ArrayList<>(from);
        taken.forEach(rest::remove);
        return rest;
    }

    List<Object> dequeued() {
        List<Object> out = new ArrayList<>();
        with("dequeue", Outcome.OK).stream().filter(op -> op.result() != null).forEach(op -> out.add(op.result()));
        with("drain", Outcome.OK).forEach(op -> out.addAll((Collection<?>) op.result()));
        return out;
    }

    private Validity queue(List<Long> initial) {
        List<Object> attempts = new ArrayList<>(initial);
        List<Object> acknowledged = new ArrayList<>(initial);
        with("enqueue", Outcome.values()).forEach(op -> attempts.add(op.argument()));
        with("enqueue", Outcome.OK).forEach(op -> acknowledged.add(op.argument()));
        List<Object> out = dequeued();
        List<Object> ok = minus(out, minus(out, attempts));
        List<Object> unexpected =
                out.stream().filter(one -> !attempts.contains(one)).toList();
        List<Object> lost = minus(acknowledged, out);
        count("attempt", attempts.size());
        count("acknowledged", acknowledged.size());
        count("ok", ok.size());
        count("unexpected", unexpected.size());
        count("duplicated", minus(minus(out, attempts), unexpected).size());
        count("lost", lost.size());
        count("recovered", minus(ok, acknowledged).size());
        if (unexpected.isEmpty()
                && !lost.isEmpty()
                && (!with("drain", Outcome.INFO).isEmpty()
                        || with("dequeue", Outcome.INFO).size() >= lost.size())) {
            return Validity.UNKNOWN;
        }
        return unexpected.isEmpty() && lost.isEmpty() ? Validity.VALID : Validity.INVALID;
    }

    static boolean has(Operation read, Object element) {
        return ((Collection<?>) Objects.requireNonNull(read.result())).contains(element);
    }

    private Validity set(List<Long> initial) {
        List.of("attempt", "stable", "lost", "never-read", "stale", "duplicated", "unexpected")
                .forEach(name -> count(name, 0));
        Map<String, List<Long>> latencies = Map.of("stable", new ArrayList<>(), "lost", new ArrayList<>());
        for (long element = 0; element < 3; element++) {
            element(element, initial.contains(element), latencies);
        }
        latencies.forEach((name, millis) -> {
            Collections.sort(millis);
            Map.of("min", 0.0, "p50", 0.5, "p95", 0.95, "p99", 0.99, "max", 1.0).forEach((label, quantile) -> {
                if (!millis.isEmpty() && all.get(0).invokedNanos() >= 0) {
                    int index = Math.min(millis.size() - 1, (int) (millis.size() * quantile));
                    figures.put(name + "-latency-" + label + "-ms", millis.get(index));
                }
            });
        });
        if (!Objects.requireNonNull(latencies.get("lost")).isEmpty()) {
            return Validity.INVALID;
        }
        return Objects.requireNonNull(latencies.get("stable")).isEmpty() ? Validity.UNKNOWN : Validity.VALID;
    }

    private void element(Long element, boolean initial, Map<String, List<Long>> latencies) {
        List<Operation> adds = with("add", Outcome.values()).stream()
                .filter(add -> element.equals(add.argument()))
                .toList();
        int since = initial ? -1 : adds.isEmpty() ? History.NEVER : adds.get(0).invoked();
        List<Operation> reads = with("read", Outcome.OK).stream()
                .filter(read -> read.completed() > since)
                .toList();
        boolean early =
                with("read", Outcome.OK).stream().anyMatch(read -> read.completed() < since && has(read, element));
        count("unexpected", early ? 1 : 0);
        if (since == History.NEVER) {
            return;
        }
        boolean twice = reads.stream().anyMatch(read -> Collections.frequency((List<?>) read.result(), element) > 1);
        count("duplicated", twice ? 1 : 0);
        count("attempt", 1);
        int known = initial ? -1 : History.NEVER;
        long knownNanos = all.get(0).invokedNanos();
        for (Operation op : all) {
            boolean shows =
                    (adds.contains(op) && op.outcome() == Outcome.OK) || (reads.contains(op) && has(op, element));
            if (shows && op.completed() < known) {
                known = op.completed();
                knownNanos = op.completedNanos();
            }
        }
        Operation last = reads.isEmpty() ? null : reads.get(reads.size() - 1);
        String outcome = last != null && has(last, element)
                ? "stable"
                : last != null && last.invoked() > known ? "lost" : "never-read";
        count(outcome, 1);
        if (outcome.equals("never-read")) {
            return;
        }
        long millis = 0;
        boolean missed = false;
        for (Operation read : reads) {
            if (has(read, element) != has(Objects.requireNonNull(last), element)) {
                millis = Math.max(millis, (read.invokedNanos() + 1 - knownNanos) / 1_000_000);
                missed |= read.invoked() > known;
            }
        }
        Objects.requireNonNull(latencies.get(outcome)).add(millis);
        count("stale", outcome.equals("stable") && (knownNanos < 0 ? missed : millis > 0) ? 1 : 0);
    }

    /** Every sum of a subset of the indeterminate adds. */
    Set<Long> subsetSums() {
        Set<Long> sums = new HashSet<>(Set.of(0L));
        with("add", Outcome.INFO)
                .forEach(add -> List.copyOf(sums)
                        .forEach(sum -> sums.add(sum + (Long) Objects.requireNonNull(add.argument()))));
        return sums;
    }

    long acknowledgedSum() {
        return with("add", Outcome.OK).stream()
                .mapToLong(add -> (Long) add.argument())
                .sum();
    }

    List<Operation> finalReads() {
        boolean marked = IntStream.range(0, history.size()).anyMatch(history::isFinal);
        return with("read", Outcome.OK).stream()
                .filter(read -> marked
                        ? history.isFinal(all.indexOf(read))
                        : IntStream.range(0, all.size()).noneMatch(op -> isLater(op, read)))
                .toList();
    }

    private boolean isLater(int op, Operation read) {
        if (history.f(op).equals("add") && history.ended(op) != History.NEVER) {
            return history.ended(op) > read.invoked();
        }
        return history.invoked(op) > read.invoked()
                && (history.f(op).equals("add") || history.process(op) == read.process());
    }

    private Validity counter(long initial) {
        long errors = finalReads().stream()
                .filter(read -> !subsetSums()
                        .contains((Long) Objects.requireNonNull(read.result()) - initial - acknowledgedSum()))
                .count();
        count("acknowledged", with("add", Outcome.OK).size());
        count("indeterminate", with("add", Outcome.INFO).size());
        count("final-read", finalReads().size());
        count("error", errors);
        return errors > 0 ? Validity.INVALID : finalReads().isEmpty() ? Validity.UNKNOWN : Validity.VALID;
    }

    private Validity ids() {
        List<Object> ids =
                with("generate", Outcome.OK).stream().map(Operation::result).toList();
        long duplicated = ids.stream()
                .distinct()
                .filter(id -> Collections.frequency(ids, id) > 1)
                .count();
        count("attempted", all.size());
        count("acknowledged", ids.size());
        count("duplicated", duplicated);
        return duplicated == 0 ? Validity.VALID : Validity.INVALID;
    }
}
