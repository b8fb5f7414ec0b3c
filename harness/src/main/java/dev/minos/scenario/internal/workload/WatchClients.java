package dev.minos.scenario.internal.workload;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.client.ClientSlot;
import dev.minos.scenario.internal.client.NodeStates;
import dev.minos.scenario.internal.client.Retries;
import dev.minos.scenario.internal.client.WorkloadClients;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Writers and watchers of one run, and how the watchers come to its end. */
final class WatchClients implements WorkloadClients {
    private final ClientContext shift;
    private final List<Watcher> watchers = new ArrayList<>();

    WatchClients(ClientContext shift) {
        this.shift = shift;
    }

    @Override
    public Runnable client(ClientSlot seat) {
        boolean watches =
                seat.group().mix().keySet().stream().anyMatch(kind -> kind.verb() == OperationKind.Verb.WATCH);
        if (!watches) {
            return new WatchedWriter(shift, seat);
        }
        Watcher watcher = new Watcher(shift, seat);
        watchers.add(watcher);
        return watcher;
    }

    /** Writes a last key, and has every watcher go on until it is told of it: nothing is behind it. */
    @Override
    public List<String> finish() throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        ClientGroup nobody = shift.workload().groups().get(0);
        ClientSlot seat = new ClientSlot(
                shift.workload().clients(), nobody, shift.system().nodes().get(0), new SplittableRandom(0));
        String last = WatchWorkload.PREFIX + "end";
        Request.Write write = new Request.Write(last, "end");
        try (Retries store = new Retries(shift, seat)) {
            boolean written = shift.closingLog()
                    .record(ClientLog.Entry.of(write, seat.home()), () -> store.once(write))
                    .decided();
            if (!written) {
                return List.of("with everything healed, no write is acknowledged");
            }
        }
        for (Watcher watcher : watchers) {
            if (!watcher.goOnUntil(
                    last, System.nanoTime() + shift.settleWithin().toNanos())) {
                wrong.add("with everything healed, the watch of client " + watcher.number()
                        + " was not told of the last write within "
                        + shift.settleWithin().toSeconds() + " s; it stands at "
                        + watcher.cursor());
            }
            String early = watcher.forgottenTooSoon();
            if (early != null) {
                wrong.add(early);
            }
        }
        return NodeStates.comparedAfter(wrong, shift);
    }
}
