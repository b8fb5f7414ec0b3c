package dev.minos.checker.benchmark;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Ten logs, each with two consumers. The violation is a lost message. */
final class Logs implements SimulatedObject {
    private static final Keyword SEND = new Keyword("send");
    private static final Keyword POLL = new Keyword("poll");
    private static final int KEYS = Simulation.CLIENTS;

    private final long[] ends = new long[KEYS];
    /** By client, the entries that it has not polled yet, by key. */
    private final List<Map<String, List<Object>>> unpolled = new ArrayList<>();

    private long messages;

    Logs() {
        IntStream.range(0, KEYS).forEach(client -> unpolled.add(new LinkedHashMap<>()));
    }

    @Override
    public Call request(int client, SplittableRandom random) {
        return random.nextBoolean() ? poll(client) : send(String.valueOf(random.nextInt(KEYS)), ++messages);
    }

    private static Call poll(int client) {
        Call poll = new Call("poll", List.of(List.of(POLL)));
        poll.client = client;
        return poll;
    }

    private static Call send(String key, long message) {
        return new Call("send", List.of(List.of(SEND, key, message)));
    }

    @Override
    public Object apply(Call call) {
        if (call.f.equals("poll")) {
            return List.of(List.of(POLL, unpolled.set(call.client, new LinkedHashMap<>())));
        }
        List<?> step = (List<?>) ((List<?>) Objects.requireNonNull(call.argument)).get(0);
        String key = (String) step.get(1);
        int log = Integer.parseInt(key);
        List<?> entry = List.of(ends[log]++, step.get(2));
        for (int consumer : List.of(log, (log + 1) % KEYS)) {
            unpolled.get(consumer)
                    .computeIfAbsent(key, unused -> new ArrayList<>())
                    .add(entry);
        }
        return List.of(List.of(SEND, key, entry));
    }

    @Override
    public List<Call> violation() {
        return List.of(send("0", -1).returning(List.of(List.of(SEND, "0", List.of(ends[0]++, -1L)))));
    }

    @Override
    public List<Call> finalRequests() {
        return IntStream.range(0, KEYS).mapToObj(Logs::poll).toList();
    }
}
