package dev.minos.scenario.internal.verdict;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.Recovery;
import dev.minos.scenario.Workload;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** When clients were served, from the history: how long each fault held them up, and whether they were held up too long. */
public final class Liveness {
    private final History history;
    private final Set<String> kinds;
    private final long endNanos;
    /** By kind of request, of writes and of what is owed: when one was done, in order. */
    private final Map<String, long[]> served = new TreeMap<>();

    private final Map<String, List<Integer>> completions = new TreeMap<>();
    private final Set<String> owed;

    /**
     * @param owed the kinds of request that are to be served while a majority is there
     * @param endNanos when clients stopped; what came later are the final reads
     */
    public Liveness(History history, Set<String> kinds, Set<String> owed, long endNanos) {
        this.owed = new TreeSet<>(owed);
        this.history = history;
        this.kinds = kinds;
        this.endNanos = endNanos;
        served.put(Workload.WRITE, timesOf(Workload.WRITE));
        owed.forEach(kind -> served.computeIfAbsent(kind, this::timesOf));
    }

    /** As a client that waits would put it. */
    static String without(String kind) {
        return kind.equals(Workload.WRITE) ? "no write was acknowledged" : "no " + kind + " read was answered";
    }

    private long[] timesOf(String kind) {
        return IntStream.range(0, history.size())
                .filter(i -> kind.equals(Workload.kind(history, i)) && history.outcome(i) == Outcome.OK)
                .mapToLong(history::completedNanos)
                .sorted()
                .toArray();
    }

    /** How it was with a fault that was the only one. */
    Recovery of(FaultTimeline.Span fault) {
        return of(fault, List.of(fault));
    }

    /** How it was with one of these faults. */
    Recovery of(FaultTimeline.Span fault, List<FaultTimeline.Span> faults) {
        long healed = Math.min(fault.toNanos(), endNanos);
        long[] onsets = faults.stream()
                .mapToLong(FaultTimeline.Span::fromNanos)
                .sorted()
                .toArray();
        Map<String, Long> after = new TreeMap<>();
        long written = endNanos;
        if (fault.toNanos() < endNanos) {
            completions().forEach((kind, operations) -> {
                long nanos = recoveryNanos(operations, healed, onsets);
                if (nanos != SustainedService.NOT_YET) {
                    after.put(kind, nanos);
                }
            });
            written = completions().getOrDefault(Workload.WRITE, List.of()).stream()
                    .filter(i -> history.invokedNanos(i) >= healed && history.outcome(i) == Outcome.OK)
                    .findFirst()
                    .map(i -> Math.min(endNanos, history.completedNanos(i)))
                    .orElse(endNanos);
        }
        return new Recovery(
                longestWithout(Workload.WRITE, fault.fromNanos(), written).nanos(), after);
    }

    /** @param onsets when the faults of the run began, in order */
    private long recoveryNanos(List<Integer> operations, long healed, long[] onsets) {
        List<Integer> before = operations.stream()
                .takeWhile(i -> history.completedNanos(i) < onsets[0])
                .toList();
        SustainedService service = new SustainedService(
                healed, before.stream().filter(this::isServed).count(), before.size());
        int next = 0;
        for (int i : operations) {
            for (; next < onsets.length && onsets[next] <= history.completedNanos(i); next++) {
                service.interrupted(onsets[next]);
            }
            service.completed(history.invokedNanos(i), history.completedNanos(i), isServed(i));
            if (service.isSettled()) {
                break;
            }
        }
        return service.recoveryNanos(endNanos);
    }

    private boolean isServed(int operation) {
        return history.outcome(operation) == Outcome.OK
                || history.refused(operation)
                || Reply.MISMATCH.equals(history.error(operation));
    }

    /** By kind of request, the operations that ended, in that order. */
    private Map<String, List<Integer>> completions() {
        if (completions.isEmpty()) {
            for (int i = 0; i < history.size(); i++) {
                String kind = kind(i);
                if (kind != null && history.ended(i) != History.NEVER) {
                    completions
                            .computeIfAbsent(kind, unused -> new ArrayList<>())
                            .add(i);
                }
            }
            completions.values().forEach(list -> list.sort(Comparator.comparingLong(history::completedNanos)));
        }
        return completions;
    }

    private @Nullable String kind(int operation) {
        String kind = Workload.kind(history, operation);
        boolean counts = kind != null && kinds.contains(kind) && !kind.equals(Workload.OWN_STATE);
        return counts && history.invokedNanos(operation) < endNanos ? kind : null;
    }

    private record Gap(long fromNanos, long toNanos) {
        long nanos() {
            return toNanos - fromNanos;
        }

        Gap orLonger(Gap other) {
            return other.nanos() > nanos() ? other : this;
        }
    }

    /** The longest time within these moments in which no request of this kind was done. */
    private Gap longestWithout(String kind, long from, long to) {
        long[] times = served.getOrDefault(kind, new long[0]);
        int at = Arrays.binarySearch(times, from);
        long last = from;
        Gap longest = new Gap(from, from);
        for (int i = at < 0 ? -at - 1 : at; i < times.length && times[i] < to; i++) {
            longest = longest.orLonger(new Gap(last, times[i]));
            last = times[i];
        }
        return longest.orLonger(new Gap(last, to));
    }

    /**
     * Where no write was acknowledged, or no consistent read answered, for longer than the bound although a majority was up
     * and connected all the time.
     */
    public List<LivenessViolation> stalls(
            List<String> nodes, List<FaultTimeline.Span> faults, long begunNanos, Duration bound) {
        List<LivenessViolation> stalls = new ArrayList<>();
        for (MajorityHealth.Stretch stretch : MajorityHealth.stretches(nodes, faults, begunNanos, endNanos)) {
            for (String kind : owed) {
                Gap longest = longestWithout(kind, stretch.fromNanos(), stretch.toNanos());
                if (longest.nanos() > bound.toNanos()) {
                    String sentence = String.format(
                            Locale.ROOT,
                            "%s for %.1f s between %.1f s and %.1f s, although a majority was up and connected all the"
                                    + " time (allowed: %s s)",
                            without(kind),
                            longest.nanos() / 1e9,
                            stretch.fromNanos() / 1e9,
                            stretch.toNanos() / 1e9,
                            bound.toMillis() / 1e3);
                    stalls.add(new LivenessViolation(sentence, longest.fromNanos(), longest.toNanos()));
                }
            }
        }
        return stalls;
    }
}
