package dev.minos.history.internal.format;

import dev.minos.history.internal.format.JepsenEvents.Raw;
import dev.minos.history.internal.rows.Cells;
import dev.minos.history.internal.rows.IntRecords;
import org.jspecify.annotations.Nullable;

/** Events that wait to be sorted, in a fraction of the memory of their objects. One thread. */
final class PackedEvents {
    /** The line, the index and the flags come before the codes of the contents. */
    private static final int PREFIX = 3;

    /** The flags have four booleans, and then the number of codes. Those of absent contents at the end are left out. */
    private static final int BOOLEANS = 4;

    private final Cells cells = Cells.ofValues();
    private final IntRecords records = new IntRecords();

    int size() {
        return records.size();
    }

    void add(Raw raw) {
        @Nullable
        Object[] contents = {
            raw.process,
            raw.time,
            raw.type,
            raw.f,
            raw.key,
            raw.value,
            raw.mode,
            raw.node,
            raw.version == -1 ? null : raw.version,
            raw.error,
            raw.expected,
            raw.actual,
            raw.resent,
            raw.token == -1 ? null : raw.token
        };
        int count = contents.length;
        while (count > 1 && contents[count - 1] == null) {
            count--;
        }
        int event = records.add(PREFIX + count);
        int[] page = records.page(event);
        int at = records.offset(event);
        page[at++] = Math.toIntExact(raw.line);
        page[at++] = raw.index;
        page[at++] = count << BOOLEANS
                | (raw.actualKnown ? 1 : 0)
                | (raw.isFinal ? 2 : 0)
                | (raw.hasIgnoredFields ? 4 : 0)
                | (raw.failedCasObserves ? 8 : 0);
        for (int i = 0; i < count; i++) {
            page[at + i] = cells.add(contents[i]);
        }
    }

    @Nullable
    Object process(int event) {
        return cells.value(records.page(event)[records.offset(event) + PREFIX]);
    }

    Raw get(int event) {
        int[] page = records.page(event);
        int at = records.offset(event);
        Raw raw = new Raw(page[at++]);
        raw.index = page[at++];
        int flags = page[at++];
        raw.actualKnown = (flags & 1) != 0;
        raw.isFinal = (flags & 2) != 0;
        raw.hasIgnoredFields = (flags & 4) != 0;
        raw.failedCasObserves = (flags & 8) != 0;
        for (int i = 0; i < flags >> BOOLEANS; i++) {
            set(raw, i, cells.value(page[at + i]));
        }
        return raw;
    }

    private static void set(Raw raw, int position, @Nullable Object content) {
        switch (position) {
            case 0 -> raw.process = content;
            case 1 -> raw.time = content;
            case 2 -> raw.type = content;
            case 3 -> raw.f = content;
            case 4 -> raw.key = content;
            case 5 -> raw.value = content;
            case 6 -> raw.mode = content;
            case 7 -> raw.node = content;
            case 8 -> raw.version = content instanceof Long version ? version : -1;
            case 9 -> raw.error = content;
            case 10 -> raw.expected = content;
            case 11 -> raw.actual = content;
            case 12 -> raw.resent = (String) content;
            default -> raw.token = content instanceof Long token ? token : -1;
        }
    }
}
