package dev.minos.history.internal.format;

import dev.minos.history.internal.block.Block;
import dev.minos.history.internal.block.ByteSearch;
import dev.minos.history.internal.rows.Fields;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The fast path of {@link JsonHistoryReader}: finds the objects that {@link JsonEventScanner} can scan.
 * One thread at a time.
 */
final class JsonElementScanner implements Block.Scanner<JsonElementScanner.Scanned> {
    /** An object on one line, as an event or else as its fields, and the line ends before it. */
    record Scanned(JepsenEvents.@Nullable Raw raw, @Nullable Fields fields, boolean followsComma, int lineEnds) {}

    private final JsonEventScanner objects = new JsonEventScanner();
    private final BooleanSupplier hasStandardEvents;
    private int lineEnds;

    JsonElementScanner(BooleanSupplier hasStandardEvents) {
        this.hasStandardEvents = hasStandardEvents;
    }

    @Override
    public void scan(byte[] bytes, int length, Block<Scanned> found) {
        boolean areEvents = hasStandardEvents.getAsBoolean();
        for (int from = 0, to; from < length; from = to) {
            lineEnds = 0;
            int next = skipBlanks(bytes, from, length);
            boolean followsComma = next < length && bytes[next] == ',';
            int start = followsComma ? skipBlanks(bytes, next + 1, length) : next;
            JepsenEvents.Raw raw = areEvents ? objects.event(bytes, start, length) : null;
            Fields fields = areEvents ? null : objects.fields(bytes, start, length);
            if (raw == null && fields == null) {
                to = ByteSearch.indexOf(bytes, from, length, '}') + 1;
            } else {
                to = objects.position();
                found.add(from, to, new Scanned(raw, fields, followsComma, lineEnds));
            }
        }
    }

    private int skipBlanks(byte[] bytes, int from, int to) {
        int at = from;
        for (; at < to; at++) {
            boolean beforeLineFeed = bytes[at] == '\r' && at + 1 < to && bytes[at + 1] == '\n';
            if (bytes[at] == '\n') {
                lineEnds++;
            } else if (bytes[at] != ' ' && bytes[at] != '\t' && !beforeLineFeed) {
                break;
            }
        }
        return at;
    }
}
