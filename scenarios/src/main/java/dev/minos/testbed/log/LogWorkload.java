package dev.minos.testbed.log;

import static dev.minos.system.internal.spi.Logs.POLL;
import static dev.minos.system.internal.spi.Logs.SEND;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Invariants;
import dev.minos.checker.Models;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The clients and the model of Maelstrom's {@code kafka}, for a real store. Its consumers commit no offsets. Maelstrom
 * accepts a message that any poll has returned; here it must also be in the final read of every node.
 */
public final class LogWorkload implements WorkloadProvider, Range.Declared {
    public static final String CLAIM = "return every message once and in order";

    /** Bounds what a new process reads to catch up. */
    private static final int WRITES_PER_KEY = 1000;

    @Override
    public List<Range> ranges() {
        return List.of(new Range("keys", 1, 3, 8));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        return new WorkloadDefinition("log", "Append-only logs that must not lose, duplicate or reorder a message.")
                .generator(List.of(SEND), List.of("MODE-" + POLL))
                .clients(run -> new Clients(new LogKeys(run.workload().keys(), WRITES_PER_KEY)))
                .state((history, workload) -> new LogState(history))
                .checker(CLAIM, LogWorkload::check)
                // The model lets polls lag, so it holds for the weakest mode, too.
                .requiredBy(claim -> true)
                .freshKeys()
                .needs(Logs.CAPABILITY);
    }

    /** Checks a history against the model {@code kafka}. */
    public static CheckResult checkLogs(History history, CheckContext context) {
        return Invariants.check(history, context.options().withModel(Models.named("kafka")), keys -> {});
    }

    private static CheckResult check(History all, CheckContext context) {
        History tried = all.select(i -> all.f(i).equals(SEND) || context.mode().equals(all.mode(i)));
        // The model would blame the store for what a failed final read did not return.
        CheckResult result =
                checkLogs(tried.select(i -> tried.f(i).equals(SEND) || tried.outcome(i) == Outcome.OK), context);
        // Release 0.4.0 recorded one final read for each node, and made no other check of them.
        int[] reads = IntStream.range(0, tried.size())
                .filter(i -> isOnlyAttempt(tried, i))
                .toArray();
        if (!result.anomalies().isEmpty()) {
            // Only the final checks know whether every node had its time to catch up.
            return reads.length == 0
                            && result.anomalies().stream()
                                    .allMatch(one -> one.name().equals("unseen-message"))
                    ? CheckResult.unknown("no poll returned the last acknowledged messages")
                    : result;
        }
        String gap = null;
        for (int read : reads) {
            if (tried.outcome(read) != Outcome.OK) {
                gap = "the final read at " + tried.node(read) + " is incomplete: " + tried.error(read);
                continue;
            }
            CheckResult alone =
                    checkLogs(tried.select(i -> i == read || tried.f(i).equals(SEND)), context);
            if (!alone.anomalies().isEmpty()) {
                return alone;
            }
        }
        return gap == null ? result : CheckResult.unknown(gap);
    }

    private static boolean isOnlyAttempt(History history, int i) {
        return history.f(i).equals(POLL)
                && history.values().get(history.argument(i)) instanceof List<?> steps
                && steps.get(0) instanceof List<?> step
                && Logs.FINAL.equals(step.get(step.size() - 1));
    }

    private record Clients(LogKeys keys) implements WorkloadClients, LogClient.Broker {
        /** Each mode is checked alone, so its polls are a process of their own, as the sends are. */
        @Override
        public Client client(ClientSession session) {
            Map<String, LogClient> byMode = new HashMap<>();
            return operation -> {
                String mode = operation.mode();
                LogClient client = byMode.computeIfAbsent(
                        mode, unused -> new LogClient(byMode.isEmpty() ? session : session.newProcess(), keys, this));
                return client.perform(() -> mode == null
                        ? client.send()
                        : client.poll(List.of(keys.any(session.random())), mode, List.of(), new HashMap<>()));
            };
        }

        @Override
        public Reply send(ClientSession session, Logs.Send send) {
            return session.send(send);
        }

        /** Leaves out an empty list, after which the model would not notice that the next poll skips a message. */
        @Override
        public Reply poll(ClientSession session, Map<String, Long> from, String mode) {
            Map.Entry<String, Long> only = from.entrySet().iterator().next();
            Reply reply = session.send(new Logs.Poll(only.getKey(), only.getValue(), mode));
            return reply.data() instanceof List<?> entries
                    ? Reply.data(entries.isEmpty() ? Map.of() : Map.of(only.getKey(), entries), reply.node())
                    : reply;
        }
    }
}
