package dev.minos.checker.internal.interpret;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.internal.model.InitialValues;
import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Values;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.format.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code --initial}: one value for every key, or a JSON object of values by key. What it means depends on the
 * history, because a register may hold an object, and JSON has no keywords.
 *
 * @param isJson false if {@code value} is the option's text, taken as it is
 */
public record InitialOption(@Nullable Object value, boolean isJson) {
    private static final Pattern COLLECTION = Pattern.compile("\\s*(#?\\{|\\[).*", Pattern.DOTALL);
    private static final int NAMES_SHOWN = 5;

    /** A model with its initial values, and what the user should know about them. */
    public record Applied(Model<?> model, List<String> notes) {}

    public static InitialOption parse(String text) {
        try {
            return new InitialOption(Json.parse(text), true);
        } catch (IllegalArgumentException e) {
            return new InitialOption(text, false);
        }
    }

    /** @throws IllegalArgumentException if the value is no state of the model */
    public Applied apply(Model<?> model, History history, Format format) {
        if (meansNil(history)) {
            return new Applied(model, List.of());
        }
        boolean hasKeywords = format.label().startsWith("jepsen");
        try {
            if (value instanceof Map<?, ?> byKey && isByKey(byKey, model, history, hasKeywords)) {
                Map<Object, @Nullable Object> values = new LinkedHashMap<>();
                byKey.forEach((name, one) -> values.put(name, forModel(one, model, history, hasKeywords)));
                return new Applied(Models.beginningByKey(values, model), unused(byKey, names(model, history)));
            }
            return new Applied(Models.beginningWith(forModel(value, model, history, hasKeywords), model), List.of());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--initial: " + e.getMessage(), e);
        }
    }

    /** The initial value of each key of a history of transactions. An object gives values by key. */
    Function<@Nullable Object, @Nullable Object> ofTransactions(History history, Format format, List<String> notes) {
        if (meansNil(history)) {
            return key -> null;
        }
        boolean hasKeywords = format.label().startsWith("jepsen");
        if (!(value instanceof Map<?, ?> byKey)) {
            return key -> hasKeywords ? withKeywords(value) : value;
        }
        notes.addAll(unused(byKey, names(keysOfSteps(history))));
        return key -> {
            Object one = byKey.get(key == null || byKey.containsKey(key.toString()) ? String.valueOf(key) : name(key));
            return hasKeywords ? withKeywords(one) : one;
        };
    }

    /** @throws IllegalArgumentException if the text looks like a collection and is not JSON */
    private boolean meansNil(History history) {
        if (isJson || history.values().find(value) >= 0) {
            return false;
        }
        if (COLLECTION.matcher(String.valueOf(value)).matches()) {
            throw new IllegalArgumentException("--initial " + value + " is not JSON; write values by key as"
                    + " '{\"x\":0,\"y\":1}' and elements as '[1,2]'");
        }
        return "nil".equals(value);
    }

    /** An object is one value only for registers that have no keys or that hold objects. */
    private static boolean isByKey(Map<?, ?> object, Model<?> model, History history, boolean hasKeywords) {
        Set<String> names = names(model, history);
        if (!Models.register(model)) {
            return !names.isEmpty() || Transactions.areOf(model);
        }
        Values values = history.values();
        if (names.isEmpty() || values.find(inHistory(object, history, hasKeywords)) >= 0) {
            return false;
        }
        return object.keySet().stream().anyMatch(names::contains)
                || IntStream.range(0, values.size()).noneMatch(id -> values.get(id) instanceof Map);
    }

    private static List<String> unused(Map<?, ?> byKey, Set<String> names) {
        List<String> unused = byKey.keySet().stream()
                .filter(name -> !names.contains(name))
                .map(name -> "\"" + name + "\"")
                .toList();
        return unused.isEmpty()
                ? List.of()
                : List.of("--initial names keys that this history does not have: "
                        + String.join(", ", unused.subList(0, Math.min(NAMES_SHOWN, unused.size())))
                        + (unused.size() > NAMES_SHOWN ? ", ..." : ""));
    }

    /** Every name by which an object can refer to a key of the history, or to a register of its transactions. */
    private static Set<String> names(Model<?> model, History history) {
        if (Transactions.areOf(model)) {
            return names(keysOfSteps(history));
        }
        Set<Object> keys = new HashSet<>();
        IntStream.range(1, history.keys().size()).mapToObj(history.keys()::get).forEach(keys::add);
        return names(keys);
    }

    private static Set<Object> keysOfSteps(History history) {
        Set<Object> keys = new HashSet<>();
        for (int op = 0; op < history.size(); op++) {
            for (int value : new int[] {history.argument(op), history.result(op)}) {
                Transactions.steps(history.values().get(value)).forEach(step -> keys.add(step.register()));
            }
        }
        return keys;
    }

    private static Set<String> names(Set<Object> keys) {
        Set<String> names = new HashSet<>();
        for (Object key : keys) {
            names.add(String.valueOf(key));
            names.add(name(key));
        }
        return names;
    }

    private static String name(Object key) {
        String text = String.valueOf(key);
        return key instanceof EdnText && text.startsWith(":") ? text.substring(1) : text;
    }

    private static @Nullable Object forModel(
            @Nullable Object json, Model<?> model, History history, boolean hasKeywords) {
        // A queue's elements stay a list: their order counts.
        return hasKeywords && model.name().endsWith("queue")
                ? withKeywords(json)
                : inHistory(json, history, hasKeywords);
    }

    /** The value as the history would hold it: in Jepsen's files ":a" is a keyword, and a list may be a set. */
    private static @Nullable Object inHistory(@Nullable Object json, History history, boolean hasKeywords) {
        boolean isAmbiguous =
                json instanceof String text ? text.startsWith(":") : json instanceof List || json instanceof Map;
        if (!hasKeywords || !isAmbiguous || history.values().find(json) >= 0) {
            return json;
        }
        Object edn = withKeywords(json);
        boolean isSet = edn instanceof List<?> list
                && history.values().find(list) < 0
                && new HashSet<>(list).size() == list.size()
                && history.values().find(new HashSet<>(list)) >= 0;
        return isSet && edn instanceof List<?> list ? new HashSet<>(list) : edn;
    }

    private static @Nullable Object withKeywords(@Nullable Object json) {
        if (json instanceof List<?> list) {
            List<@Nullable Object> elements = new ArrayList<>();
            list.forEach(element -> elements.add(withKeywords(element)));
            return elements;
        }
        if (json instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> entries = new HashMap<>();
            map.forEach((name, element) -> entries.put(withKeywords(name), withKeywords(element)));
            return entries;
        }
        return json instanceof String text && text.startsWith(":") ? new EdnText(text) : json;
    }

    static String jsonByKey(Map<Object, @Nullable Object> values) {
        Map<String, @Nullable Object> named = new LinkedHashMap<>();
        values.forEach((key, value) -> named.put(name(key), value));
        return InitialValues.json(named);
    }
}
