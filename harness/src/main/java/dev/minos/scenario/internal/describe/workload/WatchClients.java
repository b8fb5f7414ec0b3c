package dev.minos.scenario.internal.describe.workload;

import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.workload.access.Retries;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Creates the writers and watchers of one run, and lets the watchers catch up at its end. */
final class WatchClients implements WorkloadClients {
    private static final String END = "end";

    private final BuiltInRun run;
    private final int stickyPercent;
    private final boolean checksSilence;
    private final List<Watcher> watchers = new ArrayList<>();
    private int lastKeys;
    private long lastVersion;

    WatchClients(WorkloadRun run, int stickyPercent, boolean checksSilence) {
        this.run = (BuiltInRun) run;
        this.stickyPercent = stickyPercent;
        this.checksSilence = checksSilence;
    }

    @Override
    public Client client(ClientSession session) {
        boolean watches = session.group().mix().keySet().stream().anyMatch(kind -> kind.is("watch"));
        if (!watches) {
            return writer(session);
        }
        boolean isSticky = checksSilence || watchers.size() * stickyPercent % 100 < stickyPercent;
        Watcher watcher = new Watcher(run, session, isSticky ? session.node() : null);
        watchers.add(watcher);
        return watcher;
    }

    /**
     * Returns a client that writes and deletes the watched keys. It retries each change until the store has decided it.
     */
    private Client writer(ClientSession session) {
        Retries store = new Retries(run, session);
        Generator generator = new Generator(session.number());
        return operation -> {
            String key = WatchWorkload.PREFIX
                    + session.random().nextInt(run.workload().keys());
            return change(session, store, generator.next(operation, key));
        };
    }

    /**
     * Writes a last key, and lets every watcher continue until it receives that write, which no other change follows.
     */
    @Override
    public List<String> finish(ClientSession session) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        String last = writeLastKey(session);
        if (last == null) {
            return List.of(run.notRecovered("no write is acknowledged"));
        }
        for (Watcher watcher : watchers) {
            if (!checksSilence) {
                watcher.stopStaying();
            }
            if (wrong.isEmpty() && !watcher.goOnUntil(last, recoveryTimeFromNow())) {
                wrong.add(run.notRecovered("watcher " + watcher.number()
                        + " did not receive the last write within "
                        + run.settleWithin().toSeconds() + " s; its cursor is " + watcher.cursor()));
            }
            String early = watcher.forgottenTooSoon();
            if (early != null) {
                wrong.add(early);
            }
        }
        return wrong;
    }

    /**
     * Returns the last key written, or null if no write is acknowledged. A store that has lost writes reuses their
     * versions, and a watcher skips those. So the writes go on until they are ahead of every watcher, and the history
     * shows what each skipped.
     */
    private @Nullable String writeLastKey(ClientSession session) throws InterruptedException {
        long latest = watchers.stream().mapToLong(Watcher::latestVersion).max().orElse(-1);
        BooleanSupplier isOver = recoveryTimeFromNow();
        Retries store = new Retries(run, session);
        do {
            if (run.settle(() -> writeAnotherKey(session, store) ? null : "not acknowledged") != null) {
                return null;
            }
        } while (lastVersion >= 0 && lastVersion <= latest && !isOver.getAsBoolean() && !run.isInterrupted());
        return WatchWorkload.PREFIX + END + lastKeys;
    }

    /**
     * Returns a test of whether the recovery time, counted from now, is over. Time lost to an overloaded machine does
     * not count.
     */
    private BooleanSupplier recoveryTimeFromNow() {
        long since = System.nanoTime();
        return () -> run.isOver(since, run.settleWithin());
    }

    private boolean writeAnotherKey(ClientSession session, Retries store) {
        String name = END + ++lastKeys;
        Reply reply = change(session, store, new Request.Write(WatchWorkload.PREFIX + name, name));
        lastVersion = reply.version();
        return reply.decided();
    }

    private static Reply change(ClientSession session, Retries store, Request change) {
        return session.record(ClientSession.Invocation.of(change), () -> store.once(change), Reply::value);
    }
}
