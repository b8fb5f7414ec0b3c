package dev.minos.checker.internal.jepsen;

import static java.util.Objects.requireNonNull;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Random calls to a log server that errs now and then, and the rules of {@code kafka} by brute force. */
final class LogTrace {
    private static final List<String> KEYS = List.of("a", "b");
    private static final int CLIENTS = 3;

    static final class Call {
        int process;
        int begin;
        int end = Integer.MAX_VALUE;
        String f = "";
        Outcome outcome = Outcome.OK;
        long message;
        boolean isFinal;

        /** The key of a send, or the keys of a poll or an assign. */
        List<String> keys = List.of();

        /** By key, the [offset, message] pairs of a successful response. */
        final Map<String, List<List<Long>>> pairs = new TreeMap<>();
    }

    private record Seen(Call call, String key, long offset, long message) {}

    final List<Call> calls = new ArrayList<>();
    private final HistoryBuilder history = History.builder();
    private final Random random;
    private final Map<String, TreeMap<Long, Long>> logs = Map.of("a", new TreeMap<>(), "b", new TreeMap<>());
    private final Map<Integer, Map<String, Long>> places = new HashMap<>();
    private final Map<Integer, Call> open = new TreeMap<>();
    private final int[] processes = {0, 1, 2};
    private int faults;
    private long messages;

    LogTrace(long seed) {
        random = new Random(seed);
        faults = random.nextInt(3);
        for (int steps = 10 + random.nextInt(50); steps > 0; steps--) {
            int client = random.nextInt(CLIENTS);
            if (open.containsKey(client)) {
                end(client);
            } else {
                begin(client, List.of("send", "send", "poll", "poll", "assign").get(random.nextInt(5)));
            }
        }
        List.copyOf(open.keySet()).forEach(this::end);
        if (random.nextInt(10) > 0) {
            processes[0] += CLIENTS;
            begin(0, "poll");
            end(0);
        }
    }

    History history() {
        return history.snapshot();
    }

    private boolean errs() {
        return faults > 0 && random.nextInt(25) == 0 && faults-- > 0;
    }

    private NavigableMap<Long, Long> log(String key) {
        return requireNonNull(logs.get(key));
    }

    private Map<String, Long> place(int process) {
        return places.computeIfAbsent(process, unused -> new TreeMap<>(Map.of("a", 0L, "b", 0L)));
    }

    private void begin(int client, String f) {
        Call call = new Call();
        call.process = processes[client];
        call.begin = history.events();
        call.f = f;
        call.keys = f.equals("poll") ? List.copyOf(place(call.process).keySet()) : List.of(KEYS.get(random.nextInt(2)));
        call.message = f.equals("send") ? ++messages : -1;
        call.isFinal = random.nextInt(4) > 0;
        Object argument = f.equals("assign")
                ? call.keys
                : List.of(
                        f.equals("send")
                                ? List.of(f, call.keys.get(0), call.message)
                                : List.of(f, place(call.process), call.isFinal ? "final" : ""));
        history.invoke(call.process, f, null, argument);
        calls.add(call);
        open.put(client, call);
    }

    private void end(int client) {
        Call call = requireNonNull(open.remove(client));
        call.outcome = random.nextInt(6) > 0 ? Outcome.OK : random.nextBoolean() ? Outcome.FAIL : Outcome.INFO;
        Object result = call.f.equals("send") ? send(call) : call.f.equals("poll") ? poll(call) : assign(call);
        if (call.outcome == Outcome.INFO) {
            history.info(call.process);
            processes[client] += CLIENTS;
            return;
        }
        call.end = history.events();
        if (call.outcome == Outcome.OK) {
            history.ok(call.process, result);
        } else {
            history.fail(call.process);
        }
    }

    private Object send(Call call) {
        String key = call.keys.get(0);
        NavigableMap<Long, Long> log = log(key);
        long offset = errs() ? random.nextInt(6) : log.isEmpty() ? 2 : log.lastKey() + 1 + random.nextInt(2);
        if (call.outcome == Outcome.FAIL ? errs() : !errs()) {
            log.put(offset, call.message);
        }
        if (call.outcome == Outcome.OK) {
            call.pairs.put(key, List.of(List.of(offset, call.message)));
        }
        return List.of(List.of("send", key, List.of(offset, call.message)));
    }

    private Object poll(Call call) {
        for (String key : call.outcome == Outcome.OK ? call.keys : List.<String>of()) {
            long from = requireNonNull(place(call.process).get(key)) + (errs() ? random.nextInt(5) - 2 : 0);
            List<List<Long>> pairs = new ArrayList<>();
            log(key).tailMap(from).forEach((offset, message) -> {
                if (!errs()) {
                    pairs.add(errs() ? List.of(offset + 20, message) : List.of(offset, message));
                }
            });
            if (errs()) {
                // The next send may then store this very message.
                long offset = log(key).isEmpty() ? 2 : log(key).lastKey() + 1;
                pairs.add(List.of(offset, messages + 1));
            }
            pairs.forEach(pair -> place(call.process).merge(key, pair.get(0) + 1, Math::max));
            if (!pairs.isEmpty() || random.nextBoolean()) {
                call.pairs.put(key, pairs);
            }
        }
        return List.of(List.of("poll", call.pairs));
    }

