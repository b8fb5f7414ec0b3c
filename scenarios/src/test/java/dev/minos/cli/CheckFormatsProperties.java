package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One history gets the same verdict, doubts and hints in every format and spelling. Its operations follow one another, each
 * written as "f value outcome error", where the last two are optional.
 */
class CheckFormatsProperties {
    /** Values that start like this are read with {@code --independent}. */
    private static final String KEYED = "[4,";

    private enum Spelling {
        STANDARD,
        CAPITALS,
        GO;

        String of(String word) {
            return switch (this) {
                case STANDARD -> word;
                case CAPITALS -> word.equals("error") ? word : word.toUpperCase(Locale.ROOT);
                case GO -> Map.of("read", "Get", "write", "Put", "error", "err").getOrDefault(word, word);
            };
        }
    }

    /** The arguments of a line are process, type, f, value, the name of the error, the error, start and end. */
    private enum Layout {
        EDN("{:process %d :type :%s :f :%s :value %s :%s %s}"),
        TEXT("%d\t:%s\t:%s\t%s\t%6$s"),
        LOG("INFO  jepsen.print - %d\t:%s\t:%s\t%s\t%6$s"),
        JSONL("{'process':%d,'type':'%s','f':'%s','value':%s,'%s':%s}"),
        ARRAY(JSONL.line + ","),
        JSON_ROWS("{'client':%d,'status':'%s','op':'%s','value':%s,'%s':%s,'call':%d,'return':%d}"),
        CSV("%d;%s;%s;%s;%6$s;%7$d;%8$d");

        private final String line;

        Layout(String line) {
            this.line = line;
        }

