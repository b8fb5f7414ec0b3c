package dev.minos.history.internal.table;

import dev.minos.history.internal.edn.Edn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The distinct contents of a field, numbered in the order in which they first occur. Immutable. */
public final class Distinct {
    private final RecordGroups groups;
    private final int[] positions;
    private final int[] counts;
    private final List<Object> contents = new ArrayList<>();

    Distinct(Field field, int records) {
        groups = new RecordGroups(records);
        groups.split(field);
        positions = new int[groups.size()];
        counts = new int[groups.size()];
        int[] sizes = groups.counts();
        Map<Object, Integer> known = new HashMap<>();
        for (int group = 0; group < positions.length; group++) {
            Object content = field.get(groups.first(group));
            positions[group] = content == null ? -1 : known.computeIfAbsent(content, unused -> contents.size());
            if (content != null) {
                if (positions[group] == contents.size()) {
                    contents.add(content);
                }
                counts[positions[group]] += sizes[group];
            }
        }
    }

    public int size() {
        return contents.size();
    }

    /** The position of a record's content; -1 if the field is missing or null, or an empty cell of CSV. */
    public int at(int record) {
        return positions[groups.of(record)];
    }

    public Object content(int position) {
        return contents.get(position);
    }

    /** The content as a rule of {@code --field} names it. */
    public String text(int position) {
        return Edn.name(content(position)).strip();
    }

    /** How many records have the content. */
    public int count(int position) {
        return counts[position];
    }
}
