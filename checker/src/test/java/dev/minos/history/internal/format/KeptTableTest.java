package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Another reading starts from the table of the first, and leaves it as it is. */
class KeptTableTest extends HistoryFileFixture {
    private static final String ROWS = """
            process,f,shard,value,start,end,error
            1,read,b,,5,6,ENOENT
            0,write,a,1,1,2,
            1,read,a,1,3,4,
            """;

    private static String events(int operations, String more) {
        return IntStream.range(0, 2 * operations)
                .mapToObj(i -> "{:process 0, :type :" + (i % 2 == 0 ? "invoke" : "ok") + ", :f :write, :value " + i / 2
                        + more + "}\n")
                .collect(Collectors.joining());
    }

    private static History read(HistoryFile file) throws IOException {
        return file.read(Naming.STANDARD, bytes -> {}).history();
    }

    private void assertReadOnce(HistoryFile source, String... rules) throws IOException {
        List<String> withRules =
                outline(read(new HistoryFile(source.file(), source.options(), List.of(rules), source.joined())));
        List<String> without = outline(read(source));
        assertNotEquals(without, withRules);
        Files.delete(source.file());
        assertEquals(withRules, outline(read(source.with(List.of(rules)))));
        assertEquals(without, outline(read(source)));
    }

    private HistoryFile source(String text) throws IOException {
        return new HistoryFile(file(text), ReadOptions.detect(), List.of());
    }

    @Test
    void rowsAreReadOnce() throws IOException {
        assertReadOnce(source(ROWS), "key=shard", "absent=error:ENOENT");
    }

    @Test
    void joinedFilesAreReadOnce() throws IOException {
        List<Path> files = List.of(file(ROWS), Files.writeString(directory.resolve("other"), ROWS));
        assertReadOnce(new HistoryFile(files.get(0), ReadOptions.detect(), List.of(), files), "key=shard");
    }

    @Test
    void manyEventsWithAFieldOfTheirOwnAreReadOnce() throws IOException {
        assertReadOnce(source(events(20_000, ", :shard 7")), "key=shard");
    }

    @Test
    void manyStandardEventsHaveATableWhenItIsAskedFor() throws IOException {
        HistoryFile source = source(events(20_000, ""));
        History history = read(source);
        Table table = source.table();
        assertEquals(40_000, table.size());
        assertEquals(19_999L, table.field("value").get(history.endedRecord(19_999)));
    }

    @Test
    void batchesOfEventsKeepTheirValuesAndTheirFirstMistake() throws IOException {
        String many = events(40_000, "").replaceAll(":value (\\d+)", ":value \"a value that is no word: $1\"");
        History history = read(many);
        for (int op = 0; op < 40_000; op++) {
            assertEquals("a value that is no word: " + op, history.operation(op).argument());
        }
        String mistake = "{:process 9, :type :ok, :f :write}\n";
        for (int later : List.of(0, 2_500, 20_000)) {
            assertRefused(many + mistake + events(later, "") + "{:process", 80_001, "no open invocation");
        }
    }

    @Test
    void anOutcomeKnowsItsGround() throws IOException {
        String rows = """
                f,value,start,end,status,error
                write,1,1,2,ok,
                write,1,3,,,lost
                write,1,5,6,false,
                write,1,7,8,204,
                read,,9,10,404,
                """;
        History history = read(source(rows).with(List.of("ok=status:204", "absent=status:404")));
        assertEquals(
                List.of(Ground.values()),
                IntStream.range(0, 5).mapToObj(history::ground).toList());
        assertEquals("lost", history.error(1));
    }

    @Test
    void aCompletionThatLacksTheFlagOfItsFunctionKeepsThatOfItsInvocation() throws IOException {
        String events = """
                {"process":0,"type":"invoke","put":true,"value":1}
                {"process":0,"type":"ok"}
                {"process":0,"type":"invoke"}
                {"process":0,"type":"ok","value":1}
                """;
        History history = read(source(events).with(List.of("write=put", "read=put:false")));
        assertEquals(List.of("write", "read"), List.of(history.f(0), history.f(1)));
    }

    @Test
    void anOperationKnowsItsRecord() throws IOException {
        HistoryFile source = source(ROWS);
        History history = read(source);
        Table table = source.table();
        assertEquals(
                List.of("a", "a", "b"),
                IntStream.range(0, 3)
                        .mapToObj(op -> table.field("shard").get(history.invokedRecord(op)))
                        .toList());
        assertEquals("", FieldRule.text(table.field("error").get(history.endedRecord(0))));
    }
}
