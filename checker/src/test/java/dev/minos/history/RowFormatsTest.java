package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.history.internal.format.HistoryFileFixture;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One operation per row, as CSV and as JSON. */
class RowFormatsTest extends HistoryFileFixture {
    private static final String HEADER = "process,f,key,value,start,end,outcome\n";
    private static final String STALE = HEADER + """
            7,read,lamp,dim,500,600,ok
            5,write,lamp,dim,100,200,ok
            6,write,lamp,bright,300,400,
            """;

    @Test
    void rowsInAnyOrderAreOrderedByTimeAndNamedByLine() throws IOException {
        History history = read(STALE);
        assertEquals(Format.CSV, Histories.format(file(STALE)));
        assertEquals(List.of(3, 4, 2), List.of(history.index(0), history.index(1), history.index(2)));
        assertEquals(Outcome.OK, history.outcome(1));
        assertEquals("dim", history.operation(2).result());
        assertEquals(List.of(), history.notes());
        assertFalse(isLinearizable(history));
    }

    @Test
    void jsonLinesAndArraysSayTheSameAsCsv() throws IOException {
        String lines = """
                {"process":7,"f":"read","key":"lamp","value":"dim","start":500,"end":600,"outcome":"ok"}
                {"end":200,"start":100,"process":5,"f":"write","key":"lamp","value":"dim"}
                {"process":"6","f":"write","key":"lamp","value":"bright","start":"300","end":4e2}
                """;
        String array = "[" + lines.strip().replace("\n", ",") + "]";
        List<String> expected = outline(read(STALE));
        for (String text : List.of(lines, array, array.replace(",", ",\n  "), "{\"operations\":" + array + "}")) {
            assertEquals(Format.JSON, Histories.format(file(text)), text);
            History history = read(text);
            assertEquals(expected, outline(history), text);
            assertNotEquals(history.index(0), history.index(1));
        }
    }

    private String verdict(String model, String csv) throws IOException {
        return Linearizability.check(read(csv), CheckOptions.defaults().withModel(Models.named(model)))
                .word();
    }

    private static String appends(String first, String second, String read) {
        return "process,f,value,start,end\n1,append,%s,0,1\n1,append,%s,2,3\n1,get,%s,4,5\n"
                .formatted(first, second, read);
    }

    @Test
    void appendedTextsKeepTheirSpellingAndSpaces() throws IOException {
        for (String csv : List.of(
                appends("1", "\",2\"", "\"1,2\""),
                appends("7", ".0", "7.0"),
                appends("TR", "UE", "TRUE"),
                appends("[1]", "[2]", "[1][2]"),
                appends("\"a \"", "b ", "a b "),
                appends("a", " ", "a "),
                appends("a", "b", "ab").replace(",", ", "))) {
            assertEquals("linearizable", verdict("kv-append", csv), csv);
        }
        assertEquals("violated", verdict("kv-append", appends("a ", "b", "ab")));
        assertEquals("violated", verdict("kv-append", appends("1.0", "2", "12")));
    }

    @Test
    void falseAsTheValueOfAnAcquireMeansThatItWasNotDone() throws IOException {
        String csv = "process,f,value,start,end\n1,acquire,true,0,1\n2,acquire,false,2,3\n";
        assertEquals("linearizable", verdict("mutex", csv));
        assertEquals("violated", verdict("mutex", csv.replace("false", "true")));
    }

    @Test
    void spreadsheetFormsSayTheSame() throws IOException {
        List<String> expected = outline(read(STALE));
        for (String text : List.of(
                STALE.replace(',', ';'),
                STALE.replace(',', '\t'),
                STALE.replace(",", " | "),
                STALE.replace(",", ", ").replace("lamp", "\"lamp\""),
                "\uFEFF" + STALE.replace("\n", "\r\n"),
                STALE.replace('\n', '\r'),
                STALE.strip(),
                STALE.replace(',', ';').replaceAll("(?m)^", ";"),
                "[Draft] The \"lamp test, March\n\nexported by,me\n" + STALE,
                "sep=;\n" + STALE.replace(',', ';').replace("00;", "00,25;"),
                STALE.replace(HEADER, "Client ID,Operation,KEY,Value ,Start Time,ended_at,Status\n"),
                STALE.replace(HEADER, HEADER + ",,,,ms,ms,\n"),
                STALE.replace("\n", ",\n\n,,,\n  \n"),
                STALE.replace("6,write", "# second client\n" + HEADER + "client-6,PUT"),
                STALE.replace("7,read", "7.0,Read"))) {
            assertEquals(expected, outline(read(text)), text);
        }
    }

