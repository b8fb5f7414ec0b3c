package dev.minos.history.internal.rows;

import dev.minos.history.internal.table.RecordGroups;
import dev.minos.history.internal.text.BadInput;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Numbers the processes of a table. {@code client-3} is process 3, if all names have different numbers. Immutable. */
public final class ProcessNumbers {
    /** The process of a row of the nemesis. */
    public static final int NEMESIS = -1;

    private static final int UNNAMED = -2;
    private static final Pattern NUMBERED = Pattern.compile("(?:\\D{0,100})(\\d{1,9})(?:[.,]0+)?");
    private static final int NAMES_SHOWN = 10;

    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final RecordGroups groups;
    private final int[] ofGroup;
    private final boolean renumbered;
    private final int firstFree;

    public ProcessNumbers(Rows rows) {
        groups = rows.byShape();
        rows.split(groups, Column.PROCESS);
        List<Row> firsts = rows.firsts(groups);
        Map<String, Integer> own = new HashMap<>();
        for (Row row : firsts) {
            String name = row.text(Column.PROCESS);
            if (name != null && numbers.putIfAbsent(name, numbers.size()) == null) {
                Matcher numbered = NUMBERED.matcher(name);
                if (numbered.matches()) {
                    own.put(name, Integer.parseInt(numbered.group(1)));
                }
            }
        }
        renumbered = new HashSet<>(own.values()).size() < numbers.size();
        if (!renumbered) {
            numbers.putAll(own);
        }
        firstFree = numbers.isEmpty() ? 0 : Collections.max(numbers.values()) + 1;
        ofGroup = new int[firsts.size()];
        for (int group = 0; group < ofGroup.length; group++) {
            Row row = firsts.get(group);
            boolean isNemesis = row.word(Column.PROCESS).equals("nemesis");
            ofGroup[group] = isNemesis ? NEMESIS : numbers.getOrDefault(row.text(Column.PROCESS), UNNAMED);
        }
    }

    /** A row that names no process is a process of its own. */
    public int of(int record) {
        int number = ofGroup[groups.of(record)];
        return number == UNNAMED ? firstFree + record : number;
    }

    boolean isNamed(int record) {
        return ofGroup[groups.of(record)] != UNNAMED;
    }

    public boolean isEmpty() {
        return numbers.isEmpty();
    }

    public boolean hasNemesis() {
        return Arrays.stream(ofGroup).anyMatch(number -> number == NEMESIS);
    }

    /** Which name has which number, if that is not evident; else null. */
    public @Nullable String note() {
        if (!renumbered) {
            return null;
        }
        return numbers.entrySet().stream()
                .limit(NAMES_SHOWN)
                .map(entry -> entry.getValue() + " is " + BadInput.brief(entry.getKey()))
                .collect(Collectors.joining(
                        ", ",
                        "processes are numbered in the file's order: ",
                        numbers.size() > NAMES_SHOWN ? ", …" : ""));
    }
}
