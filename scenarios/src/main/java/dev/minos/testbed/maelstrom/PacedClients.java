package dev.minos.testbed.maelstrom;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Makes clients share one rate. Safe for use by many threads. */
final class PacedClients implements WorkloadClients {
    private static final Duration UNTIL_THE_END = Duration.ofDays(365);

    private final WorkloadRun run;
    private final Settings settings;
    private final WorkloadClients clients;
    private volatile boolean hasSucceeded;

    /** In lin-kv, for reads and for everything else. Each has its share, so that neither starves in a short fault. */
    private final Map<Boolean, Long> nextSlotNanos = new HashMap<>();

    PacedClients(WorkloadRun run, Settings settings, WorkloadClients clients) {
        this.run = run;
        this.settings = settings;
        this.clients = clients;
    }

    @Override
    public void setUp(ClientSession session) throws InterruptedException {
        clients.setUp(session);
    }

    @Override
    public Client client(ClientSession session) {
        Client client = clients.client(session);
        return operation -> {
            session.pause(untilTurn(operation, session.random().nextDouble()));
            if (run.isStopping()) {
                return Reply.fail(Sends.NOT_SENT, null);
            }
            Reply reply = client.perform(operation);
            if (reply.outcome() == Outcome.OK && !operation.isRead()) {
                hasSucceeded = true;
            }
            return reply;
        };
    }

    /** Each request has a time slot of its own, and a random place from 0 to 1 in it. */
    private synchronized Duration untilTurn(OperationKind operation, double place) {
        if (settings.rate() == 0) {
            return UNTIL_THE_END;
        }
        boolean isSplit = settings.task() == Task.LIN_KV;
        double rate = isSplit ? settings.rate() / 2 : settings.rate();
        long now = System.nanoTime();
        boolean isRead = isSplit && operation.isRead();
        long length = Math.round(1e9 / rate);
        long wait = Math.max(0, nextSlotNanos.getOrDefault(isRead, now) - now);
        nextSlotNanos.put(isRead, now + wait + length);
        return Duration.ofNanos(wait + Math.round(place * length));
    }

    /** Without any success there is nothing to read back, and the run is unknown. */
    @Override
    public List<String> finish(ClientSession session) throws InterruptedException {
        return hasSucceeded ? clients.finish(session) : List.of();
    }
}
