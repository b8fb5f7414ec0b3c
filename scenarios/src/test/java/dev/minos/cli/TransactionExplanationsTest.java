package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code minos check} says about transactions and banks, in the terminal, as JSON and in the report. */
class TransactionExplanationsTest {
    private static final String TRANSFER = op("transfer", "{:from :a :to :b :amount 2}");

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    @Test
    void aLateReadMissesAWriteAndTheLevelIsNamed() throws IOException {
        check(1, op("txn", "[[:w :a 7]]") + op("txn", "[[:r :a nil]]").replace(":process 0", ":process 1"));
        says("VIOLATED: not strict-serializable", "T2 read nil from key :a and missed T0's write of 7");
        says("T0 completed before T2 was invoked");
    }

    @Test
    void ofSeveralLevelsOnlyTheRefutedAreNamed() throws IOException {
        String skew = overlapping("[:r 1 nil] [:w 2 5]", "[:r 2 nil] [:w 1 5]");
        check(1, skew, "--consistency", "snapshot-isolation,serializable");
        says("VIOLATED: not serializable  (");
        assertEquals("strict-serializable", json(skew).get("level").asText());
    }

    @Test
    void aLostUpdateIsNotTracedBackToTheInitialValue() throws IOException {
        String updates = repeat(50, i -> op("txn", "[[:r 1 " + (i == 0 ? "nil" : i) + "] [:w 1 " + (i + 1) + "]]"));
        check(1, updates + op("txn", "[[:r 1 49] [:w 1 99]]"), "--consistency", "snapshot-isolation");
        says("T96's write of 49 to key 1 precedes T100's write of 99, because T100 read 49 from key 1");
        assertFalse(out.toString().contains("#0 "), out.toString());
    }

    @Test
    void ofTwoReadsOfAKeyTheOneBehindTheEdgeIsQuoted() throws IOException {
        check(1, overlapping("[:w 1 5]", "[:w 1 6]", "[:r 1 6] [:r 1 5]"), "--consistency", "serializable");
        says("rw: T2 read 6 from key 1 and missed T0's write of 5", "wr: T2 read 5 from key 1 and saw T0's write of 5");
    }

    @Test
    void aValueThatWentToTwoKeysIsNotMixedUp() throws IOException {
        String history = overlapping("[:append 1 5] [:append 2 5]", "[:append 1 6]", "[:r 1 [5 6]] [:r 2 []]");
        check(1, history, "--consistency", "read-atomic", "--json");
        says("T2 read [5 6] from key 1 and saw T0's append of 5");
        assertEquals(
                "[[2,0],[0,0]]",
                new ObjectMapper()
                        .readTree(out.toString())
                        .at("/anomalies/0/evidence/0/steps")
                        .toString());
    }

    @Test
    void anIntermediateReadIsQuotedWithTheReadersOwnAppends() throws IOException {
        check(1, overlapping("[:append 1 5] [:append 1 6]", "[:append 1 7] [:r 1 [5 7]]"), "--consistency", "PL-2");
        says("T0 appended 5 to key 1 and then appended 6 (#0)", "T1 read [5 7] from key 1 (#1)");
    }

    @Test
    void picturesKeepTheStepsOfTheCycle() throws IOException {
        String padding = repeat(30, key -> "[:r " + key + " nil] ");
        String history = overlapping(padding + "[:r :a nil] [:w :b 81]", "[:r :b nil] " + padding + "[:w :a 82]");
        String page = report(history);
        says("r 3 nil, ..., r :a nil, w :b 81\n", "txn r :b nil, r 0 nil, ", ", ..., w :a 82\n");
        assertTrue(page.contains(">w b 81<") && page.contains(">w a 82<"), page);
        assertTrue(page.contains("more steps; r a → nothing; w b 81</text>"), page);
        assertEquals(
                "[[0,30],[1,31]]",
                json(history).at("/anomalies/0/evidence/0/steps").toString());
    }

    @Test
    void aLongListIsQuotedWithTheElementsThatMatter() throws IOException {
        String appends = repeat(40, element -> "[:append 1 " + element + "] ");
        String list = repeat(40, element -> element + (element == 20 ? " 5 " : " "));
        check(1, overlapping(appends, "[:r 1 [" + list + "]]"));
        says("T1 read [... 4 5 6 ... 20 5 21 ... 36 37 38 39] from key 1");
    }

