package dev.minos.scenario.internal.describe.workload;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.promise.Exclusion;
import dev.minos.scenario.internal.describe.promise.FencingPromise;
import dev.minos.scenario.internal.describe.state.LossProof;
import dev.minos.scenario.internal.describe.state.RegisterState;
import dev.minos.scenario.internal.describe.workload.access.InitialValues;
import dev.minos.system.Capability;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.List;

/**
 * Locks that end with time, and what makes them safe.
 *
 * <p>A lock is a key that is created if it is absent and goes by itself; its version is the token of whoever got it. A client
 * that is held up longer than that (a pause, a collection of garbage) goes on as if it still had the lock: mutual exclusion
 * does not hold, of no lock that ends with time, and it is not what is judged. {@code overstay} is such a client: it
 * rests for longer than the time to live before it writes. What the lock protects, a register, therefore keeps the token
 * of its last writer, and a writer with a smaller one is turned away.
 *
 * <p>Recorded as {@code acquire} (argument {@code [owner, milliseconds]}, result the token), {@code release} of a token, {@code
 * cas} of the register, whose values are {@code TOKEN:CLIENT-N}, and {@code fenced} for a write that was turned away.
 * {@link FencingPromise} judges {@code fencing}; the register itself must be linearizable in the modes in which clients
 * read it. A setting has mutual exclusion checked too, to show that it does not hold.
 */
public final class LockWorkload implements WorkloadProvider, Range.Declared {
    private static final String TTL = "ttl";

    /**
     * Returns the ranges that a search draws from. Clients that overstay send nothing, so there must be more clients
     * than locks.
     */
    @Override
    public List<Range> ranges() {
        return List.of(
                new Range("keys", 1, 2, 4),
                new Range(TTL, 20, 300, 1000),
                new Range("overstay", 0, 20, 30),
                new Range("count", 5, 6, 24),
                new Range("rate", 20, 25, 50));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        Duration ttl = settings.duration(TTL, Duration.ofSeconds(1));
        if (ttl.toMillis() < 1) {
            throw settings.mistake(TTL, "'ttl' must be at least 1ms.");
        }
        boolean exclusion = settings.truth(Exclusion.NAME);
        WorkloadDefinition lock = new WorkloadDefinition(
                        "lock", "Expiring locks whose fencing tokens must increase and reject stale writers.")
                .generator(List.of("hold", "overstay"), List.of("MODE-read"))
                .clients(run -> session -> new LockClient(run, session, ttl))
                .state((history, workload) -> state(history, workload, ttl))
                .linearizable(
                        "reads of the protected registers are linearizable",
                        (history, context) ->
                                CheckResult.of(FencingPromise.register(history, context.mode(), context.options())))
                .guarantee(
                        FencingPromise.FENCING,
                        "tokens increase, locks do not overlap, and writes with a stale token are rejected",
                        (history, context) -> FencingPromise.check(history))
                .remark(FencingPromise::remark)
                .paddedValues()
                .freshKeys()
                .needs(Capability.TTL, Capability.CAS)
                .setting(TTL, ttl)
                .setting(Exclusion.NAME, exclusion);
        if (exclusion) {
            lock.guarantee(
                    Exclusion.NAME,
                    "no two clients hold a lock at once",
                    (history, context) -> Exclusion.check(history, FencingPromise.ACQUIRE, FencingPromise.RELEASE));
        }
        return lock;
    }

    /**
     * Returns the state for the final reads. Only the registers are read back, because a lock may expire at any time.
     */
    private static WorkloadState state(History history, Workload workload, Duration ttl) {
        return new RegisterState(new LossProof(history), InitialValues.keys(workload, FencingPromise.REGISTER)) {
            @Override
            public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
                String key = String.valueOf(write.key());
                return key.startsWith(FencingPromise.LOCK)
                        ? List.of(new Request.Acquire(key, workload.clients() + "-" + number, ttl))
                        : super.writeAgain(run, write, number);
            }

            @Override
            public boolean coversEveryKey() {
                return false;
            }
        };
    }
}
