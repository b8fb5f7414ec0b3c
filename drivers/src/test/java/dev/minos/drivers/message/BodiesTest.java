package dev.minos.drivers.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import dev.minos.system.internal.spi.Logs;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class BodiesTest {
    private static final Bodies BODIES = new Bodies(Notation.strings("p-"));
    private static final Request READ = new Request.Read("k", "consistent");
    private static final Request WRITE = new Request.Write("k", "v");
    private static final Request CAS = new Request.Cas("k", "a", "b");
    private static final Request CREATE = new Request.Cas("k", null, "b");
    private static final Request TXN = new Transaction(List.of(Step.readList("x"), Step.append("y", 3)), "consistent");

    private static Reply reply(Request request, String body) {
        return BODIES.read(request, Objects.requireNonNull(Json.parse(body.replace('\'', '"'))), "n1")
                .reply();
    }

    private static Reply error(Request request, int code) {
        return reply(request, "{'type': 'error', 'code': " + code + "}");
    }

    private static String body(Request request) {
        return String.valueOf(BODIES.of(request)).replace('"', '\'');
    }

    @Test
    void requestsHaveMaelstromsBodies() {
        assertEquals("{'type':'read','key':'p-k'}", body(READ));
        assertEquals("{'type':'write','key':'p-k','value':'v'}", body(WRITE));
        assertEquals("{'type':'cas','key':'p-k','from':'a','to':'b'}", body(CAS));
        assertEquals("{'type':'cas','key':'p-k','from':null,'to':'b','create_if_not_exists':true}", body(CREATE));
        assertEquals("{'type':'txn','txn':[['r','p-x',null],['append','p-y',3]]}", body(TXN));
        assertNull(BODIES.of(new Request.Release("k", 1)));
    }

    @Test
    void aSendNeedsAnOffsetAndAPollThePairsOfItsOwnKey() {
        Request send = new Logs.Send("k", 3, null);
        Request poll = new Logs.Poll("k", 4, "consistent");
        assertEquals("{'type':'send','key':'p-k','msg':3}", body(send));
        assertEquals("{'type':'poll','offsets':{'p-k':4}}", body(poll));

        assertEquals(0L, reply(send, "{'type': 'send_ok', 'offset': 0}").data());
        for (String rest : List.of("", ", 'offset': -1", ", 'offset': 'x'")) {
            assertEquals(
                    Outcome.INFO, reply(send, "{'type': 'send_ok'" + rest + "}").outcome(), rest);
        }
        String polled = "{'type': 'poll_ok', 'msgs': %s}";
        assertEquals(
                List.of(List.of(9L, 2L), List.of(4L, "null")),
                reply(poll, polled.formatted("{'p-k': [[9, 2], [4, null]]}")).data());
        for (String empty : List.of("{}", "{'p-k': []}", "{'p-k': null}")) {
            assertEquals(List.of(), reply(poll, polled.formatted(empty)).data(), empty);
        }
        for (String wrong : List.of("null", "[]", "{'k': [[4, 1]]}", "{'p-k': 4}", "{'p-k': [4]}", "{'p-k': [[4]]}")) {
            assertEquals(Outcome.FAIL, reply(poll, polled.formatted(wrong)).outcome(), wrong);
        }
    }

    @Test
    void onlyTheDefiniteCodesSayThatAChangeFailed() {
        Set<Integer> definite = Set.of(1, 10, 11, 12, 14, 20, 21, 22, 30);
        for (int code = -1; code <= 1001; code++) {
            for (Request request : List.of(WRITE, CAS, CREATE, TXN)) {
                assertEquals(
                        definite.contains(code) ? Outcome.FAIL : Outcome.INFO,
                        error(request, code).outcome(),
                        code + " to " + request);
            }
            assertEquals(
                    code == 20 ? Outcome.OK : Outcome.FAIL, error(READ, code).outcome());
        }
    }

    @Test
    void onlyAFailedConditionIsAnObservation() {
        for (ErrorCode code : ErrorCode.values()) {
            int number = code.body("").path("code").asInt();
            assertEquals(number == 20 || number == 22, error(CAS, number).decided(), code.text());
            assertEquals(number == 21 || number == 22, error(CREATE, number).decided(), code.text());
            assertEquals(number == 22 || number == 30, error(TXN, number).decided(), code.text());
            assertEquals(false, error(WRITE, number).decided(), code.text());
        }
        assertEquals(new Reply.Actual(null), error(CAS, 20).refusal());
        assertNull(error(CAS, 22).refusal());
        assertEquals(Reply.ok(null, -1, "n1"), error(READ, 20));
        assertEquals(Outcome.OK, error(new Request.Delete("k"), 20).outcome());
    }

    @Test
    void aMalformedResponseIsIndeterminate() {
        for (String body :
                List.of("{}", "{'type': 'read_ok'}", "{'type': 'error'}", "{'type': 'error', 'code': '11'}")) {
            assertEquals(Outcome.INFO, reply(WRITE, body).outcome(), body);
        }
        assertEquals(Outcome.FAIL, reply(READ, "{'type': 'read_ok'}").outcome());
        for (String steps :
                List.of("null", "[]", "[['append','p-y',3],['r','p-x',[]]]", "[['r','p-y',[]],['append','p-y',3]]")) {
            assertEquals(
                    Outcome.INFO,
                    reply(TXN, "{'type': 'txn_ok', 'txn': " + steps + "}").outcome(),
                    steps);
        }
    }

    @Test
    void readsKeepWhatWasReturned() {
        assertEquals("v", reply(READ, "{'type': 'read_ok', 'value': 'v'}").value());
        assertEquals(Reply.ok(null, -1, "n1"), reply(READ, "{'type': 'read_ok', 'value': null}"));
        assertEquals(
                Arrays.asList(List.of(1L, 2L, "\"3\""), null),
                reply(TXN, "{'type': 'txn_ok', 'txn': [['r','p-x',[1,2.0,'3']],['append','p-y',3]]}")
                        .data());
    }
}
