package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.history.internal.format.HistoryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UpdateResultsTest {
    private static final String EVENTS = """
            {"process":1,"type":"invoke","f":"%1$s","key":"x","value":%2$s}
            {"process":1,"type":"ok","f":"%1$s","key":"x","value":%3$s}
            """;
    private static final String EDN = """
            {:process 1 :type :invoke :f :%1$s :value %2$s}
            {:process 1 :type :ok :f :%1$s :value %3$s}
            """;
    private static final String ROW = """
            {"process":1,"f":"%s","key":"x","value":%s,"output":%s,"start":1,"end":2}
            """;

    private static String results(History history) {
        return String.join(
                " ",
                IntStream.range(0, history.size())
                        .mapToObj(op -> String.valueOf(history.operation(op).result()))
                        .toList());
    }

    private static History read(Path directory, String layout, String f, String argument, String results)
            throws IOException {
        StringBuilder text = new StringBuilder();
        for (String result : results.split(" ", -1)) {
            text.append(layout.formatted(f, argument, layout.equals(EDN) ? result.replace("null", "nil") : result));
        }
        Path file = Files.writeString(directory.resolve("history"), text);
        return new HistoryFile(file, ReadOptions.detect(), List.of())
                .read(HistoryFile.Naming.STANDARD, bytes -> {})
                .history();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "write|5|null 5 7",
                "put|5|null 5",
                "putIfAbsent|5|null 5",
                "cas|[1,2]|0 2 null",
                "delete|null|7 null"
            })
    void everyLayoutKeepsResults(String f, String argument, String results, @TempDir Path directory)
            throws IOException {
        for (String layout : List.of(EVENTS, EDN, ROW)) {
            History history = read(directory, layout, f, argument, results);
            assertEquals(results, results(history), layout);
        }
        Path copy = directory.resolve("copy.jsonl");
        Histories.writeJsonl(read(directory, EVENTS, f, argument, results), copy);
        assertEquals(results, results(Histories.read(copy)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"write|5", "put|5", "cas|[1,2]", "CAS|[1,2]"})
    void completionsThatAllRepeatTheArgumentHaveNoResult(String f, String argument, @TempDir Path directory)
            throws IOException {
        for (String layout : List.of(EVENTS, EDN)) {
            assertEquals("null null", results(read(directory, layout, f, argument, argument + " " + argument)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kv             | write   | 5           | 7 8              | 1
            kv             | write   | 5           | false            | 1
            kv             | write   | 5           | null true "OK"   | 0
            kv             | write   | 5           | 5 5              | 0
            kv             | write   | 5           | null 5           | 1
            kv             | write   | "a"         | "a" ""           | 1
            set            | add     | 5           | 5 5              | 0
            set            | add     | 5           | null 5           | 1
            kv             | delete  | null        | true             | 1
            kv             | cas     | [1,0]       | 0                | 1
            kv             | cas     | [1,2]       | true false [1,2] | 0
            kv-append      | write   | "a"         | "b"              | 1
            set            | add     | 5           | 1                | 1
            set            | add     | 5           | true false 5     | 0
            set-full       | add     | 5           | false            | 1
            queue          | enqueue | 5           | "full"           | 1
            mutex          | acquire | null        | "busy"           | 1
            multi-register | write   | [["w",1,2]] | 3                | 1
            """)
    void aBuiltInModelNamesTheResultsThatItIgnores(
            String model, String f, String argument, String results, int count, @TempDir Path directory)
            throws IOException {
        History history = read(directory, EVENTS, f, argument, results);
        List<String> warnings =
                Linearizability.warnings(history, CheckOptions.defaults().withModel(Models.named(model)));
        assertEquals(
                count,
                warnings.stream()
                        .filter(text -> text.contains("ignores the result"))
                        .count());
    }

    @ParameterizedTest
    @CsvSource({"putIfAbsent,null,0", "put_if_absent,null,0", "peek,5,1", "add,5,0"})
    void withoutOutputsTheValueOfAPutIsOnlyItsArgument(String f, String result, int notes, @TempDir Path directory)
            throws IOException {
        History history = read(directory, ROW.replace("\"output\":%s,", ""), f, "5", "null");
        assertEquals(result, results(history));
        assertEquals(
                notes,
                history.notes().stream()
                        .filter(note -> note.contains("no output"))
                        .count());
    }

    @Test
    void aWriteMayReturnAnyObject() {
        assertEquals(
                "java.lang.Object",
                results(History.builder()
                        .invoke(1, "write", "x", 1L)
                        .ok(1, new Object())
                        .build()));
    }
}
