package dev.minos.scenario.internal.execute.reuse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Recorder;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.scenario.internal.execute.data.PaddedValues;
import dev.minos.scenario.internal.execute.finals.RunContext;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.system.internal.spi.WriteModes;
import dev.minos.testing.harness.FakeSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test decides what the store holds, whatever the episodes write. */
final class SettledKeysTest {
    private static final Request WRITE = new Request.Write("k0", "a");

    @TempDir
    private Path directory = Path.of("");

    private final SettledKeys settled = new SettledKeys();
    private final Map<String, String> data = new HashMap<>();
    /** For how many more stale reads the replica is empty. */
    private int lag;

    private @Nullable String behind;
    private String laggingMode = "stale";
    private int episodes;
    private ValueSize size = ValueSize.NONE;

    private final class Store extends FakeSystem {
        Store() {
            super("map", 1);
        }

        @Override
        public boolean showsReplicas() {
            return true;
        }

        @Override
        public List<ReadMode> readModes() {
            List<ReadMode> modes = new ArrayList<>(ReadMode.STANDARD);
            // A healthy mode before "stale" must not take its place.
            modes.add(1, new ReadMode("nearest", Guarantee.NONE, ReadMode.Role.NODE_LOCAL));
            return modes;
        }

        @Override
        protected Reply serve(String node, Request request) {
            if (request.changes()) {
                return size.padded("k0", "late").equals(request.argument())
                        ? Reply.info("timeout", null)
                        : Reply.ok(null, -1, null);
            }
            if ("corrupt".equals(data.get(request.key()))) {
                return Reply.fail("bad checksum", null);
            }
            boolean isBehind = laggingMode.equals(request.mode()) && lag-- > 0;
            return Reply.ok(isBehind ? behind : data.get(request.key()), -1, null);
        }
    }

    @Test
    void paddedValuesAreVerifiedByEpisodesWithoutPadding() throws Exception {
        size = new ValueSize(500, 500);
        String late = size.padded("k0", "late");
        data.put("k0", size.padded("k0", "a"));
        episode(new Request.Write("k0", "late"), WRITE);
        size = ValueSize.NONE;
        data.put("k0", late);
        assertEquals(Rereads.NONE, episode());
        data.put("k0", late.substring(0, 255));
        assertTrue(
                episode().violations().get(0).sentence().contains("damaged value late: truncated to 255 of 500 bytes"));
    }

    @Test
    void aKeyThatNoNodeReturnsIsNoPass() throws Exception {
        data.put("k0", "a");
        episode(WRITE);
        data.put("k0", "corrupt");
        assertEquals(
                List.of("no node returns k0, which the earlier episode e1 wrote"),
                episode().unread());
    }

    @Test
    void aKeyThatIsReadAgainWasStaleAndNotLost() throws Exception {
        data.put("k0", "a");
        episode(WRITE);
        laggingMode = "consistent";
        lag = 1;
        Note stale = episode().violations().get(0);
        assertTrue(stale.sentence().contains("was stale in consistent reads"));
        assertEquals("consistent/order/stale-read", stale.symptom());
        data.clear();
        assertTrue(episode().violations().get(0).sentence().contains("was lost"));
    }

    @Test
    void aDeletedKeyMustNotComeBack() throws Exception {
        episode(WRITE, new Request.Delete("k0"));
        data.put("k0", "a");
        List<Clause> found = episode().violations().stream().map(Note::clause).toList();
        assertEquals(
                List.of(Clause.Kind.CHANGED_KEY),
                found.stream().map(Clause::kind).toList());
        for (String fact : List.of("came back", "k0", "e1", "consistent read at n1", "\"a\"")) {
            assertTrue(found.get(0).sentence().contains(fact), found.get(0).sentence());
        }
    }

    @Test
    void anIndeterminateWriteMayTakeEffectInALaterEpisode() throws Exception {
        data.put("k0", "a");
        episode(new Request.Write("k0", "late"), WRITE);
        data.put("k0", "late");
        assertEquals(Rereads.NONE, episode());
        data.put("k0", "never written");
        assertEquals(1, episode().violations().size());
    }

    @Test
    void aWriteOfAWeakModeMayBeLost() throws Exception {
        data.put("k0", "a");
        episode(new WriteModes.Write("k0", "a", "async"));
        data.clear();
        assertEquals(Rereads.NONE, episode());
    }

    @Test
    void aReplicaMayLagUntilItsTimeIsOver() throws Exception {
        data.put("k0", "a");
        episode(WRITE);
        lag = 1;
        assertEquals(Rereads.NONE, episode());
        lag = Integer.MAX_VALUE;
        Rereads found = episode();
        assertEquals(List.of(), found.violations());
        assertTrue(found.lagging().get(0).endsWith("a stale read at n1 returns no value, even after 1 s"), "" + found);
    }

    @Test
    void aRetryDoesNotEraseAValueThatWasNeverWritten() throws Exception {
        data.put("k0", "a");
        episode(WRITE);
        lag = 1;
        behind = "invented";
        assertTrue(episode().violations().get(0).sentence().endsWith("a stale read returns \"invented\""));
    }

    @Test
    void anEpisodeThatRequiresNothingClaimsNothing() throws Exception {
        data.put("k0", "a");
        episode(WRITE);
        data.clear();
        assertEquals(Rereads.NONE, episode("stale", "any"));
        assertEquals(Rereads.NONE, episode());
    }

    private Rereads episode(Request... requests) throws Exception {
        return episode("consistent", "linearizable", requests);
    }

    private Rereads episode(String mode, String expected, Request... requests) throws Exception {
        Scenario episode = ScenarioFile.parse("s.yaml", """
                name: e%d
                description: No faults.
                workload:
                  keys: 1
                  clients:
                    - {count: 1, rate: 1, mix: {write: 1, %s-read: 1}}
                time: 1s
                expect: {%s: %s}
                """.formatted(++episodes, mode, mode, expected));
        Store store = new Store();
        ChangedKeys changed = new ChangedKeys();
        for (Request request : requests) {
            PaddedValues.of(changed.following(store.client("n1", Duration.ZERO), size), size)
                    .execute(request);
        }
        try (Recorder recorder = Recorder.create(directory.resolve(episodes + ".jsonl"), System::nanoTime)) {
            ClientContext run = new RunContext(
                    episode.workload(), store, recorder, new RunState(), Set.of(), Duration.ofSeconds(1));
            return settled.check(
                    store,
                    run,
                    Data.withValueSize(episode, size.least(), size.most()),
                    new KeySpace(episodes, false),
                    changed);
        }
    }
}