    @Test
    void anInferredEdgeComesWithTheTransactionsThatForceIt() throws IOException {
        String history = overlapping("[:w 1 5] [:w 2 5]", "[:r 3 nil]", "[:w 1 6] [:w 2 6]", "[:r 1 5] [:r 2 6]");
        assertTrue(report(history).contains("because the opposite order closes this cycle"));
        says("+-> T", "because the opposite order closes this cycle", "#0 process 0", "#2 process 2", "#3 process 3");
        assertEquals("[0,2,3]", json(history).get("operations").toString());
    }

    @Test
    void allAnomaliesAreCountedAlthoughTenAreListed() throws IOException {
        String history = repeat(25, key -> op("txn", "[[:r " + key + " 1]]"));
        assertTrue(report(history).contains("21 more violations (6 listed)"));
        says("anomalies: unwritten-value (25)");
        assertEquals(25, json(history).get("anomalyCount").asInt());
        assertEquals(10, json(history).get("anomalies").size());
    }

    @Test
    void realTimeIsSaidToBeAssumedWithoutInvocations() throws IOException {
        check(1, """
                {:type :ok :process 4 :value [[:append 1 1]]}
                {:type :ok :process 5 :value [[:r 2 nil]]}
                {:type :ok :process 5 :value [[:r 1 []]]}
                """);
        says("note: the file lacks invocations", "T0 is assumed to have completed before T2 began");
        says("process 5 ran T1 before T2, and T0 is listed before T1");
        assertFalse(out.toString().contains("was invoked"), out.toString());
    }

    @Test
    void aFormatWithoutTimesGetsNoWordAboutRealTime() throws IOException {
        String history = "w(1,5,0,0)\nw(1,6,0,1)\nr(1,5,0,2)\n";
        assertEquals(
                "[\"G-single-item-process\"]", json(history).get("anomalyTypes").toString());
        assertFalse(out.toString().contains("was invoked"), out.toString());
    }

    @Test
    void aHistoryWithoutACommitSaysSo() throws IOException {
        String write = op("txn", "[[:w 1 1]]");
        check(2, write.replace(":ok", ":fail") + write.replace(":ok", ":info"));
        says("no transaction succeeded (1 failed, 1 indeterminate)");
    }

    @Test
    void aPassNamesAMissedOwnWrite() throws IOException {
        check(0, overlapping("[:w 1 5] [:r 1 nil]", "[:w 2 5] [:r 2 nil]"), "--consistency", "read-committed");
        says("warning: T0 misses its own write", "T0 wrote 5 to key 1, and then T0 read nil", "the first of 2");
    }

    @Test
    void aCompletionWithOtherStepsIsNoPass() throws IOException {
        for (String done : List.of("", "[:w 1 6]", "[:w 2 5]", "[:r 1 nil]", "[:w 1 5] [:w 2 5]")) {
            check(2, event("invoke", 0, "[:r 1] [:w 1 5]") + event("ok", 0, "[:r 1 nil] " + done));
            says("the steps of T0 differ between its invocation");
        }
        check(0, event("invoke", 0, "[:r 1] [:w 1 5]") + event("ok", 0, "[:r 1 nil] [:w 1 5]"));
        assertFalse(out.toString().contains("warning"), out.toString());
    }

    @Test
    void aLastingLossIsBlamedOnTheFirstReadAfterIt() throws IOException {
        check(
                1,
                op("read", "{:a 9 :b 9}") + TRANSFER + op("read", "{:a 7 :b 9}").repeat(4));
        says("wrong-total (4)", "saw a total of 16, not 18", "16 in {:a 7, :b 9} (#4)", "18 in {:a 9, :b 9} (#0)");
    }

    @Test
    void aBankReadWithoutAccountsIsAViolation() throws IOException {
        check(1, op("read", "{:a 9 :b 9}") + TRANSFER + op("read", "nil").repeat(3));
        says("wrong-total (3)", "saw no balances, although the total is 18");
        check(1, TRANSFER + op("read", "{}"));
        says("succeeded, so there are accounts");
    }

    @Test
    void aPassNamesAnAccountThatOthersLack() throws IOException {
        check(0, op("read", "{:a 9 :b 9}") + TRANSFER + op("read", "{:a 7 :b 9 :z 2}"));
        says("warning: account z is in only 1 of 2 reads, first in #4");
        check(0, op("read", "{:a 9}") + TRANSFER + op("read", "{:a 9}"));
        says("warning: account b is in the transfer #2, but in no read");
    }

