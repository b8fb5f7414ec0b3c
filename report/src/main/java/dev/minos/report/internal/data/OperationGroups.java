package dev.minos.report.internal.data;

import dev.minos.history.History;
import dev.minos.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the page tells apart: what has a mode (reads, pages, watches) by it, and everything that changes the store.
 */
public final class OperationGroups {
    public static final String WRITE = "write";
    private static final String READ = "read";

    private final History history;
    private final List<String> names;
    private final List<String> labels;
    private final int[] kinds;

    private OperationGroups(History history, List<String> names, List<String> labels, int[] kinds) {
        this.history = history;
        this.names = List.copyOf(names);
        this.labels = List.copyOf(labels);
        this.kinds = kinds;
    }

    public static OperationGroups of(Run run) {
        History history = run.history();
        Map<String, Set<String>> functions = new HashMap<>();
        for (int i = 0; i < history.size(); i++) {
            functions
                    .computeIfAbsent(nameOf(history, i), name -> new HashSet<>())
                    .add(history.f(i));
        }
        List<String> names = new ArrayList<>(run.info().ordered(functions.keySet()));
        if (names.remove(READ)) {
            names.add(READ);
        }
        // An outside workload may do everything in a mode; then there is no group of writes.
        if (names.remove(WRITE) || names.isEmpty() || run.info().isOfRegisters()) {
            names.add(WRITE);
        }
        List<String> labels = names.stream()
                .map(name -> label(name, functions.getOrDefault(name, Set.of())))
                .toList();
        int[] kinds = new int[history.size()];
        Arrays.setAll(kinds, i -> names.indexOf(nameOf(history, i)));
        return new OperationGroups(history, names, labels, kinds);
    }

    /** One group for each function and mode, for a history whose workload is not known. */
    public static OperationGroups byFunction(History history) {
        Map<String, Integer> numbers = new TreeMap<>();
        for (int i = 0; i < history.size(); i++) {
            numbers.put(functionOf(history, i), 0);
        }
        List<String> names = List.copyOf(numbers.keySet());
        for (int kind = 0; kind < names.size(); kind++) {
            numbers.put(names.get(kind), kind);
        }
        int[] kinds = new int[history.size()];
        Arrays.setAll(kinds, i -> numbers.getOrDefault(functionOf(history, i), 0));
        return new OperationGroups(history, names, names, kinds);
    }

    private static String nameOf(History history, int i) {
        return Objects.requireNonNullElse(history.mode(i), history.f(i).equals(Operation.READ) ? READ : WRITE);
    }

    private static String functionOf(History history, int i) {
        return history.mode(i) == null ? history.f(i) : history.f(i) + " (" + history.mode(i) + ")";
    }

    private static String label(String name, Set<String> functions) {
        if (name.equals(WRITE) || name.equals(READ)) {
            return name + "s";
        }
        // "stale reads" is a verdict.
        String mode = name.equals("stale") ? "stale-mode" : name;
        return mode + (functions.equals(Set.of(Operation.READ)) ? " reads" : " operations");
    }

    public List<String> names() {
        return names;
    }

    public int size() {
        return names.size();
    }

    /** The number in {@link #names} of what operation {@code i} of the history is. */
    public int of(int i) {
        return kinds[i];
    }

    public History history() {
        return history;
    }

    /** What a reader calls each group, in the order of {@link #names}. */
    public List<String> labels() {
        return labels;
    }
}
