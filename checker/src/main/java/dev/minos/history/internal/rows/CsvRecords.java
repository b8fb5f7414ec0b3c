package dev.minos.history.internal.rows;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import java.util.Arrays;

/** Makes the codes of each record's cells from FastCSV's characters, without strings. One thread, one file. */
final class CsvRecords extends AbstractBaseCsvCallbackHandler<int[]> {
    static final int MOST_COLUMNS = 16_384;

    private final Cells cells;
    private int[] codes = new int[16];
    private int lineEnds;
    private boolean isPadded;

    CsvRecords(Cells cells) {
        this.cells = cells;
    }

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
        codes[0] = cells.add("");
    }

    @Override
    protected void handleField(int position, char[] buffer, int from, int length, boolean isQuoted) {
        if (position == MOST_COLUMNS) {
            throw new CsvParseException("too many fields");
        }
        if (position == codes.length) {
            codes = Arrays.copyOf(codes, 2 * position);
        }
        codes[position] = cells.add(buffer, from, from + length);
        isPadded |= length > 0 && (Padding.is(buffer[from]) || Padding.is(buffer[from + length - 1]));
        for (int i = from; isQuoted && i < from + length; i++) {
            lineEnds += buffer[i] == '\n' ? 1 : 0;
        }
    }

    @Override
    protected int[] buildRecord() {
        return Arrays.copyOf(codes, getFieldCount());
    }
}
