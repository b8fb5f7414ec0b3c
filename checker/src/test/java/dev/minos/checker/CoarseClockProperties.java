package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.txn.Isolation;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.Histories;
import dev.minos.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Rows whose clock ticks about once per operation, so that several clients end a row and start the next at one time. */
class CoarseClockProperties {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    enum Store {
        QUEUE,
        SET,
        LISTS;

        /** Returns the function and the value of the row. The state holds the number of each write that is in effect. */
        String apply(Call call, List<Integer> state) {
            if (this == QUEUE && !call.writes()) {
                return "'dequeue','value':" + (state.isEmpty() ? null : state.remove(0));
            }
            if (this == SET && !call.writes()) {
                return "'read','value':" + state.stream().sorted().toList();
            }
            int key = call.number() / 2 % 2;
            String read = "['r',%d,%s]"
                    .formatted(key, state.stream().filter(n -> n % 2 == key).toList());
            if (!call.writes()) {
                return "'txn','value':[" + read + "]";
            }
            state.add(call.number());
            return this != LISTS
                    ? (this == SET ? "'add'" : "'enqueue'") + ",'value':" + call.number()
                    : "'txn','value':[%s,['append',%d,%d]]".formatted(read, call.number() % 2, call.number());
        }
    }

    private record Call(int number, int client, boolean writes, int start, double effect, int end) {
        boolean precedesInSession(Call other) {
            return client == other.client && number < other.number;
        }

        boolean precedes(Call other) {
            return end < other.start || precedesInSession(other);
        }
    }

    private record Run(Store store, List<Call> calls, String[] answers) {
        /** An operation takes effect up to {@code delay} ticks too late. A last client writes and reads on its own. */
        static Run of(Store store, Random random, int clients, int each, double delay) {
            List<Call> calls = new ArrayList<>();
            double latency = 0.2 + random.nextDouble();
            for (int client = 0; client < clients; client++) {
                double time = 0;
                for (int i = 0; i < each; i++) {
                    int start = (int) time;
                    time += latency * random.nextDouble();
                    double effect = time + delay * random.nextDouble();
                    time += latency * random.nextDouble();
                    calls.add(new Call(calls.size(), client, random.nextBoolean(), start, effect, (int) time));
                }
            }
            for (int time = 9000; time < 9008; time += 2) {
                calls.add(new Call(calls.size(), clients, time < 9004, time, time, time + 1));
            }
            String[] answers = new String[calls.size()];
            List<Integer> state = new ArrayList<>();
            calls.stream()
                    .sorted(Comparator.comparingDouble(Call::effect))
                    .forEach(call -> answers[call.number()] = store.apply(call, state));
            return new Run(store, calls, answers);
        }

        List<String> rows() {
            return calls.stream()
                    .map(call -> "{'process':%d,'f':%s,'start':%d,'end':%d,'outcome':'ok'}"
                            .formatted(call.client(), answers[call.number()], call.start(), call.end())
                            .replace('\'', '"'))
                    .toList();
        }

        Validity check(IsolationLevel level) throws IOException {
            Path file = Files.createTempFile("rows", ".jsonl");
            try {
                History history = Histories.read(Files.write(file, rows()));
                CheckOptions options =
                        CheckOptions.defaults().withModel(Models.named(store == Store.SET ? "set" : "queue"));
                CheckResult result = store != Store.LISTS
                        ? Linearizability.result(history, options.withTimeout(TIMEOUT), keys -> {})
                        : Isolation.check(history, TransactionModel.LIST_APPEND, List.of(level), TIMEOUT)
                                .result();
                return result.validity();
            } finally {
                Files.delete(file);
            }
        }

        boolean hasOrder(List<Call> left, List<Integer> state, BiPredicate<Call, Call> precedes) {
            for (Call call : left) {
                List<Integer> next = new ArrayList<>(state);
                if (left.stream().noneMatch(other -> precedes.test(other, call))
                        && store.apply(call, next).equals(answers[call.number()])
                        && hasOrder(left.stream().filter(c -> !c.equals(call)).toList(), next, precedes)) {
                    return true;
                }
            }
            return left.isEmpty();
        }
    }

    @Property(tries = 4, seed = "137", shrinking = ShrinkingMode.OFF)
    void correctTransactionsAreValid(@ForAll long seed) throws IOException {
        Run run = Run.of(Store.LISTS, new Random(seed), 5, 40, 0);
        assertEquals(Validity.VALID, run.check(IsolationLevel.STRICT_SERIALIZABLE));
    }

    @Property(tries = 4, seed = "137", shrinking = ShrinkingMode.OFF)
    void correctQueuesAreValid(@ForAll long seed) throws IOException {
        Run run = Run.of(Store.QUEUE, new Random(seed), 4, 400, 0);
        assertEquals(Validity.VALID, run.check(IsolationLevel.STRICT_SERIALIZABLE));
    }

    @Property(tries = 150, seed = "137", shrinking = ShrinkingMode.OFF)
    void fewTransactionsAgreeWithBruteForce(@ForAll long seed, @ForAll boolean inRealTime) throws IOException {
        Random random = new Random(seed);
        Run run = Run.of(Store.LISTS, random, 3, 3, 2 * random.nextDouble());
        boolean holds = run.hasOrder(run.calls(), List.of(), inRealTime ? Call::precedes : Call::precedesInSession);
        assertEquals(
                holds ? Validity.VALID : Validity.INVALID,
                run.check(inRealTime ? IsolationLevel.STRICT_SERIALIZABLE : IsolationLevel.STRONG_SESSION_SERIALIZABLE),
                String.join("\n", run.rows()));
    }

    @Property(tries = 150, seed = "137", shrinking = ShrinkingMode.OFF)
    void shortQueuesAndSetsPassExactlyIfBruteForceFindsAnOrder(@ForAll long seed, @ForAll boolean isSet)
            throws IOException {
        Random random = new Random(seed);
        Run run = Run.of(isSet ? Store.SET : Store.QUEUE, random, 3, 3, 2 * random.nextDouble());
        assertEquals(
                run.hasOrder(run.calls(), List.of(), Call::precedes) ? Validity.VALID : Validity.INVALID,
                run.check(IsolationLevel.STRICT_SERIALIZABLE),
                String.join("\n", run.rows()));
    }
}
