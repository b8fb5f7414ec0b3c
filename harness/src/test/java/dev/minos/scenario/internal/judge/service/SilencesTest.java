package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write must succeed every 5 s. */
final class SilencesTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final Map<Character, Reply> REPLIES = Map.of(
            'o', Reply.ok(null, -1, "n1"),
            't', Reply.info("timeout", null),
            'r', Reply.fail("not sent: connection refused", null),
            'w', Reply.fail("nothing was sent: " + Sends.withheld("the client program was busy"), null));

    /** Each letter is a request of one second: ok, timeout, refused or withheld; a write, or in upper case a read. */
    @ParameterizedTest
    @CsvSource({
        "otttoo, passed",
        "owwwoo, passed",
        "ottttttto, failed",
        "orrrrrrr, failed",
        "or.r.r.r.o, failed",
        "otTtTTTtTo, failed",
        "ottttttwwwwwwo, failed",
        "otwwwwwwo, unknown",
        "ottttwo, unknown",
        "otwwwwwto, unknown",
        "otwwwwww, unknown",
        "otwTTTTTo, unknown",
        "ot......o, unknown",
        "oOOOOOOOo, unknown"
    })
    void onlyTimeWithRequestsIsAStallAndTheRestIsNoPass(String requests, String expected) {
        RunningTally tally = new RunningTally(
                List.of("n1"),
                TrafficKinds.of(ScenarioFile.workload("test", "{keys: 1, clients: [{count: 1, mix: {write: 1}}]}")),
                new Liveness.Rule(Set.of("write"), Duration.ofSeconds(5), true, Promises.DEFAULT));
        tally.begin(0, new MachineLoad(() -> 0));
        for (int i = 0; i < requests.length(); i++) {
            char letter = requests.charAt(i);
            Reply reply = REPLIES.get(Character.toLowerCase(letter));
            if (reply != null) {
                tally.completed(Character.isUpperCase(letter) ? "stale" : "write", reply, i * SECOND, (i + 1) * SECOND);
            }
        }

        Notes seen = tally.stalls();
        assertEquals(
                expected, seen.has(Effect.STORE_FAILED) ? "failed" : seen.has(Effect.UNTESTED) ? "unknown" : "passed");
        seen.sentences(Effect.UNTESTED)
                .forEach(why -> assertTrue(why.contains("because Minos sent no such request for"), why));
    }
}
