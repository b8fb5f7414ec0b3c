package dev.minos.checker.benchmark;

import static java.util.stream.Collectors.joining;

import dev.minos.checker.benchmark.Simulation.Event;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Events and rows in each syntax. No generated text needs escaping. */
final class Lines {
    private static final Instant START = Instant.parse("2026-03-04T10:00:00Z");

    private Lines() {}

    static String iso(long nanos) {
        return START.plusNanos(nanos).toString();
    }

    /** @param function the name of the field that holds the function */
    static String jsonEvent(Event event, String function) {
        Call call = event.call();
        return "{\"time\":" + nanos(event) + ",\"process\":" + call.process + ",\"type\":\"" + type(event) + "\",\""
                + function + "\":\"" + call.f + "\"" + jsonKey(call) + ",\"value\":" + json(value(event)) + "}";
    }

    static String jsonRow(Call call) {
        return "{\"process\":" + call.process + ",\"f\":\"" + call.f + "\"" + jsonKey(call) + ",\"value\":"
                + json(call.argument) + ",\"output\":" + json(call.result) + ",\"start\":" + call.startNanos
                + ",\"end\":" + call.endNanos + ",\"outcome\":\"" + call.outcome() + "\"}";
    }

    static String csvHeader(Call first, String function) {
        return "process," + function + (first.key == null ? "" : ",key") + ",value,output,start,end,outcome";
    }

    static String csvRow(Call call, LongFunction<String> time) {
        return call.process + "," + call.f + (call.key == null ? "" : "," + call.key) + "," + cell(call.argument) + ","
                + cell(call.result) + "," + time.apply(call.startNanos) + "," + time.apply(call.endNanos) + ","
                + call.outcome();
    }

    static String ednEvent(Event event) {
        return "{:time " + nanos(event) + ", :type :" + type(event) + ", :process " + event.call().process + ", :f :"
                + event.call().f + ", :value " + independentValue(event) + "}";
    }

    static String jepsenLine(Event event) {
        return event.call().process + "\t:" + type(event) + "\t:" + event.call().f + "\t" + independentValue(event);
    }

    static String porcupineEvent(Event event) {
        Call call = event.call();
        String f = Map.of("read", "get", "write", "put").getOrDefault(call.f, call.f);
        return "{:process " + call.process + ", :type :" + type(event) + ", :f :" + f + ", :key \"" + call.key
                + "\", :value " + edn(value(event)) + "}";
    }

    /** The format cannot say that a transaction is indeterminate. Its registers begin as 0. */
    static String plumeSteps(Call call) {
        return ((List<?>) Objects.requireNonNull(call.result, "plume has no indeterminate transactions"))
                .stream()
                        .map(step -> (List<?>) step)
                        .map(step -> ((Keyword) step.get(0)).name() + "(" + step.get(1) + ","
                                + (step.get(2) == null ? 0 : step.get(2)) + "," + call.process + ","
                                + call.startNanos + ")")
                        .collect(joining("\n"));
    }

    private static long nanos(Event event) {
        return event.invokes() ? event.call().startNanos : event.call().endNanos;
    }

    private static String type(Event event) {
        return event.invokes() ? "invoke" : event.call().outcome();
    }

    /** As in Jepsen, the completion of an update repeats its argument. */
    private static @Nullable Object value(Event event) {
        return event.invokes() || event.call().result == null ? event.call().argument : event.call().result;
    }

    private static String independentValue(Event event) {
        return edn(event.call().key == null ? value(event) : Arrays.asList(event.call().key, value(event)));
    }

    private static String jsonKey(Call call) {
        return call.key == null ? "" : ",\"key\":\"" + call.key + "\"";
    }

    private static String cell(@Nullable Object value) {
        return value instanceof List || value instanceof Map
                ? "\"" + json(value).replace("\"", "\"\"") + "\""
                : Objects.toString(value, "");
    }

    private static String json(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Lines::json).collect(joining(",", "[", "]"));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> json(entry.getKey() instanceof Long key ? key.toString() : entry.getKey()) + ":"
                            + json(entry.getValue()))
                    .collect(joining(",", "{", "}"));
        }
        return value instanceof Keyword keyword ? scalar(keyword.name()) : scalar(value);
    }

    private static String edn(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Lines::edn).collect(joining(" ", "[", "]"));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> edn(entry.getKey()) + " " + edn(entry.getValue()))
                    .collect(joining(", ", "{", "}"));
        }
        return value instanceof Keyword keyword ? ":" + keyword.name() : value == null ? "nil" : scalar(value);
    }

    private static String scalar(@Nullable Object value) {
        return value instanceof String ? "\"" + value + "\"" : String.valueOf(value);
    }
}
