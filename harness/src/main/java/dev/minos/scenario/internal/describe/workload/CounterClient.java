package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.state.CounterState;
import dev.minos.scenario.internal.describe.workload.access.Retries;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.StoredNumbers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client that reads counters and adds to them. {@link CounterWorkload} explains how an add works. */
final class CounterClient implements WorkloadClients.Client {
    private final WorkloadRun run;
    private final ClientSession session;
    private final Retries store;
    private final String cheapMode;
    private final List<String> counters;
    private final boolean repeatsWrites;
    /** The value that this client last read from each counter, or wrote to it. */
    private final Map<String, Belief> beliefs = new HashMap<>();

    /** The text of a counter's key; null if the key is absent. */
    private record Belief(@Nullable String text) {
        boolean isGarbled() {
            return text != null && StoredNumbers.number(text) instanceof String;
        }

        long number() {
            return text == null ? 0 : Long.parseLong(text);
        }
    }

    CounterClient(WorkloadRun run, ClientSession session, List<String> counters) {
        this.run = run;
        this.counters = counters;
        this.repeatsWrites = CounterWorkload.repeatsWrites(run);
        this.session = session;
        this.store = new Retries(run, session);
        this.cheapMode = ReadMode.withRole(run.workload().systemModes(), ReadMode.Role.LEADER_LOCAL)
                .map(ReadMode::name)
                // Reads in a mode that the workload does not use would not be recorded.
                .filter(run.workload().readModes()::contains)
                .orElseGet(run.workload()::strongestMode);
    }

    @Override
    public Reply perform(OperationKind kind) {
        String key = counters.get(session.random().nextInt(counters.size()));
        String mode = kind.mode();
        if (mode != null) {
            Request read = new Request.Read(key, mode);
            return session.record(ClientSession.Invocation.of(read), () -> session.send(read), CounterState::number);
        }
        long amount = !repeatsWrites || session.random().nextBoolean() ? 1 : -1;
        ClientSession.Invocation entry = new ClientSession.Invocation("add", key, amount, null);
        return session.record(entry, () -> add(key, amount), reply -> {
            long after = Objects.requireNonNull(beliefs.get(key)).number();
            return Map.of(Operation.CAS, List.of(after - amount, after));
        });
    }

    /**
     * Retries the compare-and-set until it succeeds, ends without a decision, or the clients are told to stop. A
     * mismatch has no effect, so each new attempt gets a new idempotency key.
     */
    private Reply add(String key, long amount) {
        while (true) {
            Belief before = beliefs.get(key);
            if (before == null || before.isGarbled()) {
                // A stale value does no harm here, because the compare-and-set detects it.
                Reply read = store.read(new Request.Read(key, cheapMode), CounterState::number);
                if (read.outcome() != Outcome.OK) {
                    return Reply.fail("nothing was sent: " + read.error(), read.node());
                }
                before = new Belief(read.value());
            }
            if (before.isGarbled()) {
                return Reply.fail("nothing was sent: the counter holds no number", null);
            }
            String after = String.valueOf(before.number() + amount);
            // A stale read may miss the write that created the counter.
            String expected = before.text() == null && !repeatsWrites ? CounterWorkload.ZERO : before.text();
            Reply reply = store.once(new Request.Cas(key, expected, after));
            if (reply.outcome() == Outcome.OK) {
                beliefs.put(key, new Belief(after));
                return reply;
            }
            beliefs.remove(key);
            if (reply.refusal() != null) {
                beliefs.put(key, new Belief(reply.refusal().value()));
            }
            if (!reply.decided() || run.isStopping()) {
                return reply;
            }
        }
    }
}
