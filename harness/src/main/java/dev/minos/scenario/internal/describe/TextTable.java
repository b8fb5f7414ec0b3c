package dev.minos.scenario.internal.describe;

import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import org.apache.commons.lang3.StringUtils;

/** Aligns rows of text in columns, two spaces apart. */
public final class TextTable {
    private TextTable() {}

    /**
     * Returns a line for each row. The rows must have the same number of cells.
     *
     * @param isRightAligned takes the index of a column
     */
    public static List<String> lines(List<List<String>> rows, IntPredicate isRightAligned) {
        int[] widths = new int[rows.isEmpty() ? 0 : rows.get(0).size()];
        rows.forEach(row -> Arrays.setAll(
                widths, column -> Math.max(widths[column], row.get(column).length())));
        return rows.stream().map(row -> line(row, widths, isRightAligned)).toList();
    }

    private static String line(List<String> row, int[] widths, IntPredicate isRightAligned) {
        StringJoiner line = new StringJoiner("  ");
        for (int column = 0; column < widths.length; column++) {
            String cell = row.get(column);
            if (isRightAligned.test(column)) {
                line.add(StringUtils.leftPad(cell, widths[column]));
            } else {
                line.add(column == widths.length - 1 ? cell : StringUtils.rightPad(cell, widths[column]));
            }
        }
        return line.toString();
    }
}
