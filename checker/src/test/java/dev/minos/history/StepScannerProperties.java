package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.block.ByteCursor;
import dev.minos.history.internal.column.StepScanner;
import dev.minos.history.internal.format.HistoryFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import net.jqwik.api.Example;

/** Scanned transactions give the history, the lines and the errors that the general parsers give. */
class StepScannerProperties {
    private static final BlockOptions GENERAL = new BlockOptions(1 << 14, false);
    private static final int FILES = Integer.getInteger("minos.txn.samples", 500);
    private static final List<String> NUMBERS = List.of("1", "12", "123", "-1", "0", "70000", "-123456789012345678");
    private static final List<String> RARE =
            List.of("nil", "\"a\"", "\"\"", "\"a}\"", "\"ä\"", ":k", ":k?", "[]", "1.5", "9223372036854775807", "true");
    private static final List<String> DAMAGE = List.of(
            "", "0", "7", "-", ",", " ", "\n", "\r", "\r\n", "\t", "[", "]", "{", "}", "\"", "\\", ":", ";", ".", "N",
            "l");

    @Example
    void scannedStepsAreThoseOfTheGeneralParsers() throws IOException {
        for (Format format : List.of(Format.JEPSEN_EDN, Format.JSONL, Format.JSON)) {
            int refused = 0;
            for (int seed = 0; seed < FILES; seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                String text = damaged(file(format, random), random);
                List<Object> general = read(text, format, GENERAL);
                assertEquals(general, read(text, format, new BlockOptions(1 + random.nextInt(3000), true)), text);
                refused += general.get(0) instanceof String ? 1 : 0;
            }
            assertTrue(refused > FILES / 10 && refused < FILES * 3 / 4, format + ": " + refused + " refused");
        }
    }

    @Example
    void theUsualStepsAreNotLeftToThem() {
        String steps =
                "[[:r 1 nil] [:append :x 2] [:w \"k\" -3] [:r 1 [1 2]] [:r 1 [1 2 30]] [:r 1 [1 2 3]] [:r 1 []]]";
        for (ByteCursor.Syntax syntax : ByteCursor.Syntax.values()) {
            byte[] bytes = (syntax == ByteCursor.Syntax.EDN ? steps : json(steps)).getBytes(StandardCharsets.UTF_8);
            assertNotNull(new StepScanner(syntax).scan(bytes, 0, bytes.length), syntax.name());
        }
    }

    private static String file(Format format, SplittableRandom random) {
        List<String> list = new ArrayList<>();
        List<String> events = new ArrayList<>();
        for (int i = 2 * random.nextInt(1, 8); i > 0; i--) {
            StringJoiner steps = new StringJoiner(" ", "[", "]");
            for (int left = random.nextInt(1, 4); left > 0; left--) {
                steps.add(step(list, random));
            }
            String type = i % 2 == 0 ? ":invoke" : ":ok";
            String f = i <= 2 && list.size() == 7 ? ":cas" : ":txn";
            events.add(
                    format == Format.JEPSEN_EDN
                            ? "{:type " + type + ", :process 0, :value " + steps + ", :f " + f + "}"
                            : json("{:type=" + type + " :process=0 :value=" + steps + " :f=" + f + "}"));
        }
        String text = format == Format.JSON
                ? "[" + String.join(any(List.of(",", ",\n", " ,\r\n\n  "), random), events) + "]"
                : String.join("\n", events);
        return random.nextBoolean() ? text : text.replace(",", ", ");
    }

    /** Reads return prefixes of one list, which sometimes changes. */
    private static String step(List<String> list, SplittableRandom random) {
        String key = random.nextInt(20) == 0 ? any(RARE, random) : "" + random.nextInt(2);
        String value = any(random.nextInt(40) == 0 ? RARE : NUMBERS, random);
        if (random.nextInt(3) == 0) {
            return "[" + any(List.of(":r", ":w", ":append", "\"r\""), random) + " " + key + " " + value + "]";
        }
        list.add(random.nextInt(4) == 0 ? random.nextInt(list.size() + 1) : list.size(), value);
        int length = Math.max(0, list.size() - random.nextInt(3));
        return "[:r " + key + " [" + String.join(" ", list.subList(0, length)) + "]]";
    }

    private static String json(String edn) {
        return edn.replaceAll(":([a-z?]+)", "\"$1\"")
                .replace("nil", "null")
                .replace(' ', ',')
                .replace('=', ':');
    }

    private static String damaged(String text, SplittableRandom random) {
        StringBuilder damaged = new StringBuilder(text);
        for (int left = random.nextInt(3); left > 0; left--) {
            int at = random.nextInt(damaged.length());
            damaged.replace(at, at + random.nextInt(2), any(DAMAGE, random));
        }
        return damaged.toString();
    }

    private static String any(List<String> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** All operations with their lines, or the error alone. */
    private static List<Object> read(String text, Format format, BlockOptions blocks) throws IOException {
        var in = new BufferedInputStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        History history;
        try {
            history = History.of(HistoryFile.read(format, in, "file", ReadOptions.detect(), blocks));
        } catch (HistoryFormatException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
        List<Object> all = new ArrayList<>(List.of(history.notes(), history.events()));
        for (int i = 0; i < history.size(); i++) {
            all.add(history.operation(i));
            all.add(List.of(history.invokedLine(i), history.endedLine(i), history.argument(i), history.result(i)));
        }
        return all;
    }
}
