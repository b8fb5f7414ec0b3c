package dev.minos.kv.interop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.interop.Comparison.Answers;
import dev.minos.kv.interop.Endpoint.Answer;
import dev.minos.kv.interop.Endpoint.Call;
import dev.minos.testing.TakesLong;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The same random requests get the same answers from a real Consul and from a node. After each write all keys are
 * compared. {@code -Dminos.consul.seed} is the first seed, and {@code -Dminos.consul.seeds} their number.
 */
@TakesLong
final class ConsulDifferentialIT {
    private static final long FIRST_SEED = Long.getLong("minos.consul.seed", 1);
    private static final int SEEDS = Integer.getInteger("minos.consul.seeds", 3);
    private static final int WRITES = 80;
    private static final Duration SHORT_WAIT = Duration.ofMillis(20);

    private final Map<String, Integer> outcomes = new TreeMap<>();

    @Test
    void aNodeAnswersAsConsulDoes(@TempDir Path directory) throws Exception {
        RealConsul.assumeInstalled();
        try (RealConsul consul = RealConsul.start(directory);
                TestCluster cluster = TestCluster.embedded(directory, 1)) {
            Endpoint node = new Endpoint(cluster.node("n1").http);
            for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
                Comparison both = new Comparison(consul.endpoint(), node);
                try {
                    run(both, seed);
                } catch (AssertionError | CompletionException e) {
                    String again = "Reproduce with -Dminos.long=true -Dminos.consul.seed=" + seed;
                    throw new AssertionError(e.getMessage() + "\n" + both.recent() + "\n" + again, e);
                }
            }
        }
        System.out.println("compared: " + SEEDS + " seeds from " + FIRST_SEED + ", " + outcomes);
        assertTrue(
                outcomes.keySet().containsAll(Set.of("true", "false", "200", "400", "409", "woken", "timed out")),
                "the requests had too few outcomes: " + outcomes);
    }

    private void run(Comparison both, long seed) {
        String root = "seed" + seed + "/";
        RandomCalls calls = new RandomCalls(seed, root);
        for (int i = 0; i < WRITES; i++) {
            Call read = calls.oneIn(5) ? calls.sessionRead() : calls.read();
            Answers before = both.send(read);
            if (calls.oneIn(25)) {
                timeOut(both, read, before);
            }
            if (calls.oneIn(2)) {
                write(both, calls, root);
                continue;
            }
            CompletableFuture<Answer> blocked = both.block(read, before, Duration.ofMinutes(1));
            write(both, calls, root);
            Answer after = both.send(read).consul();
            if (differ(before.consul(), after)) {
                // The request times out before its 'wait' ends, so only a wake-up passes.
                both.finish(read, blocked);
                count("woken");
            } else {
                blocked.cancel(true);
            }
        }
        calls.sessions().forEach(id -> both.send(new Call("PUT", "/v1/session/destroy/" + id, "")));
        both.send(Call.get("/v1/kv/" + root + "?recurse"));
    }

    private void write(Comparison both, RandomCalls calls, String root) {
        Answer answer = both.send(calls.write()).consul();
        count(answer.json().isBoolean() ? answer.json().asText() : String.valueOf(answer.status()));
        if (answer.json().has("ID")) {
            calls.addSession(answer.json().path("ID").asText());
        }
        calls.observe(
                both.send(Call.get("/v1/kv/" + root + "?recurse")).consul().json());
    }

    private void timeOut(Comparison both, Call read, Answers before) {
        long started = System.nanoTime();
        CompletableFuture<Answer> blocked = both.block(read, before, SHORT_WAIT);
        blocked.join();
        assertTrue(System.nanoTime() - started >= SHORT_WAIT.toNanos(), "a blocking query returned without a change");
        both.finish(read, blocked);
        count("timed out");
    }

    private static boolean differ(Answer before, Answer after) {
        return before.status() != after.status() || !before.body().equals(after.body());
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }
}
