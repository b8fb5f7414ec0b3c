package dev.minos.checker;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Simulates concurrent clients of a correct object, and optionally plants one violation after three quarters of the run.
 * The model is kv-append, set, queue, mutex or counter.
 */
public final class LargeHistory {
    /** A read of a set returns all of it, so their number does not grow with the history. */
    private static final int SET_READS = 20;

    /** What to generate. */
    public record Shape(
            String model, int operations, int clients, int keys, boolean violated, double indeterminatePercent) {}

    private static final class Call {
        int process;
        String f = "";
        int key;

        @Nullable
        Object argument;

        @Nullable
        Object result;

        int round;
        int written;
        boolean open;
        boolean applied;
    }

    private static final class State {
        final StringBuilder text = new StringBuilder();
        final Deque<Object> elements = new ArrayDeque<>();
        long count;
        boolean held;
        boolean releasing;
    }

    private final Shape shape;
    private final Random random;
    private final HistoryBuilder builder = History.builder();
    private final List<State> states = new ArrayList<>();
    private final List<Call> clients = new ArrayList<>();
    private int processes;
    private long values;

    private LargeHistory(Shape shape, long seed) {
        this.shape = shape;
        this.random = new Random(seed);
        IntStream.range(0, shape.keys()).forEach(key -> states.add(new State()));
        while (processes < shape.clients()) {
            clients.add(new Call());
            clients.get(processes).process = processes++;
        }
    }

    public static History generate(Shape shape, long seed) {
        LargeHistory run = new LargeHistory(shape, seed);
        if (shape.violated()) {
            run.runUntil(shape.operations() / 4 * 3);
            run.plantViolation();
        }
        run.runUntil(shape.operations());
        return run.builder.build();
    }

    private void runUntil(int operations) {
        while (builder.size() < operations) {
            Call call = clients.get(random.nextInt(clients.size()));
            if (!call.open) {
                invoke(call);
            } else if (random.nextDouble() * 200 < shape.indeterminatePercent()) {
                states.get(call.key).releasing &= call.applied || !call.f.equals("release");
                builder.info(call.process);
                call.process = processes++;
                call.open = false;
            } else {
                advance(call);
            }
        }
        for (Call call : clients) {
            while (call.open) {
                advance(call);
            }
        }
    }

    private void invoke(Call call) {
        call.key = random.nextInt(states.size());
        State state = states.get(call.key);
        int dice = random.nextInt(100);
        call.f = switch (shape.model()) {
            case "kv-append" -> dice < 50 ? "append" : dice < 55 ? "write" : "read";
            case "set" -> random.nextInt(shape.operations()) < SET_READS ? "read" : "add";
            case "queue" -> dice < 50 ? "enqueue" : "dequeue";
            case "mutex" -> state.held && !state.releasing ? "release" : "acquire";
            case "counter" -> dice < 50 ? "inc" : "read";
            default -> throw new IllegalArgumentException("no generator for the model " + shape.model());
        };
        state.releasing |= call.f.equals("release");
        call.argument = switch (call.f) {
            case "append", "write" -> "x " + call.process + " " + number(call) + " y";
            case "add", "enqueue" -> (Object) values++;
            default -> null;
        };
        call.open = true;
        call.applied = false;
        builder.invoke(call.process, call.f, String.valueOf(call.key), call.argument);
    }

    /** As in the MIT 6.5840 labs, a client's numbers start again in each of three rounds, so a few texts repeat. */
    private int number(Call call) {
        int round = (int) (3L * builder.size() / shape.operations());
        call.written = round == call.round ? call.written : 0;
        call.round = round;
        return call.written++;
    }

    private void advance(Call call) {
        if (call.applied) {
            builder.ok(call.process, call.result);
            call.open = false;
        } else {
            call.result = apply(call, states.get(call.key));
            call.applied = true;
        }
    }

    private @Nullable Object apply(Call call, State state) {
        switch (call.f) {
            case "write" -> state.text.replace(0, state.text.length(), String.valueOf(call.argument));
            case "append" -> state.text.append(call.argument);
            case "add", "enqueue" -> state.elements.add(Objects.requireNonNull(call.argument));
            case "inc" -> state.count++;
            case "release" -> {
                state.held = false;
                state.releasing = false;
            }
            case "acquire" -> {
                boolean wasFree = !state.held;
                state.held = true;
                return wasFree;
            }
            case "dequeue" -> {
                return state.elements.poll();
            }
            default -> {
                return switch (shape.model()) {
                    case "set" -> List.copyOf(state.elements);
                    case "counter" -> (Object) state.count;
                    default -> state.text.toString();
                };
            }
        }
        return null;
    }

    /** A few operations of one client on key 0 that no indeterminate operation can explain. */
    private void plantViolation() {
        State state = states.get(0);
        switch (shape.model()) {
            case "kv-append" -> {
                call("write", "x 0 a y", null);
                call("append", "x 0 b y", null);
                call("read", null, "x 0 a y");
                state.text.replace(0, state.text.length(), "x 0 a y");
            }
            case "set" -> {
                call("add", -1L, null);
                call("read", null, List.copyOf(state.elements));
                state.elements.add(-1L);
            }
            case "queue" -> {
                call("enqueue", -1L, null);
                call("enqueue", -2L, null);
                call("dequeue", null, -2L);
                call("dequeue", null, -1L);
            }
            case "mutex" -> {
                for (int acquires = shape.clients(); acquires < processes + 2; acquires++) {
                    call("acquire", null, true);
                }
                state.held = true;
            }
            default -> {
                call("read", null, state.count);
                call("inc", null, null);
                call("read", null, state.count++);
            }
        }
    }

    private void call(String f, @Nullable Object argument, @Nullable Object result) {
        int process = clients.get(0).process;
        builder.invoke(process, f, "0", argument).ok(process, result);
    }

    static void writePorcupine(History history, Path file) throws IOException {
        int[] events = new int[2 * history.size()];
        for (int op = 0; op < history.size(); op++) {
            if (history.outcome(op) != Outcome.OK) {
                throw new IllegalArgumentException("Porcupine's logs have no indeterminate operations");
            }
            events[history.invoked(op)] = op;
            events[history.completed(op)] = ~op;
        }
        try (Writer out = Files.newBufferedWriter(file)) {
            for (int event : events) {
                Operation op = history.operation(event < 0 ? ~event : event);
                boolean reads = op.f().equals("read");
                Object value = !reads ? op.argument() : event < 0 ? op.result() : null;
                out.write(new StringJoiner(", ", "{", "}\n")
                        .add(":process " + op.process())
                        .add(event < 0 ? ":type :ok" : ":type :invoke")
                        .add(":f :" + (reads ? "get" : op.f().equals("write") ? "put" : op.f()))
                        .add(":key \"" + op.key() + "\"")
                        .add(value == null ? ":value nil" : ":value \"" + value + "\"")
                        .toString());
            }
        }
    }
}
