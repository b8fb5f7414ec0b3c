package dev.minos.search.generate;

import dev.minos.system.internal.spi.Range;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Random choices that prefer what has been tried least for its weight. Independent draws would repeat some options many
 * times before they reach others, and a search has only dozens of episodes a minute. It belongs to one thread.
 */
public final class Choices {
    private final Map<String, Long> counts = new HashMap<>();
    private final List<String> recent = new ArrayList<>();
    private SplittableRandom random = new SplittableRandom(0);

    /** Counts these choices as made, so that others come first. */
    public void count(Collection<String> names, long times) {
        names.forEach(name -> counts.merge(name, times, Long::sum));
    }

    /** Returns the options that pass the test, or all if none does. */
    public static <T> List<T> preferring(List<T> options, Predicate<T> test) {
        return options.stream().anyMatch(test) ? options.stream().filter(test).toList() : options;
    }

    void reseed(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns the names of the choices since the last call. */
    List<String> takeRecent() {
        List<String> names = List.copyOf(recent);
        recent.clear();
        return names;
    }

    /** Chooses an option. Over time, each option is chosen in proportion to its weight. */
    public <T> T leastTried(
            String subject, Collection<T> options, Function<T, String> name, ToDoubleFunction<T> weight) {
        T best = options.iterator().next();
        double lowest = Double.MAX_VALUE;
        for (T option : options) {
            long count = counts.getOrDefault(subject + " " + name.apply(option), 0L);
            double score = (count + 0.25 + random.nextDouble()) / weight.applyAsDouble(option);
            if (score < lowest) {
                best = option;
                lowest = score;
            }
        }
        recent.add(subject + " " + name.apply(best));
        counts.merge(subject + " " + name.apply(best), 1L, Long::sum);
        return best;
    }

    /**
     * Returns the least tried of options that are in descending order of weight. Each weighs {@code ratio} times the
     * one before.
     */
    public <T> T leastTried(String subject, List<T> options, double ratio) {
        return leastTried(subject, options, String::valueOf, option -> Math.pow(ratio, options.indexOf(option)));
    }

    /** Takes turns among the usual value, both ends, and the values on either side of the usual one. */
    int within(String subject, Range range) {
        return switch (leastTried(
                subject, List.of("usual", "least", "most", "more", "fewer"), SearchParameters.Decay.SLIGHT)) {
            case "least" -> range.least();
            case "most" -> range.most();
            case "more" -> (int) between(range.usual() + 1, range.most() + 1) - 1;
            case "fewer" -> (int) between(range.least() + 1, range.usual() + 1) - 1;
            default -> range.usual();
        };
    }

    public FaultTemplate fault(String subject, List<FaultTemplate> faults, ToDoubleFunction<FaultFamily> weight) {
        return leastTried(
                subject, faults, FaultTemplate::text, one -> one.weight() * weight.applyAsDouble(FaultFamily.of(one)));
    }

    public FaultFamily family(String subject, List<FaultTemplate> faults, ToDoubleFunction<FaultFamily> weight) {
        return leastTried(subject, FaultFamily.of(faults), FaultFamily::text, weight);
    }

    public <T> T any(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /** Returns false so many times as often as true. */
    public boolean either(String subject, double ratio) {
        return leastTried(subject, List.of(true, false), ratio);
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** Returns a log-uniform random number, so that each order of magnitude is as likely as the others. */
    public long between(double least, double most) {
        return Math.round(least * Math.pow(Math.max(1, most / least), random.nextDouble()));
    }

    public long seed() {
        return random.nextLong(1, 1_000_000_000);
    }
}
