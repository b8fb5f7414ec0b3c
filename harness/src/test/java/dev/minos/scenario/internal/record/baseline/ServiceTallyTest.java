package dev.minos.scenario.internal.record.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.testing.harness.FakeSystem;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServiceTallyTest {
    private static final Request READ = new Request.Read("k", "consistent");
    private static final Request WRITE = new Request.Write("k", "v");
    private static final Reply REFUSED = Reply.fail("HTTP 409: ask n1", "n2");

    private ServiceTally tally = tally(Baseline.NONE, Capability.LEADER);

    @Test
    void aRefusalOfTheHealthyClusterIsExcusedAndNoOtherFailure() {
        respond(READ, "n1 ok", "n2 refuses", "n3 refuses");

        assertTrue(tally.excuses("consistent", Reply.fail("HTTP 409: ask n3", "n1")));
        assertFalse(tally.excuses("consistent", Reply.fail("HTTP 500: ask n3", "n1")));
        assertFalse(tally.excuses("consistent", Reply.fail("HTTP 409: storage corrupt", "n1")));
        assertFalse(tally.excuses("stale", REFUSED));
        assertEquals(1, tally.serversBesideRefusals("consistent"));
    }

    @Test
    void aLeaderThatMovesThroughAllNodesMakesNoFollowerAServer() {
        for (Request request : new Request[] {READ, WRITE}) {
            respond(request, "n1 ok", "n2 refuses", "n1 refuses", "n2 ok", "n2 refuses", "n3 ok");
        }

        assertTrue(tally.excuses("consistent", REFUSED));
        assertFalse(tally.owesWritesAtEveryNode());
    }

    @Test
    void aNodeThatRefusedOnlyUntilItCaughtUpOwesService() {
        Service late = new Service(Set.of("n1", "n2"), Set.of("HTTP 409: ask #"));
        tally = tally(new Baseline(Map.of("consistent read", late, "write", late), null), Capability.LEADER);
        assertEquals(2, tally.serversBesideRefusals("consistent"));

        respond(READ, "n1 ok", "n2 ok", "n3 ok", "n3 refuses");
        respond(WRITE, "n1 ok", "n2 ok", "n3 ok");

        assertFalse(tally.excuses("consistent", REFUSED));
        assertTrue(tally.owesWritesAtEveryNode());
    }

    @Test
    void silenceIsNoRefusal() {
        respond(READ, "n1 ok", "n2 is silent", "n3 refuses");

        assertFalse(tally.excuses("consistent", Reply.fail("timeout", null)));
    }

    @Test
    void aRequestThatNoNodeServedIsNotLeftToAnother() {
        respond(READ, "n1 refuses", "n2 refuses", "n3 refuses");

        assertFalse(tally.excuses("consistent", REFUSED));
    }

    @Test
    void theNodesOfAShardedStoreRefuseTheKeysOfOthers() {
        tally = tally(Baseline.NONE, Capability.SHARDED);
        for (Request request : new Request[] {READ, WRITE}) {
            respond(request, "n1 refuses", "n1 ok", "n2 ok", "n3 ok");
        }

        assertTrue(tally.excuses("consistent", REFUSED));
        assertFalse(tally.excuses("consistent", Reply.fail("HTTP 500", "n2")));
        assertFalse(tally.owesWritesAtEveryNode());
    }

    @Test
    void minosOwnNodesOweEveryRead() {
        tally = tally(Baseline.NONE, Capability.MINOS_NODE);
        respond(READ, "n1 ok", "n2 refuses", "n3 refuses");

        assertFalse(tally.excuses("consistent", REFUSED));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", textBlock = """
            HTTP 421: connect to alpha (SQLSTATE 22012) | HTTP 421: connect to # (SQLSTATE #)
            HTTP 503: {"error":"not leader","at":"http://n2:80"} | HTTP 503: {"error":"not leader","at":"#"}
            HTTP 500: a b c d e f g h i j k l m | HTTP 500: a b c d e f g h i j k
            not sent: HTTP 421 | HTTP 421
            error 11 (temporarily-unavailable): ask n0 | error 11 (temporarily-unavailable)
            not sent: ERROR: a replica of n0 (SQLSTATE 22012) | SQLSTATE 22012
            MOVED 0 127.0.0.1:7001 | MOVED
            not the leader, ask n1 | not the leader, ask #
            """)
    void theKindOfARefusalOmitsTheLeaderThatItNames(String error, String kind) {
        assertEquals(kind, Service.kindOf(Reply.fail(error, "n2"), Set.of("alpha")));
    }

    private static ServiceTally tally(Baseline measured, Capability capability) {
        return new ServiceTally(FakeSystem.withoutClients(3).declaring(Set.of(capability)), measured);
    }

    private void respond(Request request, String... responses) {
        for (String response : responses) {
            String node = response.substring(0, 2);
            Reply reply = switch (response.substring(3)) {
                case "ok" -> Reply.ok(null, -1, node);
                case "refuses" -> Reply.fail("HTTP 409: ask 127.0.0.1:8001", node);
                default -> Reply.fail("timeout", null);
            };
            tally.responded(node, request, reply);
        }
    }
}
