package dev.minos.scenario.internal.run;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.LostWrites;
import dev.minos.scenario.WriteModeResult;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.system.Reply;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.WriteModes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Counts the messages that one write mode has lost. A message is lost if the final read of every node has reached the end
 * of its log without it. Belongs to one thread.
 */
final class LostMessages {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ClientContext context;
    /** By key and message, the index of its acknowledged send, until a read has returned it. */
    private final Map<String, TreeMap<Long, Integer>> missing = new TreeMap<>();

    LostMessages(ClientContext context, History history) {
        this.context = context;
        for (int i = 0; i < history.size(); i++) {
            if (history.outcome(i) == Outcome.OK
                    && history.operation(i).argument() instanceof List<?> steps
                    && steps.get(0) instanceof List<?> send) {
                missing.computeIfAbsent((String) send.get(1), key -> new TreeMap<>())
                        .put((Long) send.get(2), history.index(i));
            }
        }
    }

    long count() {
        return missing.values().stream().mapToLong(Map::size).sum();
    }

    /** @param log records the reads */
    WriteModeResult check(WriteModes.Mode mode, ClientLog log, Duration patience) {
        long acknowledged = count();
        long deadline = System.nanoTime() + patience.toNanos();
        BooleanSupplier hasTime = () -> System.nanoTime() - deadline < 0 && !context.isInterrupted();
        boolean isComplete = true;
        for (String node : context.system().members()) {
            isComplete &= count() == 0 || (!context.isInterrupted() && read(node, log, hasTime));
        }
        List<LostWrites.Key> lost = new ArrayList<>();
        missing.forEach((key, sends) -> {
            if (!sends.isEmpty()) {
                String sentence = "The send of message " + sends.lastKey() + " to " + key
                        + " was acknowledged, but no final read of that log returned it.";
                lost.add(new LostWrites.Key(key, List.copyOf(sends.values()), sentence));
            }
        });
        return isComplete && !context.isInterrupted()
                ? new WriteModeResult(mode.name(), mode.durable(), acknowledged, acknowledged, lost)
                : new WriteModeResult(mode.name(), mode.durable(), acknowledged, acknowledged - count(), List.of());
    }

    private boolean read(String node, ClientLog log, BooleanSupplier hasTime) {
        Map<String, List<Long>> wanted = new TreeMap<>();
        missing.forEach((key, sends) -> wanted.put(key, List.copyOf(sends.keySet())));
        Logs.FinalRead read = new Logs.FinalRead(wanted, context.workload().strongestMode());
        try (SystemClient client = context.system().client(node, TIMEOUT)) {
            Invocation poll = new Invocation(Logs.POLL, null, read.argument(), read.mode());
            Reply reply =
                    log.newProcess().record(poll, node, () -> read.perform(client::execute, hasTime), Logs::polled);
            if (reply.data() instanceof Map<?, ?> logs) {
                missing.forEach((key, sends) -> sends.keySet().removeIf(Logs.messages(logs.get(key))::contains));
            }
            return reply.outcome() == Outcome.OK;
        }
    }
}
