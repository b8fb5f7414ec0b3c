package dev.minos.history.internal.rows;

import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.edn.Edn;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Meanings;
import dev.minos.history.internal.table.RecordGroups;
import dev.minos.history.internal.table.Table;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.RandomAccess;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The records of a table, each with the {@link Header} of the names that it has. One thread. */
public final class Rows extends AbstractList<Row> implements RandomAccess {
    /** The records that have the same names. A column that they lack has an empty field. */
    record Shape(Header header, Field[] columns, List<Field> errors) {
        Field field(Column column) {
            return columns[column.ordinal()];
        }
    }

    private final Table table;
    private final RecordGroups byShape;
    private final Shape[] shapes;

    final Meanings<String> texts;
    final Meanings<String> words;
    /** Empty for a content that reports no error. */
    final Meanings<String> errors;

    public Rows(Table table) {
        this.table = table;
        texts = new Meanings<>(table.cells(), Rows::text);
        words = new Meanings<>(table.cells(), content -> Header.plain(text(content)));
        errors = new Meanings<>(table.cells(), content -> {
            String text = content instanceof EdnText ? Edn.name(content) : text(content);
            return Row.isError(text) ? text : "";
        });
        List<String> names = table.names();
        byShape = new RecordGroups(table.size());
        for (String name : names) {
            Field field = table.field(name);
            if (!field.isComplete(table.size())) {
                byShape.split(record -> field.has(record) ? 1 : 0);
            }
        }
        shapes = new Shape[byShape.size()];
        Arrays.setAll(shapes, group -> shape(names, byShape.first(group)));
    }

    private static String text(@Nullable Object content) {
        return content == null ? "" : content.toString().strip();
    }

    private Shape shape(List<String> all, int record) {
        List<String> names = new ArrayList<>(all);
        names.removeIf(name -> !table.field(name).has(record));
        Header header = new Header(names);
        Field[] columns = new Field[Column.values().length];
        for (Column column : Column.values()) {
            columns[column.ordinal()] =
                    header.has(column) ? table.field(header.name(column)) : new Field(table.cells());
        }
        List<Field> ofErrors = new ArrayList<>();
        header.errors.forEach(position -> ofErrors.add(table.field(names.get(position))));
        return new Shape(header, columns, ofErrors);
    }

    public Table table() {
        return table;
    }

    /** Whether the cells are texts, and have no types. */
    public boolean isCsv() {
        return table.cells().areTexts();
    }

    @Override
    public int size() {
        return table.size();
    }

    @Override
    public Row get(int record) {
        return new Row(this, shapes[byShape.of(record)], record);
    }

    /** The code of a cell. */
    public int code(int record, Column column) {
        return shapes[byShape.of(record)].field(column).code(record);
    }

    public boolean has(Column column) {
        return headers().stream().anyMatch(header -> header.has(column));
    }

    public List<Header> headers() {
        return Arrays.stream(shapes).map(Shape::header).toList();
    }

    /** The rows that have the same names. */
    public RecordGroups byShape() {
        return byShape.copy();
    }

    /** Separates the rows that differ in one of the columns. */
    public void split(RecordGroups groups, Column... columns) {
        Set<Field> fields = new LinkedHashSet<>();
        for (Shape shape : shapes) {
            for (Column column : columns) {
                if (shape.header().has(column)) {
                    fields.addAll(column == Column.ERROR ? shape.errors() : List.of(shape.field(column)));
                }
            }
        }
        fields.forEach(groups::split);
    }

    /** The first row of each of the present groups. */
    public List<Row> firsts(RecordGroups groups) {
        int[] firsts = new int[groups.size()];
        Arrays.setAll(firsts, groups::first);
        return new AbstractList<>() {
            @Override
            public Row get(int group) {
                return Rows.this.get(firsts[group]);
            }

            @Override
            public int size() {
                return firsts.length;
            }
        };
    }
}
