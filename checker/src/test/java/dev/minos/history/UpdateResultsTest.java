package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Doubt;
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
            kv             | write   | 5           | 7 8              | false
            kv             | write   | 5           | false            | false
            kv             | write   | 5           | null true "OK"   | false
            kv             | write   | 5           | 5 5              | false
            kv             | write   | 5           | null 5           | false
            kv             | write   | 5           | null 5 null      | false
            kv             | write   | 5           | 1 2 3 4 6 7 8 9 10 | false
            kv             | write   | 5           | 1 2 3 4 6 7 9 8 10 | false
            kv             | write   | "a"         | "a" ""           | false
            set            | add     | 5           | 5 5              | false
            set            | add     | 5           | null 5           | false
            kv             | delete  | null        | false            | false
            kv             | delete  | null        | true             | false
            kv             | delete  | null        | true false       | true
            kv             | cas     | [null,0]    | 0                | false
            kv             | cas     | [null,2]    | true false       | false
            kv-append      | write   | "a"         | "b"              | false
            set            | add     | 5           | 1                | false
            set            | add     | 5           | true false 5     | false
            queue          | enqueue | 5           | "full"           | false
            mutex          | acquire | null        | "busy"           | false
            multi-register | write   | [["w",1,2]] | 3                | false
            """)
    void aResultThatABuiltInModelCannotExplainIsADoubt(
            String model, String f, String argument, String results, boolean isDoubted, @TempDir Path directory)
            throws IOException {
        History history = read(directory, EVENTS, f, argument, results);
        CheckOptions options =
                CheckOptions.defaults().withModel(Models.named(model)).ignoring(Doubt.Kind.NOTHING_OBSERVED);
        assertEquals(
                isDoubted ? "unknown" : "linearizable",
                Linearizability.check(history, options).word());
        assertEquals(
                "linearizable",
                Linearizability.check(history, options.ignoring(Doubt.Kind.UNUSED_RESULTS))
                        .word());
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
