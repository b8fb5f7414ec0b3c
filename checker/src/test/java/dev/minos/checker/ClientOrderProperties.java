package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import org.jspecify.annotations.Nullable;

/** Rows in whole milliseconds, with repeated values and indeterminate operations. Every client's order counts. */
final class ClientOrderProperties {
    private static final List<String> MODELS =
            List.of("queue", "queue", "kv", "kv-append", "set", "counter", "add-and-get", "multi-register");
    private static int trials;
    private static int violatedOnlyByClientOrder;

    /** @param delay how much too late an operation may take effect */
    private record Shape(int clients, int each, double latency, double delay, int values, int timeoutPercent) {}

    private record Call(int client, int start, double effect, int end, boolean timesOut) {}

    /** A correct object, whose requests are random. */
    private static final class Store {
        private final List<Integer> elements = new ArrayList<>();
        private final @Nullable Integer[] registers = new Integer[2];
        private int count;
        private String text = "";

        /** Returns the function, the value and the output of a row. */
        String apply(String model, int value, boolean takesEffect, Random random) {
            int dice = random.nextInt(6);
            int register = model.equals("kv") ? 0 : random.nextInt(2);
            Integer held = registers[register];
            if (dice < 3) {
                return switch (model) {
                    case "queue" ->
                        row("dequeue", null, takesEffect && !elements.isEmpty() ? elements.remove(0) : null);
                    case "kv" -> row("read", null, held);
                    case "kv-append" -> row("read", null, "'" + text + "'");
                    case "set" -> row("read", null, new HashSet<>(elements));
                    case "multi-register" -> row("txn", step("r", register, null), step("r", register, held));
                    default -> row("read", null, count);
                };
            }
            if (takesEffect) {
                elements.add(value);
                registers[register] = value;
                count += value;
                text = (dice == 3 ? "" : text) + value + ";";
            }
            return switch (model) {
                case "queue" -> row("enqueue", value, null);
                case "kv" ->
                    dice == 3 && held != null ? row("cas", List.of(held, value), null) : row("write", value, null);
                case "kv-append" -> row(dice == 3 ? "write" : "append", "'" + value + ";'", null);
                case "multi-register" -> row("txn", step("w", register, value), step("w", register, value));
                default -> row("add", value, model.equals("add-and-get") ? count : null);
            };
        }

        private static String step(String f, int register, @Nullable Integer value) {
            return "[['" + f + "'," + register + "," + value + "]]";
        }

        private static String row(String f, @Nullable Object value, @Nullable Object output) {
            return "'f':'" + f + "','value':" + value + ",'output':" + output;
        }
    }

    /** The calls are in the order of the lines, and so in that of each client. */
    private record Run(Model<?> model, List<Call> calls, List<String> rows, History history) {
        static Run of(String model, Shape shape, Random random) throws IOException {
            List<Call> calls = new ArrayList<>();
            for (int client = 0; client < shape.clients; client++) {
                double time = random.nextDouble();
                for (int i = 0; i < shape.each; i++) {
                    int start = (int) time;
                    time += shape.latency * random.nextDouble();
                    double effect = time + shape.delay * random.nextDouble();
                    time += shape.latency * random.nextDouble();
                    calls.add(new Call(client, start, effect, (int) time, random.nextInt(100) < shape.timeoutPercent));
                }
            }
            Store store = new Store();
            Map<Call, String> rows = new HashMap<>();
            for (Call call : calls.stream()
                    .sorted(Comparator.comparingDouble(Call::effect))
                    .toList()) {
                int value = 1 + (shape.values == 0 ? rows.size() : random.nextInt(shape.values));
                String row = store.apply(model, value, !call.timesOut || random.nextBoolean(), random);
                rows.put(
                        call,
                        "{'process':%d,%s,'start':%d,'end':%d,'outcome':'%s'}"
                                .formatted(call.client, row, call.start, call.end, call.timesOut ? "info" : "ok")
                                .replace('\'', '"'));
            }
            List<String> lines = calls.stream().map(rows::get).toList();
            return new Run(Models.named(model), calls, lines, read(lines));
        }

