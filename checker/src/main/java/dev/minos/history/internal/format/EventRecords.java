package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Meanings;
import dev.minos.history.internal.table.Table;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The records of a table as events. One thread. */
final class EventRecords {
    private static final Set<String> USUAL = Set.of("index", "time", "process", "type", "f", "key", "value");

    final Table table;
    final Field times;
    private final Cells cells;
    private final boolean isJson;
    private final Field indexes;
    private final Field processes;
    private final Field types;
    private final Field functions;
    private final Field keys;
    private final Field values;
    private final String[] otherNames;
    private final Field[] others;
    private final Meanings<@Nullable Object> processMeanings;
    private final Meanings<@Nullable Object> typeMeanings;
    private final Meanings<@Nullable Object> functionMeanings;

    EventRecords(Table table, Format format) {
        this.table = table;
        cells = table.cells();
        isJson = format == Format.JSON || format == Format.JSONL;
        List<String> names = table.names();
        names.removeAll(USUAL);
        otherNames = names.toArray(new String[0]);
        others = new Field[otherNames.length];
        Arrays.setAll(others, at -> table.field(otherNames[at]));
        indexes = table.field("index");
        times = table.field("time");
        processes = table.field("process");
        types = table.field("type");
        functions = table.field("f");
        keys = table.field("key");
        values = table.field("value");
        processMeanings = new Meanings<>(cells, this::process);
        typeMeanings = new Meanings<>(cells, this::type);
        functionMeanings =
                new Meanings<>(cells, f -> f == null ? null : Edn.name(f).intern());
    }

    Raw get(int record) {
        Raw raw = new Raw(table.line(record));
        raw.process = process(record);
        raw.type = type(record);
        raw.f = functionMeanings.of(functions.code(record));
        raw.key = keys.get(record);
        raw.value = values.get(record);
        raw.time = time(record);
        raw.ground = (short) table.marks.code(record);
        long index = cells.whole(indexes.code(record));
        if (index == Cells.NOT_WHOLE && indexes.has(record)) {
            index = whole(indexes.get(record)) instanceof Long spelled ? spelled : -1;
        }
        raw.index = index == (int) index ? (int) index : -1;
        for (int at = 0; at < others.length; at++) {
            if (others[at].has(record)) {
                raw.put(otherNames[at], others[at].get(record));
            }
        }
        return raw;
    }

    @Nullable
    Object process(int record) {
        return processMeanings.of(processes.code(record));
    }

    @Nullable
    Object type(int record) {
        return typeMeanings.of(types.code(record));
    }

    /** Home-made recorders print 64-bit numbers as text. */
    @Nullable
    Object time(int record) {
        Object time = times.get(record);
        String text = isJson && time instanceof String written ? written.strip() : null;
        return text != null && text.length() <= 19 && text.matches("\\d+") ? EdnReader.whole(text) : time;
    }

    private @Nullable Object process(@Nullable Object content) {
        return content instanceof String text && text.matches("\\d{1,9}") ? Long.valueOf(text) : whole(content);
    }

    /** A wrong type stays as it is written, because the refusal quotes it. */
    private @Nullable Object type(@Nullable Object content) {
        boolean isTidied = isJson && (content instanceof String || content instanceof Double);
        Object type = isTidied ? String.valueOf(content).strip() : content;
        return JepsenEvents.isType(Edn.name(type)) ? Edn.name(type).intern() : type;
    }

    private @Nullable Object whole(@Nullable Object content) {
        String text = isJson && (content instanceof String || content instanceof Double)
                ? content.toString().strip()
                : null;
        return text != null && text.matches("\\d{1,19}(\\.0)?") ? EdnReader.whole(text.replace(".0", "")) : content;
    }
}
