package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckTransactionsTest {
    private static final String SKEW = oks("[:r :x []] [:append :y 1]; [:r :y nil] [:append :x 1]");

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PL-1 | G0 | [:append 1 1] [:append 2 1]; [:append 1 2] [:append 2 2]; [:r 1 [1 2]] [:r 2 [2 1]]",
                "PL-1 | duplicate-elements | [:append 1 1]; [:r 1 [1 1]]",
                "PL-1 | reordered-appends | [:append 1 1] [:append 1 2] [:append 1 3]; [:r 1 [2 1 3]]",
                "PL-1 | unwritten-value | [:w 1 1]; [:r 1 2]",
                "PL-2 | unwritten-value | [:append 1 1]; [:r 1 [1 4]]",
                "PL-2 | G1a | fail [:w 1 1]; [:r 1 1]",
                "PL-2 | G1a dirty-update | fail [:append 1 1]; [:append 1 2]; [:r 1 [1 2]]",
                "PL-2 | G1b | [:append 1 1] [:append 1 2]; [:r 1 [1]]",
                "PL-2 | G1b | [:w 1 1] [:w 1 2]; [:r 1 1]",
                "PL-2 | G1c | [:w 1 1] [:r 2 1]; [:w 2 1] [:r 1 1]",
                "PL-2 | incompatible-order | [:append 1 :a]; [:append 1 :b]; [:r 1 [:a]]; [:r 1 [:b]]",
                "PL-2 | future-read | [:r 1 [1]] [:append 1 1]",
                "PL-2 | future-read | [:r 1 1] [:w 1 1]",
                "read-atomic | internal | [:append 1 1] [:r 1 []]",
                "PL-3 | G2-item | [:r 1] [:append 2 1]; [:r 2] [:append 1 1]",
                "read-atomic | internal | [:w 1 1]; [:r 1 nil] [:r 1 1]",
                "read-atomic | fractured-read | info [:w 1 1] [:w 2 1]; [:r 1 1] [:r 2 nil]",
                "prefix | causality-violation | [:w 1 1]; [:r 1 1] [:w 2 1]; [:r 2 1] [:r 1 nil]",
                "cursor-stability | lost-update | [:r 1 nil] [:w 1 1]; [:r 1 nil] [:w 1 2]",
                "PL-SI | G-nonadjacent-item | [:append 1 1]; [:append 2 1]; [:r 1 [1]] [:r 2 []]; [:r 1 []] [:r 2 [1]]",
                "PL-SI | G-single-item | [:r 1 []] [:append 2 1] [:append 3 1]; [:r 2 []] [:append 1 1] [:append 3 2]"
            })
    void anomaliesAreNamed(String level, String names, String transactions) throws IOException {
        assertEquals(1, check(oks(transactions), "--json", "--consistency", level), out.toString());
        assertEquals(
                "[\"" + names.replace(" ", "\",\"") + "\"]",
                json().get("anomalyTypes").toString());
    }

    @Test
    void aCycleIsDrawnWithTheLevelsAroundIt() throws IOException {
        Path page = directory.resolve("page.html");
        assertEquals(1, check(SKEW, "--report", page.toString()));
        for (String line : List.of(
                "+-> T0",
                "| rw: T0 read [] from key :x and missed T1's append of 1",
                "holds: strong-snapshot-isolation",
                "not: repeatable-read")) {
            assertTrue(out.toString().contains(line), out.toString());
        }
        assertTrue(Files.readString(page).contains("G2-item"));
    }

    @Test
    void exitCodesFollowTheRequestedLevels() throws IOException {
        assertEquals(0, check(SKEW, "--consistency", "snapshot-isolation,PL-2", "--json"));
        assertEquals("[\"repeatable-read\"]", json().get("not").toString());
        assertEquals(1, check(SKEW, "--consistency", "snapshot-isolation,serializable"));
        assertEquals(2, check(SKEW, "--consistency", "update-serializable"));
        assertEquals(64, check(SKEW, "--consistency", "strict"));
        assertEquals(2, check(oks("[:append 1 1]"), "--fail-on-vacuous"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "list-append | [:append 1 1]; [:append 1 1] | writes 1 to key 1",
                "list-append | [:append 1 1]; [:r 1 [1]] [:append 1] | has the step",
                "list-append | [:append 1 1]; [:r 1 1] | list-append expects a list",
                "rw-register | [:w 1 1]; [:append 1 2] | which rw-register does not have",
                "rw-register | [:w 1 1]; fail [:w 1 nil] | writes nil"
            })
    void aMalformedTransactionIsBadInputWithItsLine(String model, String transactions, String problem)
            throws IOException {
        assertEquals(65, check("\n" + oks(transactions), "--model", model));
        assertEquals(1, out.toString().lines().count(), out.toString());
        assertTrue(out.toString().contains("history:3: the transaction at index 1 "), out.toString());
        assertTrue(out.toString().contains(problem), out.toString());
    }

    @Test
    void theLineIsThatOfTheEventWithTheMistake() throws IOException {
        String invoke = "{\"type\":\"invoke\",\"process\":0,\"f\":\"get\",\"value\":[[\"r\",1,null]]}";
        String ok = invoke.replace("invoke", "ok");
        for (String steps : List.of("[[\"r\",1,5]]", "[]", "null", "[[\"read\",1,[5]]]")) {
            String wrong = ok.replace("[[\"r\",1,null]]", steps);
            List<String> events = List.of(invoke, ok, invoke, wrong);
            for (String text : List.of(String.join("\n", events), "[" + String.join(",\n", events) + "]")) {
                assertEquals(65, check(text, "--model", "list-append"), text);
                assertTrue(out.toString().contains("history:4: "), out.toString());
            }
        }
        String misspelled = String.join("\n", invoke, ok, invoke.replace("\"r\"", "\"read\""));
        assertEquals(65, check(misspelled));
        assertTrue(out.toString().contains("history:3: "), out.toString());
        assertEquals(65, check(reads("[1 2]", ":none"), "--model", "bank"));
        assertTrue(out.toString().contains("history:4: "), out.toString());
    }

    @Test
    void overlappingTransactionsOfOneProcessHaveNoOrder() throws IOException {
        String row = "{\"process\":0,\"f\":\"txn\",\"start\":%d,\"end\":%d,\"value\":[%s]}\n";
        String overlapping = row.formatted(1, 5, "[\"w\",1,1]") + row.formatted(2, 6, "[\"r\",1,null]");
        assertEquals(0, check(overlapping, "--consistency", "strong-session-serializable"), out.toString());
        String blindWrites = row.formatted(7, 8, "[\"w\",2,1]") + row.formatted(9, 10, "[\"w\",2,2]");
        assertEquals(0, check(overlapping + blindWrites), out.toString());
        String later = row.formatted(7, 8, "[\"r\",1,null]");
        assertEquals(1, check(overlapping + later, "--consistency", "strong-session-serializable"), out.toString());
    }

    @Test
    void jsonIsReadWithAndWithoutInvocations() throws IOException {
        String write = "{\"type\":\"ok\",\"process\":0,\"f\":\"txn\",\"value\":[[\"append\",\"x\",1]]}\n";
        String read = "{\"type\":\"ok\",\"process\":1,\"f\":\"txn\",\"value\":[[\"r\",\"x\",null]]}\n";
        assertEquals(0, check(write + read), out.toString());
        String timed = write.replace("ok", "invoke") + write + read.replace("ok", "invoke") + read;
        for (String text : List.of(timed, "[" + timed.strip().replace('\n', ',') + "]")) {
            assertEquals(1, check(text, "--json"), out.toString());
            assertEquals(
                    "G-single-item-realtime", json().get("anomalyTypes").get(0).asText());
        }
    }

    @Test
    void aSetOfStepsIsNoHistoryOfTransactions() throws IOException {
        String add = "{:type :invoke :process 0 :f :add :value [:r 1 2]}\n";
        assertEquals(0, check(add + add.replace("invoke", "ok") + reads("[[:r 1 2]]"), "--json"), out.toString());
        assertEquals("set", json().get("model").asText());
    }

    @Test
    void aBankKeepsItsTotal() throws IOException {
        String overdrawn = reads("{1 40, 2 60}", "{1 -5, 2 105}");
        assertEquals(1, check(overdrawn, "--model", "bank"));
        assertEquals(0, check(overdrawn, "--model", "bank", "--negative-balances"));
        assertEquals(1, check(overdrawn, "--model", "bank", "--negative-balances", "--total", "90"));
        assertEquals(1, check(reads("[40 57]", "[40 60]", "[0 100]"), "--model", "bank"));
        assertTrue(out.toString().contains("a total of 97, not 100"), out.toString());
        assertEquals(2, check(reads("{}", "{}"), "--model", "bank"));
    }

    private static String reads(String... results) {
        StringBuilder text = new StringBuilder();
        for (String result : results) {
            text.append("{:type :invoke :process 0 :f :read}\n{:type :ok :process 0 :f :read :value " + result + "}\n");
        }
        return text.toString();
    }

    /** Completions without invocations or processes; ok unless they say otherwise. */
    private static String oks(String transactions) {
        StringBuilder text = new StringBuilder();
        for (String one : transactions.split("; ")) {
            String type = one.startsWith("[") ? "ok" : one.substring(0, 4);
            text.append("{:type :" + type + " :value [" + one.substring(one.indexOf('[')) + "]}\n");
        }
        return text.toString();
    }

    private int check(String history, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("check"));
        arguments.add(Files.writeString(directory.resolve("history"), history).toString());
        arguments.addAll(List.of(options));
        out.getBuffer().setLength(0);
        return Main.execute(new PrintWriter(out, true), new PrintWriter(out, true), arguments.toArray(String[]::new));
    }

    private JsonNode json() throws IOException {
        return new ObjectMapper().readTree(out.toString());
    }
}
