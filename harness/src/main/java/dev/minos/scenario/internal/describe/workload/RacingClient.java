package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One client's {@code racing-cas}. An ordinary CAS expects what its client saw last, which under contention is hardly
 * ever current. These clients have a key to themselves and share its latest acknowledged value. An instance belongs to
 * one thread.
 */
final class RacingClient {
    static final OperationKind OPERATION = OperationKind.of("racing-cas");

    /** The number of mismatches on one value after which its successor's acknowledgement is taken as lost. */
    private static final int MOST_MISMATCHES = 3;

    private final ClientSession session;
    private final String key;
    private final AtomicReference<String> latest;
    private String tried = "";
    private int mismatches;

    /** @param latest shared by all clients; empty at first */
    RacingClient(ClientSession session, String key, AtomicReference<String> latest) {
        this.session = session;
        this.key = key;
        this.latest = latest;
    }

    Reply race(String value) {
        String expected = String.valueOf(latest.get());
        mismatches = expected.equals(tried) ? mismatches : 0;
        tried = expected;
        boolean isKnown = !expected.isEmpty() && mismatches < MOST_MISMATCHES;
        Reply reply = session.execute(isKnown ? new Request.Cas(key, expected, value) : new Request.Write(key, value));
        if (reply.outcome() == Outcome.OK) {
            latest.set(value);
        } else if (reply.decided()) {
            mismatches++;
        }
        return reply;
    }
}
