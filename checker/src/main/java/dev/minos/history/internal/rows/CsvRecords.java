package dev.minos.history.internal.rows;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import java.util.Arrays;

/** Makes the cells of each record from FastCSV's characters, without a string for a text that repeats. One thread, one file. */
final class CsvRecords extends AbstractBaseCsvCallbackHandler<Cell[]> {
    static final int MOST_COLUMNS = 16_384;

    private static final int RECENT_BITS = 14;
    /** Larger numbers are mostly times, which would only displace the cells that repeat. */
    private static final long LARGEST_SHARED = 9_999;

    private final Cell empty = new Cell("");
    /** The latest cell of each hash. */
    private final Cell[] recent = new Cell[1 << RECENT_BITS];

    private Cell[] cells = new Cell[16];
    private int lineEnds;
    private boolean isPadded;

    /** How many line ends the cells of the latest record hold. */
    int lineEnds() {
        return lineEnds;
    }

    /** Whether a cell of the latest record starts or ends with a space. */
    boolean isPadded() {
        return isPadded;
    }

    @Override
    protected void handleBegin(long line) {
        lineEnds = 0;
        isPadded = false;
    }

    @Override
    protected void handleEmpty() {
        cells[0] = empty;
    }

    @Override
    protected void handleField(int position, char[] buffer, int from, int length, boolean isQuoted) {
        if (position == MOST_COLUMNS) {
            throw new CsvParseException("too many fields");
        }
        if (position == cells.length) {
            cells = Arrays.copyOf(cells, 2 * position);
        }
        cells[position] = length == 0 ? empty : cell(buffer, from, from + length);
        for (int i = from; isQuoted && i < from + length; i++) {
            lineEnds += buffer[i] == '\n' ? 1 : 0;
        }
    }

    @Override
    protected Cell[] buildRecord() {
        Cell[] record = new Cell[getFieldCount()];
        System.arraycopy(cells, 0, record, 0, record.length);
        return record;
    }

    private Cell cell(char[] buffer, int from, int to) {
        long whole = whole(buffer, from, to);
        if (whole > LARGEST_SHARED) {
            return new Cell(whole);
        }
        isPadded |= Padding.is(buffer[from]) || Padding.is(buffer[to - 1]);
        int hash = 0;
        for (int i = from; i < to; i++) {
            hash = (hash + buffer[i]) * 0x9E3779B9;
        }
        int slot = hash >>> Integer.SIZE - RECENT_BITS;
        Cell cell = recent[slot];
        if (cell == null || !(whole == Cell.NOT_WHOLE ? spells(cell, buffer, from, to) : cell.whole == whole)) {
            cell = whole == Cell.NOT_WHOLE ? new Cell(new String(buffer, from, to - from)) : new Cell(whole);
            recent[slot] = cell;
        }
        return cell;
    }

    private static boolean spells(Cell cell, char[] buffer, int from, int to) {
        if (!(cell.content() instanceof String text) || text.length() != to - from) {
            return false;
        }
        for (int i = from; i < to; i++) {
            if (text.charAt(i - from) != buffer[i]) {
                return false;
            }
        }
        return true;
    }

    /** The number, if {@link Long#toString(long)} spells it so and it is not negative. */
    private static long whole(char[] buffer, int from, int to) {
        if (to - from > 19 || (buffer[from] == '0' && to - from > 1)) {
            return Cell.NOT_WHOLE;
        }
        long whole = 0;
        for (int i = from; i < to; i++) {
            int digit = buffer[i] - '0';
            if (digit < 0 || digit > 9) {
                return Cell.NOT_WHOLE;
            }
            whole = 10 * whole + digit;
        }
        return whole < 0 ? Cell.NOT_WHOLE : whole; // Nineteen digits can overflow only into the sign.
    }
}