        boolean precedes(int op, int other, boolean inClientOrder) {
            Call first = calls.get(line(op));
            Call second = calls.get(line(other));
            return !first.timesOut
                    && (first.end < second.start
                            || (inClientOrder && first.client == second.client && line(op) < line(other)));
        }

        private int line(int op) {
            return (int) history.invokedLine(op) - 1;
        }

        boolean hasOrder(boolean inClientOrder) {
            return hasOrder(model, inClientOrder);
        }

        private <S> boolean hasOrder(Model<S> steps, boolean inClientOrder) {
            return hasOrder(
                    steps,
                    steps.initial(),
                    IntStream.range(0, history.size()).boxed().toList(),
                    inClientOrder,
                    new HashSet<>());
        }

        private <S> boolean hasOrder(
                Model<S> steps, S state, List<Integer> left, boolean inClientOrder, Set<Object> seen) {
            for (int op : seen.add(List.of(state, left)) ? left : List.<Integer>of()) {
                S next = left.stream().anyMatch(other -> precedes(other, op, inClientOrder))
                        ? null
                        : steps.step(state, history.operation(op));
                if (next != null
                        && hasOrder(
                                steps,
                                next,
                                left.stream().filter(other -> other != op).toList(),
                                inClientOrder,
                                seen)) {
                    return true;
                }
            }
            return left.stream().allMatch(op -> history.outcome(op) == Outcome.INFO);
        }

        Verdict check() {
            Doubt.Kind[] others = Stream.of(Doubt.Kind.values())
                    .filter(kind -> kind != Doubt.Kind.EQUAL_TIMES)
                    .toArray(Doubt.Kind[]::new);
            return Linearizability.check(
                    history, CheckOptions.defaults().ignoring(others).withModel(model));
        }
    }

    private static History read(List<String> lines) throws IOException {
        Path file = Files.createTempFile("rows", ".txt");
        try {
            return Histories.read(Files.write(file, lines));
        } finally {
            Files.delete(file);
        }
    }

    @Property(tries = 300, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void shortHistoriesAgreeWithBruteForce(@ForAll long seed) throws IOException {
        trials++;
        Random random = new Random(seed);
        Shape shape = new Shape(
                2 + random.nextInt(2),
                4,
                0.1 + 0.6 * random.nextDouble(),
                2 * random.nextDouble(),
                random.nextInt(4),
                10 * random.nextInt(3));
        Run run = Run.of(MODELS.get(random.nextInt(MODELS.size())), shape, random);
        boolean holds = run.hasOrder(true);
        violatedOnlyByClientOrder += !holds && run.hasOrder(false) ? 1 : 0;
        assertEquals(holds ? "linearizable" : "violated", run.check().word(), String.join("\n", run.rows));
    }

    @AfterContainer
    static void theOrderOfTheClientsOftenDecided() {
        assertTrue(violatedOnlyByClientOrder >= trials / 20, violatedOnlyByClientOrder + " of " + trials);
    }

    @Property(tries = 2, seed = "149", shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void longCorrectHistoriesPass(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        for (String model : MODELS) {
            int values = model.equals("multi-register") || random.nextBoolean() ? 0 : 5;
            Run run = Run.of(model, new Shape(5, 120, 0.5 + random.nextDouble(), 0, values, random.nextInt(3)), random);
            assertEquals("linearizable", run.check().word(), model);
        }
    }

    /** Each client writes and then fails to swap its own value, which needs the other's write in between. */
    @Example
    void theOptionForFailedSwapsHoldsWithTheOrderOfTheClients() throws IOException {
        History history = read(List.of(
                "process,f,expected,value,start,end,outcome",
                "1,write,,a,1,2,ok",
                "1,cas,a,c,2,3,fail",
                "2,write,,b,1,2,ok",
                "2,cas,b,c,2,3,fail"));
        CheckOptions options =
                CheckOptions.defaults().ignoring(Doubt.Kind.NOTHING_OBSERVED, Doubt.Kind.FAILED_OPERATIONS);
        assertEquals(
                "violated",
                Linearizability.check(history, options.withFailedCas(FailedCas.OBSERVE))
                        .word());
        assertEquals(
                "linearizable",
                Linearizability.check(history, options.withFailedCas(FailedCas.IGNORE))
                        .word());
    }
}
