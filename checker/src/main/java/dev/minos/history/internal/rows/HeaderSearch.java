package dev.minos.history.internal.rows;

import dev.minos.history.internal.text.BadInput;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells a header from the lines above it. */
final class HeaderSearch {
    private static final Pattern NUMBER_OR_TIME = Pattern.compile("[ \"]*-?\\d[\\d.,:eETZ+ \"-]*");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");

    private HeaderSearch() {}

    /** A header of unknown names is the widest line without a number that stands right above a row, or else the first line. */
    static CsvTable.Layout layout(List<String> lines, List<Character> separators) {
        CsvTable.Layout best = new CsvTable.Layout(0, separators.get(0));
        long widest = 0;
        for (char separator : separators) {
            boolean isAboveRow = true;
            for (int line = lines.size() - 1; line >= 0; line--) {
                List<String> cells = cells(lines.get(line), separator);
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

    /** Refuses a title that could be a row: a restarted client may write its header late. */
    static void refuseRowsAbove(List<String> lines, CsvTable.Layout layout) {
        if (layout.titleLines() == 0) {
            return;
        }
        Header header = new Header(cells(lines.get(layout.titleLines()), layout.separator()));
        for (int line = 0; line < layout.titleLines(); line++) {
            List<String> cells = cells(lines.get(line), layout.separator());
            if (cells.size() == header.names().size() && !cells.get(0).startsWith("#") && isRow(cells, header)) {
                throw new BadInput(line + 1, "this seems to be an operation, but it stands above the header");
            }
        }
    }

    /** The end may be missing. If the header has other names, any two cells may be the times. */
    private static boolean isRow(List<String> cells, Header header) {
        if (!header.has(Column.START) || !header.has(Column.F)) {
            return cells.stream().filter(NUMBER_OR_TIME.asMatchPredicate()).count() > 1;
        }
        return NUMBER_OR_TIME.matcher(cells.get(header.position(Column.START))).matches()
                && !cells.get(header.position(Column.F)).isBlank();
    }

    private static List<String> cells(String line, char separator) {
        String plain = QUOTED.matcher(line)
                .replaceAll(cell -> Matcher.quoteReplacement(cell.group().replace(separator, ' ')));
        return List.of(plain.split(Pattern.quote(String.valueOf(separator)), -1));
    }
}
