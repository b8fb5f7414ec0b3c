package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.internal.format.HistoryFileFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What real runs of Jepsen and Maelstrom put into their files. */
class JepsenDetailsTest extends HistoryFileFixture {
    @Test
    void theErrorColumnIsFreeTextOverSeveralLines() throws IOException {
        History history = read("""
                2\t:invoke\t:write\t"a b"
                2\t:info\t:write\t"a b"\tindeterminate: ERROR: restart [txn "x
                  Detail: saw 3 :ok :read nil
                \tat client.invoke(client.clj:4)

                3\t:invoke\t:read\tnil
                3\t:ok\t:read\t"a b"\tsecond try (node n2
                :nemesis\t:info\t:kill\t#error {
                 :cause "no such process"}
                4\t:invoke\t:write\t10.0.0.1
                4\t:fail\t:write\t10.0.0.1\t
                  refused
                3\t:invoke\t:cas\t[1 2]
                3\t:fail\t:cas\t[1 2]\t[:unavailable no leader]
                """);
        assertEquals(4, history.size());
        assertEquals("10.0.0.1", history.operation(2).argument());
        assertEquals("indeterminate: ERROR: restart [txn \"x", history.error(0));
        assertEquals("a b", history.operation(1).result());
        assertTrue(isLinearizable(history));
    }

    @Test
    void aDamagedOperationIsNotTakenForTheRestOfAnError() {
        String before = "2\t:invoke\t:write\t1\n2\t:fail\t:write\t1\tno leader\n";
        assertRefused(before + "3\t:invok\t:read\tnil\n", 3, "expected process");
        assertRefused(before + "3\t:invoke\t:write\t[1 2\n", 3, "expected ]");
        assertRefused("2\t:invoke\t:write\t1\nstray text\n", 2, "expected process");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-04 10:00:00,123{GMT}\tINFO\t[jepsen worker 1] jepsen.print: ",
                "2026-03-04 10:00:00,123{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ",
                "INFO [2026-03-04 10:00:00,123] jepsen worker 1 - jepsen.util ",
                "[10:00:00] jepsen.print: "
            })
    void inACurrentLogAFailedCasObservesNothing(String prefix) throws IOException {
        History history = read(prefix + "1\t:invoke\t:write\t5\n" + prefix + "1\t:ok\t:write\t5\n"
                + "INFO\t[n1 stderr] maelstrom.process: 1 :ok :read 9\n"
                + prefix + "1\t:invoke\t:cas\t[5 6]\n" + prefix + "1\t:fail\t:cas\t[5 6]\n"
                + " {:process 1 :type :ok :f :write :value 5}\n");
        assertEquals(2, history.size());
        assertEquals(List.of(), history.events());
        assertFalse(history.refused(1));
        assertTrue(isLinearizable(history));
    }

    @ParameterizedTest
    @ValueSource(strings = {":value 4, :error :timed-out", ":value :timed-out"})
    void aFailedWriteDidNotHappenWhateverItsError(String fields) throws IOException {
        History history = read(op(":write", ":value 4", ":fail", fields) + op(":read", "", ":ok", ":value 4"));
        assertEquals(Outcome.FAIL, history.outcome(0));
        assertEquals("timed-out", history.error(0));
        assertFalse(isLinearizable(history));
    }

    @Test
    void aFlatCasHasAKey() throws IOException {
        String text = op(":cas", ":value [:x 1 2]", ":ok", ":value [:x 1 2]");
        assertEquals(List.of("0 cas :x 1 2 nil OK 0-1"), outline(read(text, INDEPENDENT)));
        assertRefused(text, 1, "--independent");
    }

    @Test
    void aResponseHasTheRequestedKeyOrABareValue() throws IOException {
        History history = read(
                op(":read", ":value [1 nil]", ":ok", ":value #{1 2}")
                        + op(":cas", ":value [1 [3 4]]", ":ok", ":value [3 4]")
                        + op(":write", ":value [1 5]", ":fail", ":value [:refused \"n1\"]"),
                INDEPENDENT);
        assertEquals(Set.of(1L, 2L), history.operation(0).result());
        assertEquals(List.of(Outcome.OK, Outcome.FAIL), List.of(history.outcome(1), history.outcome(2)));
        assertRefused(op(":read", ":value [1 nil]", ":ok", ":value [2 7]"), INDEPENDENT, 2, "requested key 1");
        assertRefused(op(":write", ":value [1 7]", ":info", ":value [2 7]"), INDEPENDENT, 2, "response for key 2");
        assertRefused(op(":add", ":value #{1 2}", ":ok", ""), INDEPENDENT, 1, "[key value]");
    }

    @Test
    void anIndependentDirectoryImpliesIndependentKeys() throws IOException {
        Path file = Files.writeString(directory.resolve("history.edn"), op(":write", ":value [3 4]", ":ok", ""));
        assertNull(Histories.read(file).operation(0).key());
        Files.createDirectory(directory.resolve("independent"));
        assertEquals(3L, Histories.read(file).operation(0).key());
    }

    @Test
    void repeatedAndMissingIndexesAreReplacedByPositions() throws IOException {
        String line = "{\"index\":7,\"process\":%d,\"type\":\"invoke\",\"f\":\"read\"}\n";
        for (String text : List.of(
                "{:index 7 :process 0 :type :invoke :f :read}{:index 7 :process 1 :type :invoke :f :read}",
                "{:index 1 :process 0 :type :invoke :f :read}{:process 1 :type :invoke :f :read}",
                line.replace("%d", "0") + line.replace("%d", "1"))) {
            History history = read(text);
            assertEquals(List.of(0, 1), List.of(history.index(0), history.index(1)), text);
            assertTrue(history.notes().get(0).contains("numbered by their position"), text);
        }
    }

    @Test
    void aTestsOwnVersionIsIgnored() throws IOException {
        assertEquals(
                -1, read(op(":write", ":value 1", ":ok", ":version [2 :n1]")).version(0));
    }

    @Test
    void aTestsOwnKeyDoesNotSplitTheRegister() throws IOException {
        for (String ofRead : List.of("", ":key \"request-2\"")) {
            History history = read(
                    op(":write", ":value 1 :key \"request-1\"", ":ok", "") + op(":read", ofRead, ":ok", ":value 1"));
            assertTrue(isLinearizable(history));
            assertTrue(history.notes().get(0).contains(":key was ignored"));
        }
        History independent = read(op(":write", ":value [1 2] :key :a", ":ok", ":value [1 2] :key :b"), INDEPENDENT);
        assertEquals(1L, independent.operation(0).key());
    }

    @Test
    void aKeyOnEveryOperationIsTheKeyUnlessTheUserSaysOtherwise() throws IOException {
        String text = op(":write", ":value 1 :key :a", ":ok", "") + op(":read", ":key :b", ":ok", ":value nil");
        assertTrue(isLinearizable(read(text)));
        assertTrue(read(text).notes().get(0).contains("--single-key"));
        assertFalse(isLinearizable(read(text, ReadOptions.detect().singleKey())));
        assertRefused(op(":read", ":key :a", ":ok", ":key :b"), 2, "requested key :a");
    }

    private static String op(String f, String request, String type, String response) {
        return "{:process 0, :type :invoke, :f " + f + " " + request + "}\n{:process 0, :type " + type + ", :f " + f
                + " " + response + "}\n";
    }

    @Test
    void aFunctionThatLooksLikeACommentIsQuotedAsWritten() {
        assertRefused("0\t:invoke\t:read\tnil\n0\t:ok\t;read\t1\n", 2, "a completion of :;read by process 0");
    }
}
