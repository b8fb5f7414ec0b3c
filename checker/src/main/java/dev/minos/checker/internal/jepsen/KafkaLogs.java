package dev.minos.checker.internal.jepsen;

import static dev.minos.checker.internal.jepsen.LogOperation.ASSIGN;
import static dev.minos.checker.internal.jepsen.LogOperation.COMMIT;
import static dev.minos.checker.internal.jepsen.LogOperation.CRASH;
import static dev.minos.checker.internal.jepsen.LogOperation.POLL;
import static dev.minos.checker.internal.jepsen.LogOperation.SEND;
import static dev.minos.checker.internal.jepsen.LogOperation.SUBSCRIBE;

import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.invariant.Invariant;
import dev.minos.checker.internal.invariant.Invariant.Result;
import dev.minos.checker.internal.invariant.Tally;
import dev.minos.checker.internal.invariant.UnfitDataException;
import dev.minos.checker.internal.jepsen.KeyLog.Sighting;
import dev.minos.checker.internal.order.IntList;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.ValueTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rules of Maelstrom's {@code kafka} workload. A poll names several keys, so all logs form one object. The first pass
 * collects each key's log from the responses; the second follows each process through those logs. O(n log n) in the size
 * of the values.
 */
public final class KafkaLogs implements Invariant {
    @Override
    public String engine() {
        return "kafka";
    }

    @Override
    public void validate(History history) {
        ValueTable messages = new ValueTable();
        int[] sends = IntList.filled(history.size() + 1, -1);
        for (int op = 0; op < history.size(); op++) {
            LogOperation values = LogOperation.of(history.operation(op));
            if (!history.f(op).equals(SEND)) {
                continue;
            }
            int message = messages.intern(Arrays.asList(values.keys().get(0), values.sent()));
            int first = sends[message];
            sends[message] = op;
            if (first >= 0) {
                throw new UnfitDataException(
                        history.index(op),
                        false,
                        "the model kafka needs distinct messages in each key, but the sends at"
                                + " index " + history.index(first) + " and " + history.index(op) + " both have "
                                + Tally.text(values.sent()));
            }
        }
        Invariant.requireFunctions(
                engine(),
                history.select(op -> !history.f(op).startsWith("debug")),
                List.of(SEND, POLL, COMMIT, ASSIGN, SUBSCRIBE, CRASH));
    }

    @Override
    public boolean observes(String f) {
        return f.equals(SEND) || f.equals(POLL);
    }

    @Override
    public Result check(History history, int[] operations, @Nullable Object initial, Tally tally, SearchBudget budget) {
        return new Check(history, tally).of(operations, budget);
    }

    private static final class Check {
        private final History history;
        private final Tally tally;
        private final LogFindings findings;
        private final CommittedOffsets commits;
        private final Map<String, KeyLog> logs = new LinkedHashMap<>();
        private final Map<Integer, LogClient> clients = new HashMap<>();

        /** By key, the last final poll to begin that asked for it. */
        private final Map<String, Integer> lastPolls = new HashMap<>();

        /** The last poll to begin whose keys are not recorded. */
        private int lastBarePoll = -1;

        private long acknowledged;

        Check(History history, Tally tally) {
            this.history = history;
            this.tally = tally;
            this.findings = new LogFindings(tally, () -> new Proof(history));
            this.commits = new CommittedOffsets(history, findings);
        }