        String text(List<String> operations, Spelling spelling) {
            String name = spelling.of("error");
            boolean rows = this == JSON_ROWS || this == CSV;
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < operations.size(); i++) {
                String[] words = operations.get(i).split(" ", 4);
                String f = spelling.of(words[0]);
                String outcome = words.length > 2 ? words[2] : "ok";
                if (!rows) {
                    String nothing = words[1].startsWith(KEYED) ? KEYED + "null]" : "null";
                    String argument = words[0].matches("read|dequeue") ? nothing : words[1];
                    lines.add(line.formatted(i, spelling.of("invoke"), f, argument, name, null));
                }
                String type = rows && outcome.equals("ok") ? "" : spelling.of(outcome);
                String error = words.length > 3 ? "'" + words[3] + "'" : "null";
                lines.add(line.formatted(i, type, f, words[1], name, error, 2 * i, 2 * i + 1));
            }
            String text = String.join("\n", lines).replace('\'', '"') + "\n";
            return switch (this) {
                case EDN, TEXT, LOG -> text.replace("\tnull\n", "\n").replace("null", "nil");
                case ARRAY -> "[" + text + "]";
                case CSV -> "client;status;op;value;" + name + ";call;return\n" + text;
                case JSONL, JSON_ROWS -> text;
            };
        }
    }

    @Provide
    Arbitrary<List<String>> histories() {
        return Arbitraries.of(
                        "write 1;write 2;write 2 info timeout;write 1 fail timeout;read 0;read 1;read null;delete null",
                        "write 1;read 1;read null info not found;read null fail not found;read null info timeout",
                        "write 1;cas [1,2];cas [null,1];cas [1,2] fail mismatch;cas [1,2] info cas failed;read 2",
                        "enqueue 1;enqueue 2;dequeue 1;dequeue null info empty;dequeue null fail empty",
                        "add 1;add 2 info timeout;read 1;read 3;final-read 3")
                .flatMap(all ->
                        Arbitraries.of(all.split(";", -1)).list().ofMinSize(2).ofMaxSize(6));
    }

    @Property(tries = 20)
    void formatAndSpellingChangeNothing(@ForAll("histories") List<String> operations) throws IOException {
        String expected = check(Layout.EDN.text(operations, Spelling.STANDARD));
        for (Layout layout : Layout.values()) {
            for (Spelling spelling : Spelling.values()) {
                String text = layout.text(operations, spelling);

                if (operations.contains("read 0")
                        && !expected.startsWith("0")
                        && text.matches("(?s)(?!.*(?i:invoke)).*")) {
                    // In rows, a 0 that nothing wrote may be what the client shows for an absent key.
                    assertTrue(check(text).matches("[12].*"), text);
                } else if (layout.compareTo(Layout.JSONL) >= 0 && expected.contains("--nil-read")) {
                    // Only Jepsen's formats get the hint at Knossos' convention for nil.
                    assertEquals(expected.charAt(0), check(text).charAt(0), text);
                } else {
                    assertEquals(expected, check(text), text);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            write 1;read 1;read null fail key not found                   | ^2.*key is absent
            read null fail key not found;write 1;read 1                   | ^0$
            write 1;read 1;read null info leader not found                | ^0$
            write 1;cas [1,2] fail conflict;read 1                        | ^0$
            enqueue 1;dequeue null fail empty;dequeue 1                   | ^2.*nothing was found
            write 1;write 2 info deadline exceeded;read 1                 | ^0$
            read 0;write 7;write 8;read 7                                 | ^1.*--initial 0.*another violation.*7
            read 5;add 1;read 6;read 5                                    | ^1.*--initial 5.*another violation
            write 7;read 0;write 8;read 7                                 | ^1$
            add 2;read 2;final-read 2                                     | ^64.*operation "final-read"
            write 1;write 2;add 2;read 2                                  | ^64.*operation "add"
            write [4,[['w',0,1],['w',1,1]]];read [4,[['r',1,1]]]          | ^0$
            write [4,[['w',0,1]]];read [4,null] fail timeout;read [4,[['r',0,1]]] | ^0$
            write [4,[['w',0,1]]];read [4,[['r',0,null]]]                 | ^1.*--nil-read
            write [4,[['w',0,1]]];read [4,[['w',0,1]]]                    | ^0$
            write [5,[['w',0,1]]];read [5,[['r',0,1]]]                    | ^64.*--independent
            write [['w',0,1],['w',1,2]];read [['r',1,2]]                  | ^0$
            write [['write','ann']];write [['read','bo']];read [['read','bo']]  | ^0$
            write [4,[['w',1,2]]];write [4,[['r',1,3]]];read [4,[['r',1,3]]]    | ^0$
            write [['write',1]];write [['read',1]];read [['read',2]]            | ^1
            write [4,[['w',1,2]]];read [4,[['w',1,3]]];read [4,[['r',1,3]]]     | ^65.*step that writes
            """)
    void everyFormatGetsTheRightResult(String history, String pattern) throws IOException {
        List<String> operations = List.of(history.split(";", -1));
        String result = check(Layout.EDN.text(operations, Spelling.STANDARD));
        assertTrue(Pattern.compile(pattern).matcher(result).find(), result);
        formatAndSpellingChangeNothing(operations);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "0.0", "00000", "200", "204", "NO_ERROR", "no error", "undefined", "\\N", "<nil>", "[]"})
    void aWriteIsIndeterminateOnlyIfSomeColumnHasAnError(String none) throws IOException {
        String rows = "op,value,start,end,error,error_code\nput,1,0,1,,\nput,2,2,3,%s,%s\nget,1,4,5,,\n";
        assertEquals('1', check(rows.formatted(none, none)).charAt(0));
        assertEquals("0", check(rows.formatted(none, "14")));
        assertEquals("0", check(rows.formatted("timeout", none)));
    }

    @Test
    void anEmptyErrorDoesNotEraseAnErr(@TempDir Path directory) throws IOException {
        String events = """
                {"process":0,"type":"invoke","f":"read"}
                {"process":0,"type":"info","f":"read","err":"timeout","error":null}
                """;
        String edn = events.replaceAll("\"(\\w+)\":", ":$1 ")
                .replaceAll("\"(\\w+)\"", ":$1")
                .replace("null", "nil");
        for (String text : List.of(events, edn)) {
            Path file = Files.writeString(directory.resolve("history"), text);
            assertEquals("timeout", Histories.read(file).error(0), text);
        }
    }

    @Test
    void aBenchmarkReadsTheSameNames(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("history"), Layout.JSONL.text(List.of("write 1", "read 1"), Spelling.GO));
        StringWriter output = new StringWriter();
        PrintWriter to = new PrintWriter(output);
        assertEquals(0, Main.execute(to, to, "check", "--bench", "1", file.toString()), output::toString);
    }

    /** The exit code, warnings, hints and errors, without indexes, which are line numbers in rows. */
    private static String check(String text) throws IOException {
        Path file = Files.writeString(Files.createTempFile("history", ""), text);
        try {
            StringWriter output = new StringWriter();
            PrintWriter to = new PrintWriter(output);
            int code = Main.execute(to, to, "check", text.contains(KEYED) ? "--independent" : "--", file.toString());
            return code
                    + output.toString()
                            .lines()
                            .filter(line -> line.matches(" *(warning|hint|minos|unknown):.*"))
                            .map(line -> line.replace(file.toString(), "")
                                    .replaceAll("(?<=^minos: ):\\d+|index \\d+|FIELD:[\\w-]+", ""))
                            .collect(Collectors.joining());
        } finally {
            Files.delete(file);
        }
    }
}
