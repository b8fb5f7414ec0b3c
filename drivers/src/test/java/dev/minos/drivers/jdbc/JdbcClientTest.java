package dev.minos.drivers.jdbc;

import static dev.minos.history.Outcome.FAIL;
import static dev.minos.history.Outcome.INFO;
import static dev.minos.history.Outcome.OK;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JdbcClientTest {
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Transaction WRITE = new Transaction(List.of(Step.write("k", 1)), "serializable");
    private static final String UPDATE = "UPDATE ? ?";

    private final UnexplainedTally unexplained = new UnexplainedTally();
    private final List<DriverClient> clients = new ArrayList<>();
    private FakeDatabase database;

    /** Not in the constructor: a skipped test gets an instance too, and nothing would deregister its driver. */
    @BeforeEach
    void register() throws SQLException {
        database = new FakeDatabase();
    }

    @AfterEach
    void close() throws SQLException {
        clients.forEach(DriverClient::close);
        database.close();
    }

    private DriverClient client(String more, Duration timeout) {
        DriverClient client = FakeDatabase.driver(FakeDatabase.FILE + more)
                .connect(FakeDatabase.nodes())
                .client("n1", timeout, unexplained);
        clients.add(client);
        return client;
    }

    private Reply failingIn(String call, String state, Request request) {
        database.errors.clear();
        database.errors.put(call, new SQLException("wrong", state));
        return client("", LONG).execute(request);
    }

    @Test
    void bindsKeysAndTriesStatementsUntilOneChangesARow() {
        database.changingNothing.add(UPDATE);
        Transaction transaction = new Transaction(List.of(Step.read("'; DROP"), Step.add("k", 7)), "serializable");

        assertEquals(
                Arrays.asList(null, null), client("", LONG).execute(transaction).data());

        assertEquals(
                "connect|isolation 8|SET a|1=p-'; DROP|SELECT ?|1=p-k|SELECT ?|1=7|2=p-k|UPDATE ? ?|1=p-k|2=7|INSERT ? ?|commit",
                String.join("|", database.calls));
    }

    @Test
    void keepsOneConnectionForEachMode() {
        DriverClient client = client("", LONG);
        for (String mode : List.of("weak", "serializable", "weak")) {
            assertEquals(OK, client.execute(new Request.Read("k", mode)).outcome());
        }
        assertEquals(
                List.of("isolation 2", "isolation 8"),
                database.calls.stream().filter(call -> call.startsWith("iso")).toList());
    }

    @Test
    void anErrorIsDefiniteOnlyBeforeTheCommitOrIfTheServerRolledBack() {
        Request write = new Request.Write("k", "v");
        for (String state : List.of("40001", "40P01", "40002", "23505", "40003", "40000", "08006", "08007", "HY000")) {
            Outcome committing = Set.of("40001", "40P01", "40002", "23505").contains(state) ? FAIL : INFO;
            assertEquals(FAIL, failingIn("connect", state, WRITE).outcome(), state);
            assertEquals(FAIL, failingIn("connect", state, write).outcome(), state);
            assertEquals(
                    state.equals("40003") ? INFO : FAIL,
                    failingIn(UPDATE, state, WRITE).outcome(),
                    state);
            assertEquals(committing, failingIn("commit", state, WRITE).outcome(), state);
            assertEquals(committing, failingIn("UPSERT ? ?", state, write).outcome(), state);
            assertEquals(
                    FAIL,
                    failingIn("commit", state, new Request.Read("k", "weak")).outcome(),
                    state);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            57P01, 0,    terminating connection,                              INFO, INFO
            57P02, 0,    terminating connection,                              INFO, INFO
            40001, 1213, Deadlock found when trying to get lock,              INFO, INFO
            08S01, 1047, WSREP has not yet prepared node for application use, FAIL, INFO
            HY000, 9007, 'Write conflict, txnStartTS=1',                      FAIL, FAIL
            """)
    void aVendorsErrorIsAResponseWhoseMeaningDependsOnTheStage(
            String state, int code, String message, Outcome duringCommit, Outcome duringAutocommit) {
        DriverClient client = client("", LONG);
        SQLException error = new SQLException(message, state, code);
        List<Reply> replies = new ArrayList<>();
        for (String call : List.of(UPDATE, "commit", "UPSERT ? ?")) {
            database.errors.clear();
            database.errors.put(call, error);
            replies.add(client.execute(call.startsWith("UPSERT") ? new Request.Write("k", "v") : WRITE));
        }
        assertEquals(
                List.of(FAIL, duringCommit, duringAutocommit),
                replies.stream().map(Reply::outcome).toList());
        assertFalse(ErrorRules.isSilence(error));
        assertEquals(List.of(), unexplained.list());
    }

    @Test
    void anotherErrorWithAVendorsCodeIsIndeterminateDuringTheCommit() {
        DriverClient client = client("", LONG);
        for (SQLException error :
                List.of(new SQLException("Unknown command", "08S01", 1047), new SQLException("odd", "HY000", 9007))) {
            database.errors.put("commit", error);
            assertEquals(INFO, client.execute(WRITE).outcome(), error::toString);
        }
    }

    @Test
    void aDeadlockIsAConflictBeforeTheCommitOrIfTheFileSaysSo() {
        SQLException deadlock = new SQLException("Deadlock found", "40001", 1213);
        database.errors.put("commit", deadlock);
        assertEquals(
                Reply.MISMATCH,
                client("errors: [{code: 1213, means: conflict}]", LONG)
                        .execute(WRITE)
                        .error());
        database.errors.put(UPDATE, deadlock);
        assertEquals(Reply.MISMATCH, client("", LONG).execute(WRITE).error());
    }

    @Test
    void aConflictIsAMismatchForATransactionButNotForACas() {
        Request cas = new Request.Cas("k", "a", "b");
        assertEquals(Reply.MISMATCH, failingIn("commit", "40001", WRITE).error());
        assertEquals(
                "wrong (SQLSTATE 40001)", failingIn("CAS ? ? ?", "40001", cas).error());
        database.errors.clear();
        database.changingNothing.add("CAS ? ? ?");
        assertEquals(Reply.MISMATCH, client("", LONG).execute(cas).error());
        assertEquals(List.of(), unexplained.list());
    }

    @Test
    void theRulesOfTheFileComeFirstAndOtherErrorsAreCounted() {
        DriverClient client =
                client("errors: [{code: 1020, means: conflict}, {state: 40, contains: odd, means: unknown}]", LONG);
        database.errors.put("commit", new SQLException("changed", "HY000", 1020));
        assertEquals(Reply.MISMATCH, client.execute(WRITE).error());
        database.errors.put("commit", new SQLException("very odd", "40001"));
        assertEquals(INFO, client.execute(WRITE).outcome());
        database.errors.put("commit", new SQLException("no hunter2", "HY000", 1021));
        assertEquals(INFO, client.execute(WRITE).outcome());
        assertEquals(
                List.of("1 x error to serializable transaction: no *** (SQLSTATE HY000, code 1021)"),
                unexplained.list().stream().map(one -> one.text()).toList());
    }

    @Test
    void aNegativeSumRollsBackAndIsIndeterminateIfChangesRemain() {
        Transaction overdraft = new Transaction(List.of(Step.add("a", 1), Step.add("b", -1)), "weak");
        assertEquals(Reply.MISMATCH, client("", LONG).execute(overdraft).error());
        assertTrue(database.calls.contains("rollback") && !database.calls.contains("commit"));
        database.warning = new SQLWarning("Some tables could not be rolled back");
        assertEquals(INFO, client("", LONG).execute(overdraft).outcome());
    }

    @Test
    void aWriteThatChangesNoRowIsNotAcknowledged() {
        database.changingNothing.addAll(List.of(UPDATE, "INSERT ? ?"));
        assertEquals(
                Reply.fail("the statement changed no row", "n1"),
                client("", LONG).execute(WRITE));
        assertFalse(database.calls.contains("commit"));
    }

    /** Connects first, and repeats until the time limit has passed in the blocked call and not on the way there. */
    private Reply timingOutIn(String call, DriverClient client) {
        Await.until(
                "connected",
                () -> client.execute(new Request.Read("k", "serializable")).outcome() == OK);
        database.calls.clear();
        database.blocking.add(call);
        return Await.value(() -> "the call " + call, LONG, () -> {
            Reply reply = client.execute(WRITE);
            return database.calls.contains(call) ? reply : null;
        });
    }

    @Test
    void aTransactionThatTimedOutIsRolledBackWhenTheServerResumes() {
        assertEquals(Reply.fail("timeout", null), timingOutIn(UPDATE, client("", SHORT)));
        database.resumed.countDown();
        Await.until("closed", () -> database.calls.contains("close"));
        assertTrue(database.calls.contains("rollback"));
        assertFalse(database.calls.contains("commit"), database.calls::toString);
    }

    @Test
    void aCommitThatTimedOutIsIndeterminateAndTheNextRequestHasAnotherConnection() {
        DriverClient client = client("", SHORT);
        assertEquals(Reply.info("timeout", null), timingOutIn("commit", client));
        database.blocking.clear();
        Await.until("served", () -> client.execute(WRITE).outcome() == OK);
        assertTrue(database.calls.contains("connect"));
    }

    private DriverClient clientOfASilentNode(Duration timeout) {
        database.errors.put("commit", new SQLException("read timed out", "08006"));
        DriverClient client = client("", timeout);
        for (int i = 0; i < UnansweredWrites.LIMIT; i++) {
            Await.until("unanswered", () -> client.execute(WRITE).outcome() == INFO);
        }
        database.errors.clear();
        return client;
    }

    @Test
    void writesAreHeldBackAtANodeThatAnswersNoneButReadsAreNot() {
        DriverClient client = clientOfASilentNode(SHORT);
        database.blocking.add(UPDATE);
        Reply heldBack =
                Reply.fail("not sent by Minos: the node has left the last writes unanswered (SQLSTATE 08001)", null);
        Await.until("held back", () -> client.execute(WRITE).equals(heldBack));
        Await.until("read", () -> client.execute(new Request.Read("k", "weak")).outcome() == OK);
        database.resumed.countDown();
        Await.until("served", () -> client.execute(WRITE).outcome() == OK);
    }

    @Test
    void aWriteThatLeavesNoSessionDoesNotDelayTheNext() {
        DriverClient client = clientOfASilentNode(LONG);
        database.errors.put(UPDATE, new SQLException("read-only", "25006"));
        for (int i = 0; i < 100; i++) {
            assertEquals("n1", client.execute(WRITE).node());
        }
        database.errors.clear();
        assertEquals(OK, client.execute(WRITE).outcome());
    }

    @Test
    void requestsThatTimedOutWhileConnectingShareTheAttemptAndAreNeverSent() {
        database.blocking.add("connect");
        DriverClient client = client("", SHORT);
        Reply withheld = Reply.fail("not sent by Minos: timeout", null);
        for (int i = 0; i < 2; i++) {
            Reply reply = client.execute(new Request.Write("k", "v"));
            assertTrue(Set.of(Reply.fail("not sent: timeout", null), withheld).contains(reply), reply::toString);
        }
        Await.until(
                "a request behind the attempt",
                () -> client.execute(new Request.Write("k", "v")).equals(withheld));
        Await.until(
                "connecting",
                () -> client.execute(new Request.Write("k", "v")).outcome() == FAIL
                        && database.calls.contains("connect"));
        database.resumed.countDown();
        client.close();
        Await.until("closed", () -> database.calls.contains("close"));
        assertEquals(List.of("connect", "rollback", "close"), database.calls);
    }

    @Test
    void whatTheFileLeavesOutIsUnsupported() {
        DriverClient client = client("", LONG);
        for (Request request : List.of(
                new Transaction(List.of(Step.write("k", 1), Step.append("l", 1)), "weak"),
                new Request.Delete("k"),
                new Request.Cas("k", null, "v"),
                new Request.Read("k", "other"))) {
            assertTrue(client.exchange(request).reply().isUnsupported(), request::toString);
        }
        assertEquals(List.of(), database.calls);
    }

    @Test
    void theTimeZoneIsGmtOnlyWhileConnectingToAServerThatRefusedTheUsualOne() throws SQLException {
        TimeZone before = TimeZone.getDefault();
        List<String> sent = new ArrayList<>();
        TimeZoneFallback.Opener refusing = () -> {
            sent.add(TimeZone.getDefault().getID());
            throw new SQLException("invalid value for parameter \"TimeZone\"", "22023");
        };
        assertThrows(SQLException.class, () -> new TimeZoneFallback().connect(refusing));
        assertEquals(List.of(before.getID(), "GMT"), sent);
        assertEquals(before, TimeZone.getDefault());
    }

    @Test
    void withoutAQueryForLeadershipANodeHasNoRole() {
        try (Connector connector = FakeDatabase.driver(FakeDatabase.FILE).connect(FakeDatabase.nodes())) {
            assertEquals(
                    "unknown", assertDoesNotThrow(() -> connector.status("n1")).role());
        }
    }

    @Test
    @TakesLong
    void aDatabaseThatH2DoesNotHaveEndsTheWait() {
        database.errors.put("connect", new SQLException("Database not found", "90149"));
        try (Connector connector = FakeDatabase.driver(FakeDatabase.FILE).connect(FakeDatabase.nodes())) {
            assertThrows(IOException.class, () -> connector.status("n1"));
            String message = Await.value(() -> "a mismatch", LONG, () -> {
                try {
                    connector.requireFit(List.of("n1"));
                    return null;
                } catch (DescriptionMismatchException e) {
                    return e.getMessage();
                }
            });
            assertTrue(message.startsWith("f.yaml:1: n1 rejects the connection"), message);
        }
    }
}
