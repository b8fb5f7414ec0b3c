package dev.minos.testbed.minos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import dev.minos.testbed.minos.MinosTransaction.Commit;
import dev.minos.testbed.minos.MinosTransaction.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which requests a transaction becomes, and what their responses mean. JSON is written with single quotes. */
final class MinosTransactionTest {
    private static final List<Step> STEPS =
            List.of(Step.readList("x"), Step.read("y"), Step.append("x", 3), Step.readList("x"));
    private static final String WRITES = "{'op':'append','key':'x','value':'3,'},{'op':'get','key':'x'}]}";
    private static final Reply OLD_X = Reply.ok("1,2,", 7, "n1");
    private static final Reply ABSENT = Reply.ok(null, -1, "n1");
    private static final Reply COMMITTED = response("{'succeeded':true,'results':[{},{'value':'1,2,3,'}]}");
    private static final Reply RESULT =
            Reply.data(Arrays.asList(List.of(1L, 2L), null, null, List.of(1L, 2L, 3L)), "n1");

    private final List<String> sent = new ArrayList<>();

    private static Reply response(String json) {
        return Reply.ok(json.replace('\'', '"'), -1, "n1");
    }

    private Reply run(List<Step> steps, String mode, Form form, Reply... replies) {
        Iterator<Reply> next = List.of(replies).iterator();
        return new MinosTransaction(new Transaction(steps, mode), form, request -> {
                    sent.add(
                            request instanceof Commit commit
                                    ? commit.body().replace('"', '\'')
                                    : request.mode() + " " + request.key());
                    return next.next();
                })
                .run();
    }

    @Test
    void anAtomicTransactionIsOneRequest() {
        Reply all = response("{'succeeded':true,'results':[{'value':'1,2,'},{'value':null},{},{'value':'1,2,3,'}]}");
        assertEquals(RESULT, run(STEPS, "consistent", Form.ATOMIC, all));
        assertEquals(List.of("{'compare':[],'success':[{'op':'get','key':'x'},{'op':'get','key':'y'}," + WRITES), sent);
    }

    @Test
    void anOptimisticTransactionComparesAllThatItRead() {
        assertEquals(RESULT, run(STEPS, "consistent", Form.OPTIMISTIC, OLD_X, ABSENT, COMMITTED));
        String compares = "{'compare':[{'key':'x','version':7},{'key':'y','absent':true}],'success':[";
        assertEquals(List.of("consistent x", "consistent y", compares + WRITES), sent);
    }

    @Test
    void aStaleTransactionComparesNothing() {
        assertEquals(RESULT, run(STEPS, "stale", Form.ATOMIC, OLD_X, ABSENT, COMMITTED));
        assertEquals(List.of("stale x", "stale y", "{'compare':[],'success':[" + WRITES), sent);
    }

    @Test
    void aFailedReadOrCompareIsADefiniteFailure() {
        assertEquals(Reply.fail("timeout", null), run(STEPS, "stale", Form.ATOMIC, Reply.fail("timeout", null)));
        assertEquals(List.of("stale x"), sent);
        assertEquals(
                Reply.mismatch(null, -1, "n1"),
                run(STEPS, "consistent", Form.OPTIMISTIC, OLD_X, ABSENT, response("{'succeeded':false}")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "{}", "{'succeeded':true,'results':[],'resultsDropped':true}"})
    void aResponseWithoutResultsIsIndeterminateUnlessNothingWasWritten(String json) {
        assertEquals(
                Outcome.INFO,
                run(STEPS, "consistent", Form.ATOMIC, response(json)).outcome());
        assertEquals(
                Outcome.FAIL,
                run(STEPS.subList(0, 2), "consistent", Form.ATOMIC, response(json))
                        .outcome());
    }

    @Test
    void anAddIsAlwaysComparedAndNeverLeavesANegativeNumber() {
        List<Step> transfer = List.of(Step.add("a", -5), Step.add("b", 5));
        assertEquals(Reply.mismatch(null, -1, "n1"), run(transfer, "consistent", Form.ATOMIC, Reply.ok("4", 7, "n1")));
        assertEquals(List.of("consistent a"), sent);
        Reply reply = run(transfer, "consistent", Form.ATOMIC, Reply.ok("5", 7, "n1"), ABSENT, COMMITTED);
        assertEquals(Outcome.OK, reply.outcome());
        assertEquals(
                "{'compare':[{'key':'a','version':7},{'key':'b','absent':true}],"
                        + "'success':[{'op':'put','key':'a','value':'0'},{'op':'put','key':'b','value':'5'}]}",
                sent.get(sent.size() - 1));
    }

    @Test
    void damagedDataReachesTheChecker() {
        Reply reply = run(STEPS.subList(0, 1), "stale", Form.ATOMIC, Reply.ok("1,02,x,", 7, "n1"));
        assertEquals(List.of(List.of(1L, "02", "x")), reply.data());
    }
}
