package dev.minos.history.internal.format;

import dev.minos.history.internal.block.Block;
import dev.minos.history.internal.block.ByteSearch;

/**
 * The fast path of {@link JsonHistoryReader}: finds the objects of an array that follow a comma, and that {@link
 * JsonEventScanner} can scan. One thread at a time.
 */
final class JsonElementScanner implements Block.Scanner<JsonElementScanner.Scanned> {
    /** An object on one line, and the line ends before it. */
    record Scanned(JepsenEvents.Raw raw, int lineEnds) {}

    private final JsonEventScanner objects = new JsonEventScanner();
    private int lineEnds;

    @Override
    public void scan(byte[] bytes, int length, Block<Scanned> found) {
        for (int from = 0, to; from < length; from = to) {
            to = ByteSearch.indexOf(bytes, from, length, '}') + 1;
            lineEnds = 0;
            int comma = skipBlanks(bytes, from, length);
            if (to <= length && bytes[comma] == ',') {
                JepsenEvents.Raw raw = objects.scan(bytes, skipBlanks(bytes, comma + 1, length), to);
                if (raw != null) {
                    found.add(from, to, new Scanned(raw, lineEnds));
                }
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
