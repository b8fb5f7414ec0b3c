package dev.minos.history.internal.guess;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.CsvCells;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The records of a file as flat text, with a sample to guess from: the first records, and the first that has each field.
 * Instances are for one thread.
 */
final class FieldSample {
    static final int FIRST = 1_000;
    static final int MOST_FIELDS = 40;

    private static final int LONGEST = 200;

    final List<Map<String, String>> records = new ArrayList<>();
    private final Table table;
    private final List<FieldRule> rules;

    FieldSample(Table table, List<FieldRule> rules) {
        this.table = table;
        this.rules = rules;
        TreeSet<Integer> chosen = new TreeSet<>();
        IntStream.range(0, Math.min(table.size(), FIRST)).forEach(chosen::add);
        // A field that is rare must get the meaning that it has in a short file.
        for (String name : table.names().stream().limit(MOST_FIELDS).toList()) {
            Field field = table.field(name);
            IntStream.range(0, table.size())
                    .filter(record -> !Cells.isNull(field.code(record)))
                    .findFirst()
                    .ifPresent(chosen::add);
        }
        chosen.stream().map(this::record).filter(record -> !isOfNemesis(record)).forEach(records::add);
    }

    /** Returns all records of the clients. */
    Stream<Map<String, String>> all() {
        return IntStream.range(0, table.size()).mapToObj(this::record).filter(record -> !isOfNemesis(record));
    }

    private Map<String, String> record(int number) {
        Map<String, String> texts = new LinkedHashMap<>();
        Table.flatten("", table.record(number), this::opens, (name, content) -> {
            boolean isNull = content == null || (table.cells().areTexts() && CsvCells.isAbsent(content.toString()));
            String text = FieldRule.text(content);
            if (!isNull) {
                texts.put(name, text.substring(0, Math.min(text.length(), LONGEST)));
            }
        });
        return texts;
    }

    private boolean opens(String path, Object content) {
        return rules.stream().noneMatch(rule -> rule.field().equals(path))
                && (isStruct(path, content)
                        || rules.stream().anyMatch(rule -> rule.field().startsWith(path + ".")));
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
        boolean areNumbers =
                map.size() > 1 && map.values().stream().allMatch(part -> part == null || part instanceof Number);
        boolean mayBeData = path.equals("value") || (path.matches("output|result") && areNumbers);
        return !mayBeData || map.keySet().stream().anyMatch(name -> Header.columnOf(FieldRule.text(name)) != null);
    }
}
