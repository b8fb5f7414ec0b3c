package dev.minos.history.internal.table;

import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Records with named fields: the rows or events of a file, in the file's order. A syntax puts the fields of the record {@link
 * #size} and then calls {@link #add}. One thread; copies share the dictionary, so other threads must lock {@link #cells}.
 */
public final class Table {
    private static final int BYTES_PER_BATCH = 1 << 20;
    private static final int RECORDS_PER_BATCH = 1 << 12;

    private final Cells cells;
    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final Field lines;

    /** A number that a reading notes for each record, in place of a code. A copy starts with zeros. */
    public final Field marks;

    private int size;
    private long linesBefore;

    private Runnable afterBatch = () -> {};
    private long endOfBatch = BYTES_PER_BATCH;

    public Table(Cells cells) {
        this(cells, new Field(cells));
    }

    private Table(Cells cells, Field lines) {
        this.cells = cells;
        this.lines = lines;
        marks = new Field(cells);
    }

    public Cells cells() {
        return cells;
    }

    public int size() {
        return size;
    }

    /** Returns the line on which a record starts. The lines of joined files are counted on from file to file. */
    public long line(int record) {
        return lines.code(record);
    }

    /** Returns the names that some record has. */
    public List<String> names() {
        List<String> names = new ArrayList<>(fields.keySet());
        names.removeIf(name -> !field(name).occurs(size));
        return names;
    }

    /** Returns the field of this name, which is empty if no record has it. */
    public Field field(String name) {
        Field field = fields.get(name);
        if (field == null) {
            field = new Field(cells);
            fields.put(name, field);
        }
        return field;
    }

    public void put(String name, Field field) {
        fields.put(name, field);
    }

    public void remove(String name) {
        fields.remove(name);
    }

    /** Returns the fields that a record has. */
    public Map<String, @Nullable Object> record(int record) {
        Map<String, @Nullable Object> contents = new LinkedHashMap<>();
        synchronized (cells) {
            fields.forEach((name, field) -> {
                if (field.has(record)) {
                    contents.put(name, field.get(record));
                }
            });
        }
        return contents;
    }

    /** Completes the record whose fields have been put. */
    public void add(long line) {
        if (fields.size() > Limits.FIELDS) {
            throw new BadInput(line, Limits.TOO_MANY_FIELDS);
        }
        lines.set(size++, Math.toIntExact(linesBefore + line));
        if (size % RECORDS_PER_BATCH == 0 || bytes() >= endOfBatch) {
            afterBatch.run();
            endOfBatch = bytes() + BYTES_PER_BATCH;
        }
    }

    public void add(long line, Map<String, @Nullable Object> record) {
        if (record.size() > Limits.FIELDS) {
            throw new BadInput(line, Limits.TOO_MANY_FIELDS);
        }
        record.forEach((name, content) -> field(name).put(size, content));
        add(line);
    }

    /** Removes the records from this one on, and the fields that have been put since. */
    public void truncate(int records) {
        for (Field field : fields.values()) {
            for (int record = records; record <= size; record++) {
                field.remove(record);
            }
        }
        size = records;
    }

    /** Starts the records of another file, whose lines are counted on from {@code line}. */
    public void continueAfter(long line) {
        linesBefore = line;
    }

    /**
     * Sets the action that runs whenever some thousand records or a megabyte have been added. It may
     * {@linkplain #takeRecords take} them.
     */
    public void afterEachBatch(Runnable action) {
        afterBatch = action;
    }

    /** Returns about how much memory the contents take. */
    public long bytes() {
        return cells.wordBytes + cells.entryBytes;
    }

    /** Moves all records to a table that another thread may use. The words also stay here while they are few. */
    public Table takeRecords() {
        boolean isCrowded = cells.wordBytes > BYTES_PER_BATCH;
        Cells taken = cells.takeEntries();
        Table batch = new Table(taken, lines.moveTo(taken));
        fields.forEach((name, field) -> {
            batch.put(name, field.moveTo(taken));
            field.wordBytes = isCrowded ? 0 : field.wordBytes;
        });
        if (isCrowded) {
            cells.clearWords();
        }
        batch.size = size;
        size = 0;
        return batch;
    }

    /** Returns a copy of the first records that may be changed, and takes memory only where it is changed. */
    public Table copy(int records) {
        Table copy = new Table(cells, lines);
        fields.forEach((name, field) -> copy.put(name, field.copy()));
        copy.size = records;
        return copy;
    }

    /**
     * Returns a copy in which the named maps and lists that {@code opens} accepts are replaced by fields such as
     * {@code in.key}.
     */
    public Table flattened(Collection<String> names, BiPredicate<String, Object> opens) {
        Table flat = copy(size);
        synchronized (cells) {
            for (String name : names) {
                Field nested = fields.get(name);
                for (int record = 0; nested != null && !cells.areTexts() && record < size; record++) {
                    Object content = nested.get(record);
                    if (isOpened(name, content, opens)) {
                        int at = record;
                        flat.field(name).remove(at);
                        flatten(
                                name,
                                content,
                                opens,
                                (path, inner) -> flat.field(path).put(at, inner));
                    }
                }
            }
        }
        return flat;
    }

    /** Returns a field that holds the list of the contents of these fields, in each record that has any of them. */
    public Field combined(List<Field> parts) {
        Field combined = new Field(cells);
        Map<List<Integer>, Integer> codes = new HashMap<>();
        for (int record = 0; record < size; record++) {
            int at = record;
            List<Integer> ofParts = parts.stream().map(part -> part.code(at)).toList();
            if (!ofParts.stream().allMatch(Cells::isNull)) {
                combined.set(
                        at,
                        codes.computeIfAbsent(
                                ofParts,
                                first -> cells.of(first.stream().map(cells::get).toList(), combined)));
            }
        }
        return combined;
    }

    /** Passes on a content, or the entries of a map or list that {@code opens} accepts. A map without a name is opened too. */
    public static void flatten(
            String path,
            @Nullable Object content,
            BiPredicate<String, Object> opens,
            BiConsumer<String, @Nullable Object> to) {
        if (!isOpened(path, content, opens)) {
            to.accept(path, content);
        } else if (content instanceof Map<?, ?> map) {
            String prefix = path.isEmpty() ? "" : path + ".";
            map.forEach((name, inner) -> flatten(prefix + Edn.name(name), inner, opens, to));
        } else if (content instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                flatten(path + "." + i, list.get(i), opens, to);
            }
        }
    }

    private static boolean isOpened(String path, @Nullable Object content, BiPredicate<String, Object> opens) {
        return content instanceof Map<?, ?>
                ? path.isEmpty() || opens.test(path, content)
                : content instanceof List<?> && opens.test(path, content);
    }
}
