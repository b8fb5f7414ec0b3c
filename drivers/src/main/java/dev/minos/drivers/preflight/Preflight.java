package dev.minos.drivers.preflight;

import dev.minos.fault.RaftControl;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.TraitNames;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;

/**
 * Tries every request of a system file on a healthy cluster, so that a mistake in the file is not reported as a
 * consistency violation.
 *
 * <p>It checks the file, not the store. A mistake in the file shows in every attempt, at every node, however long one
 * waits. The preflight therefore fails only on a mismatch that it can reproduce on fresh keys. Replication lag, stale
 * caches, missing replication and occasional lost or misreported writes pass, and are left for the scenarios to find.
 * A store that is wrong every time, such as one that ignores the condition of every cas, cannot be told from a
 * misspelled parameter; the message says so.
 *
 * <p>It uses keys that no workload uses and records nothing in the history.
 */
public final class Preflight {
    /** The checks begin again if the leader moves, because the refusals of a former leader are no mistake in the file. */
    private static final int MOST_ROUNDS = 3;

    private Preflight() {}

    /** Receives the progress of a preflight. */
    public interface Listener {
        default void exchanged(Exchange exchange) {}

        /** Something that the store has done as promised; one line. */
        default void noted(String text) {}

        /** Something that may be a mistake in the file but does not stop the run; several lines. */
        void warned(String text);
    }

    /** The clock; tests replace it. */
    public interface Time {
        Time REAL = new Time() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void pause(Duration duration) {
                LockSupport.parkNanos(duration.toNanos());
            }
        };

        long nanos();

        void pause(Duration duration);
    }

    /** Returns whether it ran to its end, which it does unless the target is aborted. */
    public static boolean run(ProbeTarget target, Listener listener, Time time) throws DescriptionMismatchException {
        Session session = new Session(target, listener, time);
        try {
            for (int round = 1; ; round++) {
                try {
                    checkAll(target, session);
                    return true;
                } catch (DescriptionMismatchException e) {
                    if (round == MOST_ROUNDS || !session.hasLostHome()) {
                        throw e;
                    }
                }
            }
        } catch (CancellationException aborted) {
            return false;
        } finally {
            session.cleanUp();
        }
    }

    private static void checkAll(ProbeTarget target, Session session) throws DescriptionMismatchException {
        if (!target.has(Logs.ONLY) && !session.modes().isEmpty()) {
            checkSingleKeys(target, session);
        }
        if (target.has(Logs.CAPABILITY)) {
            session.require(new LogCheck(session, target.modes(), null)::attempt);
            for (String mode : target.writeModes()) {
                session.require(new LogCheck(session, target.modes().subList(0, 1), mode)::attempt);
            }
        }
        if (target.has(Capability.TRANSACTIONS)) {
            TransactionCheck.run(
                    session, target.modes().stream().map(ReadMode::name).toList());
        }
        RaftControl membership = target.membership();
        if (membership != null) {
            session.require(new MembersCheck(session, membership)::attempt);
        }
    }

    private static void checkSingleKeys(ProbeTarget target, Session session) throws DescriptionMismatchException {
        Observer observer = new ReadWriteCheck(session).run();
        for (String mode : target.writeModes()) {
            session.require(new WriteModeCheck(session, observer, mode)::attempt);
        }
        if (target.has(TraitNames.EXACTLY_ONCE)) {
            new RepeatCheck(session, observer, target.has(TraitNames.exactlyOnce("append"))).run();
        }
        if (target.has(Capability.DELETE)) {
            new DeleteCheck(session, observer).run();
        }
        if (target.has(Capability.CAS)) {
            new CasCheck(session, observer, target.capabilities()).run();
        }
        if (target.creates()) {
            session.require(new CreateCheck(session, observer)::attempt);
        }
        if (target.has(Capability.RANGE)) {
            session.require(new RangeCheck(session, observer)::attempt);
        }
        if (target.has(Capability.TTL)) {
            session.require(new LockCheck(session)::attempt);
        }
        if (target.has(Capability.WATCH)) {
            session.require(new WatchCheck(session, target)::attempt);
        }
        new OtherNodesCheck(session).run();
    }
}