    private Object assign(Call call) {
        if (call.outcome == Outcome.OK) {
            place(call.process).keySet().retainAll(call.keys);
            place(call.process).putIfAbsent(call.keys.get(0), 0L);
        }
        return call.keys;
    }

    /** Whether a send was acknowledged, and each one was polled. */
    boolean isConclusive() {
        List<Seen> acknowledged = seen(calls, "send");
        return !acknowledged.isEmpty() && acknowledged.stream().allMatch(send -> isPolled(send, seen(calls, "poll")));
    }

    private static List<Seen> seen(List<Call> calls, String f) {
        List<Seen> seen = new ArrayList<>();
        calls.stream()
                .filter(call -> call.f.equals(f))
                .forEach(call -> call.pairs.forEach((key, pairs) ->
                        pairs.forEach(pair -> seen.add(new Seen(call, key, pair.get(0), pair.get(1))))));
        return seen;
    }

    private static boolean isPolled(Seen send, List<Seen> polls) {
        return polls.stream().anyMatch(poll -> poll.key.equals(send.key) && poll.message == send.message);
    }

    static Set<String> anomalies(List<Call> calls) {
        Set<String> found = new HashSet<>();
        List<Seen> polls = seen(calls, "poll");
        List<Seen> all = new ArrayList<>(seen(calls, "send"));
        all.addAll(polls);
        for (Seen a : all) {
            for (Seen b : all) {
                if (a.key.equals(b.key) && (a.offset == b.offset) != (a.message == b.message)) {
                    found.add(a.offset == b.offset ? "inconsistent-offsets" : "duplicate-message");
                }
                if (a.key.equals(b.key) && a.offset >= b.offset) {
                    for (Call first : sends(calls, a)) {
                        sends(calls, b).stream()
                                .filter(second -> first.outcome != Outcome.FAIL && second.outcome != Outcome.FAIL)
                                .filter(second -> follows(calls, first, second, a.key))
                                .forEach(second -> found.add("nonmonotonic-send"));
                    }
                }
            }
        }
        for (Seen poll : polls) {
            List<Call> sends = sends(calls, poll);
            if (sends.isEmpty()) {
                found.add("unexpected-message");
            } else if (sends.get(0).outcome == Outcome.FAIL) {
                found.add("aborted-read");
            } else if (sends.get(0).begin > poll.call.end) {
                found.add("future-read");
            }
        }
        for (int i = 0; i < polls.size(); i++) {
            Seen a = polls.get(i);
            polls.stream()
                    .skip(i + 1L)
                    .filter(b -> b.key.equals(a.key) && b.call.process == a.call.process)
                    .findFirst()
                    .filter(b -> a.call == b.call || follows(calls, a.call, b.call, a.key))
                    .ifPresent(b -> {
                        if (b.offset <= a.offset) {
                            found.add("nonmonotonic-poll");
                        } else if (all.stream()
                                .anyMatch(c -> c.key.equals(a.key) && a.offset < c.offset && c.offset < b.offset)) {
                            found.add("poll-skip");
                        }
                    });
        }
        for (Seen send : seen(calls, "send")) {
            if (isPolled(send, polls)) {
                continue;
            }
            if (polls.stream().anyMatch(poll -> poll.key.equals(send.key) && poll.offset > send.offset)) {
                found.add("lost-message");
            } else if (calls.stream()
                    .anyMatch(call -> call.f.equals("poll")
                            && call.isFinal
                            && call.keys.contains(send.key)
                            && call.begin > send.call.end)) {
                found.add("unseen-message");
            }
        }
        return found;
    }

    private static List<Call> sends(List<Call> calls, Seen seen) {
        return calls.stream()
                .filter(call -> call.message == seen.message && call.keys.contains(seen.key))
                .toList();
    }

    /** One process made both calls in this order, and between them kept the key, and between polls listed none of it. */
    private static boolean follows(List<Call> calls, Call first, Call second, String key) {
        return first.process == second.process
                && first.begin < second.begin
                && calls.stream()
                        .filter(call -> call.process == first.process && first.begin < call.begin)
                        .filter(call -> call.begin < second.begin && call.outcome != Outcome.FAIL)
                        .noneMatch(call -> call.f.equals("assign")
                                ? !call.keys.contains(key)
                                : call.f.equals("poll") && first.f.equals("poll") && call.pairs.containsKey(key));
    }
}
