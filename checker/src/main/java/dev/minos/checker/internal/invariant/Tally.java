package dev.minos.checker.internal.invariant;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.text.Phrases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a check counts beside its verdict, for one key or for several. Instances are for one thread. */
public final class Tally {
    private static final int MAX_LISTED = 20;
    private static final int MAX_WARNINGS = 5;
    private static final int[] PERCENTILES = {0, 50, 95, 99, 100};

    private final Map<String, Long> counts = new LinkedHashMap<>();
    private final Map<String, Long> maxima = new LinkedHashMap<>();
    private final Map<String, List<long[]>> latencies = new LinkedHashMap<>();
    private final Map<String, List<String>> lists = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Doubt> doubts = new ArrayList<>();

    /** Adds to the figure {@code name-count}. */
    public void count(String name, long amount) {
        counts.merge(name, amount, Long::sum);
    }

    /** Raises the figure {@code name} to at least this value. */
    public void maximum(String name, long value) {
        maxima.merge(name, value, Math::max);
    }

    /** Adds to the samples of the figures {@code name-latency-p50-ms} and so on. */
    public void latencies(String name, long[] millis) {
        latencies.computeIfAbsent(name, unused -> new ArrayList<>()).add(millis);
    }

    /** Adds the first of these values to the detail {@code name}. */
    public void values(String name, Stream<? extends @Nullable Object> values) {
        texts(name, values.map(Tally::text));
    }

    /** Adds the first of these finished texts to the detail {@code name}. */
    public void texts(String name, Stream<String> texts) {
        for (String text : texts.limit(MAX_LISTED + 1L).toList()) {
            List<String> list = lists.computeIfAbsent(name, unused -> new ArrayList<>());
            if (list.size() <= MAX_LISTED) {
                list.add(list.size() < MAX_LISTED ? text : "...");
            }
        }
    }

    /** Returns an element or an id as the sentences and details print it. */
    public static String text(@Nullable Object value) {
        return value == null ? "nil" : Phrases.shortened(Phrases.value(value));
    }

    public void warn(String warning) {
        warnings.add(warning);
    }

    /**
     * Records an anomaly that the invariant allows although no correct store does it. The anomaly makes a pass unknown.
     */
    public void tolerate(String anomaly) {
        warn(anomaly);
        doubts.add(Doubt.Kind.TOLERATED_ANOMALIES.ofPass(anomaly));
    }

    /** Adds the tally of one key. */
    public void add(@Nullable Object key, Tally other) {
        String prefix = key == null ? "" : "key " + key + ": ";
        other.counts.forEach(this::count);
        other.maxima.forEach(this::maximum);
        other.latencies.forEach((name, samples) -> samples.forEach(millis -> latencies(name, millis)));
        other.lists.forEach((name, list) -> texts(name, list.stream().map(text -> prefix + text)));
        other.warnings.forEach(warning -> warn(prefix + warning));
        other.doubts.forEach(doubt -> doubts.add(doubt.kind().ofPass(prefix + doubt.text())));
    }

    public CheckResult addedTo(CheckResult plain, CheckOptions options) {
        CheckResult result = plain;
        if (!doubts.isEmpty() && !options.ignoredDoubts().contains(doubts.get(0).kind())) {
            result = result.withDoubt(doubts.get(0));
            warnings.removeIf(warning -> plain.validity() == Validity.VALID
                    && warning.equals(doubts.get(0).text()));
        }
        for (Map.Entry<String, Long> count : counts.entrySet()) {
            result = result.withFigure(count.getKey() + "-count", count.getValue());
        }
        for (Map.Entry<String, Long> maximum : maxima.entrySet()) {
            result = result.withFigure(maximum.getKey(), maximum.getValue());
        }
        for (Map.Entry<String, List<long[]>> samples : latencies.entrySet()) {
            result = withPercentiles(result, samples.getKey(), samples.getValue());
        }
        for (Map.Entry<String, List<String>> list : lists.entrySet()) {
            result = result.withDetail(list.getKey(), list.getValue());
        }
        for (String warning : warnings.subList(0, Math.min(MAX_WARNINGS, warnings.size()))) {
            result = result.withWarning(warning);
        }
        int more = warnings.size() - MAX_WARNINGS;
        return more > 0 ? result.withWarning("and " + more + " more") : result;
    }

    /**
     * Returns the result with the percentiles of the samples as figures. Jepsen's quantile q of n samples is the one at
     * index floor(n q), or the last.
     */
    private static CheckResult withPercentiles(CheckResult plain, String name, List<long[]> samples) {
        long[] sorted = samples.stream().flatMapToLong(Arrays::stream).sorted().toArray();
        CheckResult result = plain;
        for (int i = 0; i < PERCENTILES.length && sorted.length > 0; i++) {
            int percent = PERCENTILES[i];
            String label = percent == 0 ? "min" : percent == 100 ? "max" : "p" + percent;
            int index = (int) Math.min(sorted.length - 1L, (long) sorted.length * percent / 100);
            result = result.withFigure(name + "-latency-" + label + "-ms", sorted[index]);
        }
        return result;
    }
}
