package dev.minos.history.internal.guess;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the first records of a file as flat text, and later ones of a new shape, such as a rare timeout. One thread. */
final class FieldSample {
    static final int FIRST = 1_000;
    static final int MOST_FIELDS = 40;
    static final int MOST_READ = 200_000;

    final List<Map<String, String>> records = new ArrayList<>();
    private final Map<Integer, Integer> shapes = new HashMap<>();

    private FieldSample() {}

    static FieldSample of(Table table, int mostRead) {
        FieldSample sample = new FieldSample();
        int read = 0;
        for (; read < Math.min(table.size(), mostRead) && sample.records.size() <= 5 * FIRST; read++) {
            sample.add(table.record(read), read);
        }
        // A field that is rare must get the meaning that it has in a short file.
        for (String name : table.names().stream().limit(MOST_FIELDS).toList()) {
            Field field = table.field(name);
            int first = 0;
            while (first < table.size() && Cells.isNull(field.code(first))) {
                first++;
            }
            if (first >= read && first < table.size()) {
                sample.add(table.record(first), first);
            }
        }
        return sample;
    }

    private void add(Map<String, @Nullable Object> record, int position) {
        Map<String, @Nullable Object> flat = new LinkedHashMap<>();
        Table.flatten("", record, FieldSample::isStruct, flat::put);
        int shape = 0;
        for (var field : flat.entrySet()) {
            shape = field.getValue() == null ? shape : 31 * shape + shape(field.getKey(), field.getValue());
        }
        if (shapes.getOrDefault(shape, 0) >= 2 && position >= FIRST) {
            return;
        }
        Map<String, String> texts = new LinkedHashMap<>();
        flat.forEach((name, content) -> {
            if (content != null) {
                String text = FieldRule.text(content);
                texts.put(name, text.substring(0, Math.min(text.length(), 200)));
            }
        });
        if (!isOfNemesis(texts)) {
            shapes.merge(shape, 1, Integer::sum);
            records.add(texts);
        }
    }

    /** A word stands for itself, and anything else for whether it is zero or negative. */
    private static int shape(String name, Object content) {
        String text = content instanceof Long number ? (number > 0 ? "1" : "0") : FieldRule.text(content);
        boolean isWord = !name.equals("key") && !name.equals("value");
        for (int at = 0; isWord && at < text.length(); at++) {
            isWord = !Character.isDigit(text.charAt(at));
        }
        return 31 * name.hashCode() + (isWord ? text.hashCode() : text.equals("0") || text.startsWith("-") ? 1 : 0);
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

    /** A key or an error is data. So are a value and an output of several numbers, unless they have fields of an operation. */
    static boolean isStruct(String path, Object content) {
        if (!(content instanceof Map<?, ?> map)
                || map.size() > MOST_FIELDS
                || path.matches("(?i)(.*\\.)?(key|err|error|exception)")) {
            return false;
        }
        boolean mayBeData = path.equals("value")
                || (path.matches("output|result")
                        && map.size() > 1
                        && map.values().stream().allMatch(part -> part == null || part instanceof Number));
        return !mayBeData || map.keySet().stream().anyMatch(name -> Header.columnOf(FieldRule.text(name)) != null);
    }
}