        Result of(int[] operations, SearchBudget budget) {
            tally.count(
                    "attempt",
                    Arrays.stream(operations)
                            .filter(op -> history.f(op).equals(SEND))
                            .count());
            Arrays.stream(operations)
                    .mapToLong(op -> (long) history.completed(op) << 32 | op)
                    .sorted()
                    .mapToInt(completion -> (int) completion)
                    .forEach(op -> {
                        budget.step();
                        collect(op, LogOperation.of(history.operation(op)));
                    });
            for (int op : operations) {
                budget.step();
                follow(op, LogOperation.of(history.operation(op)));
            }
            int untested = 0;
            for (var log : logs.entrySet()) {
                budget.look();
                log.getValue().checkPolled();
                untested += log.getValue()
                        .checkAcknowledged(Math.max(lastBarePoll, lastPolls.getOrDefault(log.getKey(), -1)));
            }
            tally.count("acknowledged", acknowledged);
            Result violation = findings.violation();
            if (violation != null) {
                if (String.valueOf(violation.anomaly()).matches("(lost|unseen)-message")
                        && history.functions().contains(SUBSCRIBE)
                        && Arrays.stream(operations)
                                .anyMatch(op -> history.f(op).equals(POLL) && history.outcome(op) == Outcome.INFO)) {
                    tally.warn("the check ignores indeterminate polls, but after a subscribe one may have consumed the"
                            + " message; end the test by polling every key from the beginning");
                }
                return violation;
            }
            if (untested > 0) {
                return Result.unknown("no poll returned " + Phrases.count(untested, "acknowledged message")
                        + ", and no later poll is marked as a final poll, which would prove a loss");
            }
            return acknowledged == 0 ? Result.unknown("no send was acknowledged") : Result.valid();
        }

        private KeyLog log(String key) {
            return logs.computeIfAbsent(key, unused -> new KeyLog(history, findings, key));
        }

        private void collect(int op, LogOperation values) {
            if (history.f(op).equals(SEND)) {
                log(values.keys().get(0)).sent(op, values.sent());
                acknowledged += values.entries().size();
            } else if (history.f(op).equals(COMMIT)) {
                values.offsets().forEach((key, offset) -> commits.commit(op, key, offset));
            }
            values.entries()
                    .forEach((key, entries) ->
                            entries.forEach(one -> log(key).saw(new Sighting(op, one.offset(), one.message()))));
        }

        private void follow(int op, LogOperation values) {
            LogClient client = clients.computeIfAbsent(history.process(op), unused -> new LogClient(history, findings));
            String f = history.f(op);
            if (f.equals(POLL)) {
                poll(op, values, client);
            } else if (f.equals(SEND) && history.outcome(op) != Outcome.FAIL) {
                String key = values.keys().get(0);
                Sighting shown = history.outcome(op) == Outcome.OK
                        ? new Sighting(
                                op,
                                values.entries()
                                        .getOrDefault(key, List.of())
                                        .get(0)
                                        .offset(),
                                values.sent())
                        : log(key).of(values.sent());
                if (shown != null) {
                    client.sent(op, key, log(key), shown);
                }
            } else if (f.equals(SUBSCRIBE) && history.outcome(op) != Outcome.FAIL) {
                client.subscribed();
            } else if (f.equals(ASSIGN) && history.outcome(op) != Outcome.FAIL) {
                client.assigned(op, values.keys());
                if (values.hasOffsets()) {
                    commits.fetched(op, values);
                }
            }
        }

        private void poll(int op, LogOperation values, LogClient client) {
            // Polls may lag, so any other poll proves nothing about a test that was cut short.
            if (!values.hasOffsets()) {
                lastBarePoll = op;
            } else if (LogOperation.isFinalPoll(history.operation(op))) {
                values.offsets().keySet().forEach(key -> lastPolls.put(key, op));
            }
            if (history.outcome(op) != Outcome.OK) {
                return;
            }
            Map<String, Long> next = new HashMap<>(values.offsets());
            values.entries().forEach((key, entries) -> {
                client.polled(op, key, log(key), entries, values.offsets().get(key));
                entries.forEach(one -> next.merge(key, one.offset() + 1, Math::max));
            });
            if (history.invokedNanos(op) >= 0) {
                next.forEach((key, offset) -> tally.maximum("worst-lag-ms", lagMillis(op, log(key).from(offset))));
            }
        }

        /** For how long the next message had been known when the poll began. */
        private long lagMillis(int poll, @Nullable Sighting next) {
            long known = next == null ? -1 : history.completedNanos(next.op());
            return known < 0 ? 0 : Math.max(0, history.invokedNanos(poll) - known) / 1_000_000;
        }
    }
}
