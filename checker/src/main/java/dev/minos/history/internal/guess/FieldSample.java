package dev.minos.history.internal.guess;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.FieldMapping;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Keeps the first records of a file as flat text, and later ones of a new shape, such as a rare timeout. One thread. */
final class FieldSample implements ObjLongConsumer<Map<String, @Nullable Object>> {
    static final int FIRST = 1_000;
    static final int MOST_FIELDS = 40;
    private static final int MOST_READ = 200_000;

    final List<Map<String, String>> records = new ArrayList<>();
    private final Map<Integer, Integer> shapes = new HashMap<>();
    private int read;

    /** This exception stops the reader once the sample has seen enough. */
    static final class Complete extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    @Override
    public void accept(Map<String, @Nullable Object> record, long line) {
        if (++read > MOST_READ || records.size() > 5 * FIRST) {
            throw new Complete();
        }
        Map<String, @Nullable Object> flat = new LinkedHashMap<>();
        FieldMapping.flatten("", record, FieldSample::isStruct, flat);
        Map<String, String> texts = new LinkedHashMap<>();
        int shape = 0;
        for (var field : flat.entrySet()) {
            String text = FieldRule.text(field.getValue());
            if (field.getValue() != null) {
                texts.put(field.getKey(), text.substring(0, Math.min(text.length(), 200)));
                boolean isWord = text.chars().noneMatch(Character::isDigit)
                        && !field.getKey().matches("key|value");
                shape = 31 * shape
                        + (field.getKey() + (isWord ? text : text.equals("0") || text.startsWith("-"))).hashCode();
            }
        }
        if (!isOfNemesis(texts) && (shapes.merge(shape, 1, Integer::sum) <= 2 || read <= FIRST)) {
            records.add(texts);
        }
    }

    /** If no field has the name of a process, a record of a client is known by its function. */
    private static boolean isOfNemesis(Map<String, String> record) {
        return record.containsValue("nemesis")
                && record.keySet().stream()
                        .filter(field -> Header.columnOf(field) == Column.PROCESS)
                        .findFirst()
                        .map(process -> "nemesis".equals(record.get(process)))
                        .orElseGet(() -> record.values().stream().noneMatch(Functions::isKnown));
    }

    /** A map under the name of a value or an error is data, unless it has fields of an operation. */
    private static boolean isStruct(String path, Object content) {
        return content instanceof Map<?, ?> map
                && map.size() <= MOST_FIELDS
                && !path.matches("(?i)(.*\\.)?(key|err|error|exception)")
                && (!path.equals("value")
                        || map.keySet().stream().anyMatch(name -> Header.columnOf(FieldRule.text(name)) != null));
    }
}
