package dev.minos.scenario.internal.describe.workload;

import dev.minos.fault.Need;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.promise.FencingPromise;
import dev.minos.scenario.internal.describe.workload.access.Retries;
import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client that takes locks and writes what they protect; see {@link LockWorkload}. */
final class LockClient implements WorkloadClients.Client {
    private static final int MOST_WRITES = 3;
    private static final Duration LONGEST_EXTENSION = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(100);

    private final WorkloadRun run;
    private final ClientSession session;
    private final Retries store;
    private final Duration ttl;
    private int owned;
    private int written;

    LockClient(WorkloadRun run, ClientSession session, Duration ttl) {
        this.run = run;
        this.session = session;
        this.store = new Retries(run, session);
        this.ttl = ttl;
    }

    @Override
    public Reply perform(OperationKind kind) {
        int number = session.random().nextInt(run.workload().keys());
        String mode = kind.mode();
        if (mode != null) {
            return session.execute(new Request.Read(FencingPromise.REGISTER + number, mode));
        }
        String owner = session.number() + "-" + ++owned;
        Reply acquired = acquire(FencingPromise.LOCK + number, owner);
        if (acquired.outcome() == Outcome.OK) {
            if (kind.is("overstay")) {
                session.pause(ttl.plusNanos(session.random().nextLong(ttl.toNanos())));
                if (!run.system().capabilities().contains(Capability.MINOS_NODE)) {
                    outlast(FencingPromise.LOCK + number, owner);
                }
            }
            work(number, acquired.version());
        }
        return acquired;
    }

    /**
     * Waits, up to a limit, until the owner's lock has expired. A store may round the time to live up, have a minimum,
     * or renew it after an election.
     */
    private void outlast(String lock, String owner) {
        Request read = new Request.Read(lock, run.workload().strongestMode());
        long deadline = System.nanoTime() + LONGEST_EXTENSION.toNanos();
        boolean wasExtended = false;
        while (!run.isStopping()
                && System.nanoTime() < deadline
                && owner.equals(store.read(read).value())) {
            wasExtended = true;
            session.pause(POLL);
        }
        if (wasExtended) {
            // The next owner needs time to write.
            session.pause(Duration.ofNanos(session.random().nextLong(ttl.toNanos())));
        }
    }

    private Reply acquire(String lock, String owner) {
        // Clock faults leave Minos' own clock alone, and the check allows for another machine's clock being 2% faster.
        boolean isDisclaimed = run.needs().contains(Need.CLOCK)
                && run.system().capabilities().contains(Capability.EXPIRES_BY_WALL_CLOCK);
        List<Object> argument = isDisclaimed ? List.of(owner) : List.of(owner, ttl.toMillis());
        return session.record(
                new ClientSession.Invocation(FencingPromise.ACQUIRE, lock, argument, null),
                () -> store.once(new Request.Acquire(lock, owner, ttl)),
                Reply::version);
    }

    private void work(int number, long token) {
        int writes = 1 + session.random().nextInt(MOST_WRITES);
        for (int i = 0; i < writes && !run.isStopping(); i++) {
            write(FencingPromise.REGISTER + number, token);
        }
        String lock = FencingPromise.LOCK + number;
        session.record(
                new ClientSession.Invocation(FencingPromise.RELEASE, lock, token, null),
                () -> store.once(new Request.Release(lock, token)),
                reply -> null);
    }

    /**
     * Writes the register as a store that the lock protects would: it accepts no write with a smaller token than that
     * of its last writer.
     */
    private void write(String register, long token) {
        Reply read = store.read(new Request.Read(register, run.workload().strongestMode()), Reply::value);
        String before = read.value();
        // The check reports a garbled value.
        if (read.outcome() != Outcome.OK || (before != null && isGarbled(before))) {
            return;
        }
        long last = token(before);
        if (last > token) {
            session.record(
                    new ClientSession.Invocation(FencingPromise.FENCED, register, token, null),
                    () -> Reply.fail("the register has seen token " + last, read.node()),
                    Reply::value);
            return;
        }
        // Between looking and writing another owner may have written: then the compare-and-set must refuse.
        session.pause(Duration.ofNanos(session.random().nextLong(ttl.toNanos() / 5)));
        String after = token + ":" + session.number() + "-" + ++written;
        session.record(
                new ClientSession.Invocation("cas", register, Arrays.asList(before, after), null),
                () -> store.once(new Request.Cas(register, before, after)),
                Reply::value);
    }

    private static boolean isGarbled(String value) {
        return !value.matches("-?\\d{1,19}:\\d+-\\d+")
                || new BigInteger(value.substring(0, value.indexOf(':'))).bitLength() >= Long.SIZE;
    }

    private static long token(@Nullable String value) {
        return value == null ? -1 : Long.parseLong(value.substring(0, value.indexOf(':')));
    }
}
