package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Numbers the processes of a table. {@code client-3} is process 3, if all names have different numbers. Immutable. */
public final class ProcessNumbers {
    private static final Pattern NUMBERED = Pattern.compile("(?:\\D{0,100})(\\d{1,9})(?:[.,]0+)?");
    private static final int NAMES_SHOWN = 10;

    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final boolean renumbered;
    private final int firstFree;

    public ProcessNumbers(List<Row> rows) {
        Map<String, Integer> own = new HashMap<>();
        for (Row row : rows) {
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
        firstFree = numbers.values().stream().max(Integer::compare).orElse(-1) + 1;
    }

    /** A row that names no process is a process of its own. */
    public int of(Row row, int position) {
        String name = row.text(Column.PROCESS);
        return name == null ? firstFree + position : Objects.requireNonNull(numbers.get(name));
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
