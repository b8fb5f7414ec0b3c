package dev.minos.history.internal.format;

import dev.minos.history.internal.block.Block;
import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.edn.EdnScanner;
import dev.minos.history.internal.rows.Fields;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of {@link EdnHistoryReader}: finds the maps of a block that have keywords as keys and common forms as values.
 * {@code FastPathProperties} holds it to the general path. One thread at a time.
 */
final class EdnEventScanner implements Block.Scanner<EdnEventScanner.Scanned> {
    /** An event or else its fields, with the line ends in the white space before its map and within it. */
    record Scanned(JepsenEvents.@Nullable Raw raw, @Nullable Fields fields, int lineEndsBefore, int lineEndsWithin) {}

    private final EdnScanner edn = new EdnScanner();
    private final List<String> otherFields = new ArrayList<>();
    private final Fields noFields = new Fields();
    private final FieldMapping mapping;

    EdnEventScanner(FieldMapping mapping) {
        this.mapping = mapping;
    }

    @Override
    public void scan(byte[] bytes, int length, Block<Scanned> found) {
        for (int from = 0; from < length; ) {
            edn.reset(bytes, from, length);
            Scanned event = event();
            if (event == null) {
                from = ByteSearch.indexOf(bytes, edn.position(), length, '}') + 1;
            } else {
                found.add(from, edn.position(), event);
                from = edn.position();
            }
        }
    }

    private @Nullable Scanned event() {
        if (edn.skipToForm() != '{') {
            return null;
        }
        edn.skipBracket();
        int before = edn.lineEnds();
        if (!mapping.isIdentity()) {
            Fields fields = fields();
            return fields == null ? null : new Scanned(null, fields, before, edn.lineEnds() - before);
        }
        JepsenEvents.Raw raw = new JepsenEvents.Raw(0);
        otherFields.clear();
        int next = edn.skipToForm();
        for (; next == ':'; next = edn.skipToForm()) {
            if (!field(edn.keyword().name(), raw)) {
                return null;
            }
        }
        // The message for a wrong type quotes it as it was written.
        if (next != '}' || !(raw.type instanceof String type) || !JepsenEvents.isType(type)) {
            return null;
        }
        edn.skipBracket();
        return new Scanned(raw, null, before, edn.lineEnds() - before);
    }

    private @Nullable Fields fields() {
        Fields fields = noFields.copy();
        while (edn.skipToForm() == ':' && fields.size() < JsonEventScanner.MOST_FIELDS) {
            String name = edn.keyword().name();
            Object content = edn.form();
            if (content == EdnScanner.UNUSUAL || name.equals("valid?")) {
                return null;
            }
            fields.put(name, content);
        }
        if (edn.skipToForm() != '}' || fields.isEmpty()) {
            return null;
        }
        edn.skipBracket();
        return fields;
    }

    /** False if the content is unusual. That includes a time that is no number, which the general path may refuse. */
    private boolean field(String field, JepsenEvents.Raw raw) {
        return switch (field) {
            case "time" -> {
                long time = edn.whole();
                raw.time = time;
                yield time != EdnScanner.NO_NUMBER;
            }
            case "index" -> {
                long index = edn.whole();
                raw.index = (int) index;
                yield raw.index == index;
            }
            case "process" -> {
                long process = edn.whole();
                raw.process = process == EdnScanner.NO_NUMBER ? edn.form() : (Object) process;
                yield raw.process != EdnScanner.UNUSUAL && !(raw.process instanceof String);
            }
            case "type" -> {
                raw.type = edn.name();
                yield raw.type != EdnScanner.UNUSUAL;
            }
            case "f" -> {
                raw.f = edn.name();
                yield raw.f != EdnScanner.UNUSUAL;
            }
            case "value" -> {
                raw.value = edn.value();
                yield raw.value != EdnScanner.UNUSUAL;
            }
            case "mode", "node" -> put(field, edn.name(), raw);
            // Some of these are merged with an earlier value, whereas the general path keeps only a key's last one.
            default -> !otherFields.contains(field) && otherFields.add(field) && put(field, edn.form(), raw);
        };
    }

    private static boolean put(String field, @Nullable Object content, JepsenEvents.Raw raw) {
        raw.put(field, content);
        return content != EdnScanner.UNUSUAL;
    }
}