    @Test
    void aStaleReadAroundALastingLossDoesNotShiftTheBlame() throws IOException {
        String right = op("read", "{:a 7 :b 11}");
        String wrong = op("read", "{:a 7 :b 9}");
        check(1, TRANSFER + right.repeat(3) + wrong + right + wrong.repeat(6));
        says("wrong-total (7)", "saw a total of 16, not 18");
        check(1, TRANSFER + wrong.repeat(2) + right.repeat(6) + wrong + right);
        says("wrong-total (3)", "saw a total of 16, not 18");
    }

    @Test
    void aLostAppendIsNotTracedThroughEveryLaterOne() throws IOException {
        String appends = repeat(40, i -> op("txn", "[[:append 1 " + i + "]]"));
        String read = op("txn", "[[:r 1 [" + repeat(40, i -> i == 20 ? "" : i + " ") + "]]]");
        check(1, appends + read, "--consistency", "strong-session-serializable");
        says("G0-process: T40 and T42 form", "T42's append of 21 to key 1 precedes T78's append of 39, because");
        assertFalse(out.toString().contains("T60"), out.toString());
    }

    @Test
    void aLongSessionIsOneEdge() throws IOException {
        String others = repeat(20, i -> op("txn", "[[:w 2 " + i + "]]"));
        String history = op("txn", "[[:w 1 5]]") + others + op("txn", "[[:r 1 nil]]");
        check(1, history, "--consistency", "strong-session-serializable");
        says("T0 and T42 form", "process 0 ran T0 before T42");
    }

    @Test
    void aReadOfBothAppendsInTheWrongOrderIsNotIntermediate() throws IOException {
        JsonNode result = json(overlapping("[:append 1 5] [:append 1 6]", "[:r 1 [6 5]]"));
        assertEquals("[\"reordered-appends\"]", result.get("anomalyTypes").toString());
    }

    @Test
    void anAppendIsNotConfusedWithAnEqualInitialElement() throws IOException {
        String history = overlapping(
                "[:append 1 5] [:append 2 5]", "[:append 1 0] [:append 2 6]", "[:r 1 [0 5 0]] [:r 2 [0 6 5]]");
        check(1, history, "--initial", "[0]");
        says("T0's append of 5 to key 1 precedes T1's append of 0, because T2 read [0 5 0] from key 1");
    }

    @Test
    void ofALongTransactionTheChangedStepIsQuoted() throws IOException {
        String steps = "[:r 0 nil] " + repeat(30, i -> "[:w " + i + " 1] ");
        check(2, event("invoke", 0, steps + "[:w :y 2]") + event("ok", 0, steps));
        says("its invocation, whose step 32 is [:w :y 2], and its completion, which ends after step 31;");
    }

    private static String op(String f, String value) {
        String invocation = "{:type :invoke :process 0 :f :" + f + " :value " + value + "}\n";
        return invocation + invocation.replace(":invoke", ":ok");
    }

    private static String event(String type, int process, String steps) {
        return "{:type :" + type + " :process " + process + " :f :txn :value [" + steps + "]}\n";
    }

    private static String overlapping(String... transactions) {
        return repeat(transactions.length, i -> event("invoke", i, transactions[i]))
                + repeat(transactions.length, i -> event("ok", i, transactions[i]));
    }

    private static String repeat(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining());
    }

    private void check(int exit, String history, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("check"));
        arguments.add(Files.writeString(directory.resolve("history"), history).toString());
        arguments.addAll(List.of(options));
        out.getBuffer().setLength(0);
        PrintWriter writer = new PrintWriter(out, true);
        assertEquals(exit, Main.execute(writer, writer, arguments.toArray(String[]::new)), out.toString());
    }

    private JsonNode json(String history) throws IOException {
        check(1, history, "--json");
        return new ObjectMapper().readTree(out.toString());
    }

    private String report(String history) throws IOException {
        Path page = directory.resolve("page.html");
        check(1, history, "--report", page.toString());
        return Files.readString(page);
    }

    private void says(String... texts) {
        for (String text : texts) {
            assertTrue(out.toString().contains(text), () -> "no '" + text + "' in:\n" + out);
        }
    }
}
