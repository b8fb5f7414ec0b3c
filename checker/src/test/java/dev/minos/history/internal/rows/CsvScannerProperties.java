package dev.minos.history.internal.rows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ScannedInput;
import dev.minos.history.internal.text.BadInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** The scanner splits CSV as FastCSV does, wherever the blocks end. */
final class CsvScannerProperties {
    private static final List<String> PIECES =
            List.of("a", "7", "\u00e9", " ", "\t", ",", ",", ";", "\n", "\r\n", "\"", "\"\"", "\"b\"", ",\"c,\n\",");
    private static final List<List<String>> REFUSED = List.of(List.of("refused"));

    /** FastCSV lets an unclosed quote take in the rest of the file, and then this last line is missing. */
    private static final String END = "end";

    @Property(tries = 5000, shrinking = ShrinkingMode.OFF)
    void recordsAndCellsAreThoseOfFastCsv(@ForAll long seed) throws IOException {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        StringBuilder csv = new StringBuilder();
        for (int count = random.nextInt(14); count > 0; count--) {
            csv.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        String text = csv + "\n" + END;
        char separator = ",;\t".charAt(random.nextInt(3));
        assertEquals(byLibrary(text, separator), scanned(text, separator, 1 + random.nextInt(20)), text);
    }

    private static List<List<String>> byLibrary(String text, char separator) {
        try {
            List<List<String>> records = CsvReader.builder()
                    .fieldSeparator(separator)
                    .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .skipEmptyLines(false)
                    .trimWhitespacesAroundQuotes(separator != '\t')
                    .ofCsvRecord(text)
                    .stream()
                    .map(CsvRecord::getFields)
                    .toList();
            return records.get(records.size() - 1).equals(List.of(END)) ? records : REFUSED;
        } catch (CsvParseException e) {
            return REFUSED;
        }
    }

    private static List<List<String>> scanned(String text, char separator, int blockBytes) throws IOException {
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        CsvScanner scanner = new CsvScanner(new ScannedInput(in, new BlockOptions(blockBytes, true)), separator);
        List<List<String>> records = new ArrayList<>();
        try {
            while (scanner.next()) {
                records.add(IntStream.range(0, scanner.width)
                        .mapToObj(scanner::text)
                        .toList());
            }
        } catch (BadInput e) {
            return REFUSED;
        }
        return records;
    }
}