    @Test
    void anOperationWithoutAnEndIsIndeterminateAndItsProcessMayGoOn() throws IOException {
        History history = read(HEADER + """
                1,write,k,a,1,,ok
                1,read,k,,2,3
                1,read,k,a,4,5
                1,write,k,b,6,7,timeout
                1,write,k,c,8,,fail
                1,write,k,d,9
                """);
        assertEquals(Outcome.INFO, history.outcome(0));
        assertEquals(History.NEVER, history.completed(3));
        assertEquals(Outcome.FAIL, history.outcome(4));
        assertEquals(Outcome.INFO, history.outcome(5));
        assertTrue(history.notes().get(0).endsWith("on line 7"), history.notes().toString());
        assertTrue(isLinearizable(history));
    }

    @Test
    void anErrorWithoutAnOutcomeIsIndeterminate() throws IOException {
        History history = read("f,value,start,end,error\nwrite,1,1,2,connection reset\nwrite,2,3,4,\n");
        assertEquals(List.of(Outcome.INFO, Outcome.OK), List.of(history.outcome(0), history.outcome(1)));
        assertNotEquals(history.process(0), history.process(1));
    }

    /** The definition: a precedes b if a ends strictly before b starts. Only within a process may equal times do. */
    @Test
    void theOrderOfEventsIsThatOfTheIntervals() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 100; round++) {
            int[][] rows = new int[8][];
            StringBuilder text = new StringBuilder(HEADER);
            for (int r = 0; r < rows.length; r++) {
                int start = random.nextInt(-3, 8);
                rows[r] = new int[] {random.nextInt(3), start, start + random.nextInt(3)};
                text.append(rows[r][0] + ",write,k," + r + "," + start + "," + rows[r][2] + ",ok\n");
            }
            History history = read(text.toString());
            for (int a = 0; a < rows.length; a++) {
                int[] first = rows[history.index(a) - 2];
                assertEquals(first[0], history.process(a));
                for (int b = 0; b < rows.length; b++) {
                    int[] second = rows[history.index(b) - 2];
                    if (first[0] != second[0] || first[2] != second[1]) {
                        assertEquals(first[2] < second[1], history.completed(a) < history.invoked(b), text.toString());
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1798279200000000001             | 1798279200000000002              | true",
                "1798279200.000000001            | 1798279200.000000002             | true",
                "999.5                           | 1e3                              | true",
                "2.50                            | 2.5                              | false",
                "999,75                          | 1.000,25                         | true",
                "999.75                          | 1,000.25                         | true",
                "999,5                           | 1\u00A0000                       | true",
                "2026-03-04T10:00:00.0000000001Z | 2026-03-04T10:00:00.0000000002Z  | true",
                "2026-03-04T12:00:00+02:00       | 2026-03-04T10:00:00Z             | false",
                "2026-03-04T15:29:59+0530        | 2026-03-04 10:00:00 +0000 UTC    | true",
                "2026-03-04 23:59:59,5           | 20260305T000000                  | true",
                "9:59:59.9                       | 10:00:00                         | true",
            })
    void timesAreComparedExactly(String earlier, String later, boolean ordered) throws IOException {
        String csv = "f;value;start;end\nwrite;1;%1$s;%1$s\nread;;%2$s;%2$s\n";
        assertEquals(!ordered, isLinearizable(read(csv.replace("%1$s", earlier).replace("%2$s", later))));
    }

    @Test
    void jsonFractionsKeepDigitsThatADoubleLoses() throws IOException {
        assertFalse(isLinearizable(read("""
                {"f":"write","value":1,"start":1798279200.000000001,"end":1798279200.000000002}
                {"f":"read","value":null,"start":1798279200.000000003,"end":1798279200.000000004}
                """)));
    }

    @Test
    void durationsAreKnownOnlyIfTimesHaveAUnit() throws IOException {
        assertEquals(-1, read(STALE).completedNanos(0));
        assertEquals(
                100_000_000,
                read(STALE.replace("start,end", "start_ms,End (ms)")).completedNanos(0));
        assertEquals(
                1500,
                read("f,value,start,end\nwrite,1,10:00:00,10:00:00.0000015\n").completedNanos(0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"\"[4,5]\"", "[4 5]", "\"[\"\"4\"\",\"\"5\"\"]\"", "\"('4', '5')\"", "4->5", "4.0 5.0"})
    void aCasHasTwoValues(String cell) throws IOException {
        Operation cas = read(HEADER + "1,cas,k," + cell + ",1,2,ok\n").operation(0);
        assertEquals(4L, cas.expected());
        assertEquals(5L, cas.argument());
    }

    @Test
    void onlyAMismatchObservesTheValue() throws IOException {
        History history = read("""
                f,expected,value,start,end,outcome,actual
                cas,a,b,1,2,fail,
                cas,a,b,3,4,mismatch,
                cas,a,b,5,6,fail,c
                """);
        assertEquals(List.of(false, true, true), List.of(history.refused(0), history.refused(1), history.refused(2)));
        assertEquals("c", history.operation(2).actual());
    }

    @ParameterizedTest
    @CsvSource({"7,7.0,true", "TRUE,true,true", "NULL,'',true", "007,7,false", "1.10,1.1,false", "a,A,false"})
    void cellsAreEqualOnlyWhereExportersChangeTheSpelling(String written, String seen, boolean equal)
            throws IOException {
        History history = read(HEADER + "1,write,k," + written + ",1,2\n2,read,k," + seen + ",3,4\n");
        assertEquals(equal, history.argument(0) == history.result(1));
    }

    @Test
    void namedProcessesAndUnknownColumnsAreNoted() throws IOException {
        History history = read("process,f,value,start,end,rack\nann,write,1,1,2,x\nbob,read,1,3,4,y\n");
        assertEquals(
                List.of("ignored columns: rack", "processes are numbered in the file's order: 0 is ann, 1 is bob"),
                history.notes());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1,write,k,a,9,8,ok                  | before the start",
                "1,write,k,a,,8,ok                   | needs a start time",
                "1,write,k,a,03/04/2026 10:00,8,ok   | ISO 8601",
                "1,write,k,a,2026-03-04T10:00Z,,ok   | another form",
                "1,write,k,a,1.79828E+18,,ok         | a spreadsheet has rounded it",
                "1,write,k,a,\"1,250\",,ok           | ambiguous",
                "1,write,k,a,8,9,error               | expected ok, fail",
                "1,write,k,a,8,9,?                   | expected ok, fail",
                "1,write,k,a,8,9,\u2717              | expected ok, fail",
                "1,,k,a,8,9,ok                       | expected a function",
                "1,write,,a,8,9,ok                   | other rows have a key",
                "1,cas,k,a,8,9,ok                    | a cas needs [expected, new]",
                "1,cas,k,[1,2],8,9,ok                | 8 cells and the header 7",
                "1,write,k,\"a,8,9,ok                | never closed",
                "1,write,k,\"a\"b,8,9,ok             | follows a closing quote",
                "`#1,write,k,a,8,9,ok`               | starts with #",
            })
    void aBadRowIsNamedWithItsLine(String row, String cause) {
        assertRefused("Title\n" + HEADER + "2,write,k,\"x\ny\",1,2,ok\n\n" + row + "\n3,read,k,a,3,4,ok\n", 6, cause);
    }

    @Test
    void aMisspelledColumnIsNotTakenForAnEmptyOne() {
        assertRefused(STALE.replace("end,", "ned,"), 1, "no column \"end\"");
        assertRefused(STALE.replace("value,", "vaule,"), 2, "not recognized: vaule");
        assertRefused(STALE.replace("key,", "value,"), 1, "two columns are named");
        assertRefused("{\"f\":\"write\",\"value\":1,\"start\":1,\"ned\":2}\n", 1, "no column \"end\"");
    }

    @Test
    void outcomesInAColumnOfUnknownNameAreNotTakenForOk() throws IOException {
        String rows = "f,value,start,end,state\nwrite,1,1,2,OK\nwrite,2,3,4,Failed\nread,2,5,6,OK\n";
        assertRefused(rows, 3, "\"state\" seems to hold outcomes");
        for (String other : List.of("info", "false", "leader")) {
            assertEquals(
                    List.of("ignored columns: state"),
                    read(rows.replace("OK", other).replace("Failed", other)).notes());
        }
    }

    @Test
    void aCasToFalseIsNoRefusal() throws IOException {
        assertTrue(isLinearizable(
                read("f,expected,value,start,end\nwrite,,true,1,2\ncas,true,false,3,4\nread,,false,5,6\n")));
    }

    @Test
    void theNewValueMayHaveAColumnBesideValue() throws IOException {
        History history = read("f,value,old,new,start,end\nwrite,,,1,1,2\ncas,,1,2,3,4\nread,2,,,5,6\n");
        assertEquals(List.of(), history.notes());
        assertEquals(2L, history.operation(1).argument());
        assertTrue(isLinearizable(history));
    }

    @Test
    void aPlaceholderForNoErrorLeavesTheRowOk() throws IOException {
        String rows = "f,value,start,end,error\nwrite,1,1,2,\nwrite,2,3,4,ERROR\nread,1,5,6,\n";
        for (String none : List.of("-", "none", "N/A", "OK", "0", "FALSE")) {
            assertFalse(isLinearizable(read(rows.replace("ERROR", none))), none);
        }
        for (String error : List.of("connection reset", "{}", "-1")) {
            History history = read(rows.replace("ERROR", error));
            assertEquals(Outcome.INFO, history.outcome(1), error);
            assertEquals(List.of("rows with an error and no outcome are indeterminate: 1 of 3"), history.notes());
        }
    }

    @Test
    void timesThatCannotBeOrderedAreRefused() {
        String header = "f,value,start,end\n";
        assertRefused(header + "write,1,2026-03-04T10:00:00Z,2026-03-04T10:00:01\n", 2, "another form");
        assertRefused(header + "write,1,23:59:58,23:59:59\nread,1,00:00:01,00:00:02\n", 2, "midnight");
        assertRefused("f,value,start_ms,end_us\nwrite,1,1,2000\n", 2, "different units");
    }
}
