package dev.minos.history.internal.rows;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Finds a header whose names are unknown: of the lines without a number that stand right above a row, the widest. */
final class HeaderSearch {
    private static final Pattern NUMBER_OR_TIME = Pattern.compile("[ \"]*-?\\d[\\d.,:eETZ+ \"-]*");

    private HeaderSearch() {}

    /** The first line is the header if no other one is. */
    static CsvTable.Layout layout(List<String> lines, List<Character> separators) {
        CsvTable.Layout best = new CsvTable.Layout(0, separators.get(0));
        long widest = 0;
        for (char separator : separators) {
            boolean isAboveRow = true;
            for (int line = lines.size() - 1; line >= 0; line--) {
                List<String> cells = Arrays.asList(lines.get(line).split(Pattern.quote(String.valueOf(separator)), -1));
                long names = cells.stream()
                        .filter(cell -> cell.chars().anyMatch(Character::isLetter))
                        .count();
                boolean isComment = lines.get(line).startsWith("#");
                if (!isComment && cells.stream().anyMatch(NUMBER_OR_TIME.asMatchPredicate())) {
                    isAboveRow = true;
                } else if (names > 0) {
                    if (isAboveRow
                            && (names > widest || (names == widest && separator == best.separator() && !isComment))) {
                        best = new CsvTable.Layout(line, separator);
                        widest = names;
                    }
                    isAboveRow &= isComment || cells.stream().anyMatch(cell -> Header.unitExponent(cell) >= 0);
                }
            }
        }
        return best;
    }
}
