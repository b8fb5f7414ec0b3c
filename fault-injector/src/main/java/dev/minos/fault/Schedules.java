package dev.minos.fault;

import dev.minos.fault.internal.support.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Random plans: the same seed gives the same plan. Every plan ends with all faults healed within the given time. */
public final class Schedules {

    private Schedules() {}

    /** The duration of the pause between faults, and of a fault. */
    public record Rhythm(Duration quiet, Duration hold) {
        public Rhythm {
            Durations.notNegative(quiet);
            Durations.notNegative(hold);
            if (quiet.plus(hold).isZero()) {
                throw new IllegalArgumentException("the period of a schedule must be positive");
            }
        }
    }

    /** The schedule patterns, by name. */
    public enum Pattern {
        PERIODIC(Schedules::periodic),
        STAGGERED(Schedules::staggered),
        OVERLAPPING(Schedules::overlapping),
        SWARM(Schedules::swarm),
        SWIZZLE(Schedules::swizzle);

        private interface Drawing {
            Plan draw(List<Fault> faults, Rhythm rhythm, Duration time, long seed);
        }

        @SuppressWarnings("ImmutableEnumChecker") // a reference to a method without state
        private final Drawing drawing;

        Pattern(Drawing drawing) {
            this.drawing = drawing;
        }

        /** The name that {@link #named} accepts. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Optional<Pattern> named(String text) {
            return Arrays.stream(values())
                    .filter(pattern -> pattern.text().equals(text))
                    .findFirst();
        }

        /** A plan of this pattern that ends within the time. */
        public Plan plan(List<Fault> faults, Rhythm rhythm, Duration time, long seed) {
            if (faults.isEmpty()) {
                throw new IllegalArgumentException("a random schedule needs at least one fault");
            }
            return drawing.draw(faults, rhythm, time, seed);
        }
    }

    /** One fault at a time, chosen at random from the list, at regular intervals. */
    public static Plan periodic(List<Fault> faults, Rhythm rhythm, Duration time, long seed) {
        Random random = seeded(seed);
        List<Plan.Step> steps = new ArrayList<>();
        Duration at = rhythm.quiet();
        while (at.plus(rhythm.hold()).compareTo(time) <= 0) {
            steps.add(new Plan.Step(at, rhythm.hold(), draw(faults, random)));
            at = at.plus(rhythm.hold()).plus(rhythm.quiet());
        }
        return new Plan(steps);
    }

    /**
     * One fault at a time, chosen at random from the list. Pauses are uniformly distributed between zero and twice the
     * rhythm's (Jepsen's staggered flip-flop). Faults last 0.5 to 1.5 times the rhythm's duration, since a very short
     * one would have no visible effect.
     */
    public static Plan staggered(List<Fault> faults, Rhythm rhythm, Duration time, long seed) {
        Random random = seeded(seed);
        List<Plan.Step> steps = new ArrayList<>();
        Duration least = rhythm.hold().dividedBy(2);
        Duration at = around(rhythm.quiet(), random);
        while (at.plus(least).compareTo(time) <= 0) {
            Duration hold = Collections.min(List.of(least.plus(around(least, random)), time.minus(at)));
            steps.add(new Plan.Step(at, hold, draw(faults, random)));
            at = at.plus(hold).plus(around(rhythm.quiet(), random)).plusMillis(1);
        }
        return new Plan(steps);
    }

    /** Every fault of the list in its own staggered rhythm, regardless of the others. */
    public static Plan overlapping(List<Fault> faults, Rhythm rhythm, Duration time, long seed) {
        Random random = seeded(seed);
        Plan plan = Plan.of();
        for (Fault fault : faults) {
            plan = plan.and(staggered(List.of(fault), rhythm, time, random.nextLong()));
        }
        return plan;
    }

    /**
     * A random non-empty subset of the list, overlapping, each in a rhythm between a quarter of the given one and four
     * times it (swarm testing, Groce et al. 2012).
     */
    public static Plan swarm(List<Fault> faults, Rhythm rhythm, Duration time, long seed) {
        Random random = seeded(seed);
        List<Fault> mix = new ArrayList<>(faults);
        Collections.shuffle(mix, random);
        mix = mix.subList(0, 1 + random.nextInt(faults.size()));
        Plan plan = Plan.of();
        for (Fault fault : mix) {
            double pace = Math.pow(4, random.nextDouble() * 2 - 1);
            Rhythm own = new Rhythm(times(rhythm.quiet(), pace), times(rhythm.hold(), pace));
            plan = plan.and(staggered(List.of(fault), own, time, random.nextLong()));
        }
        return plan;
    }

    /**
     * Injects all faults of the list in sequence, {@code quiet} apart, and when all have been active together for
     * {@code hold} they are healed one after the other in another order; this repeats (Jepsen's swizzle). Less time
     * than one round takes gives no step.
     */
    public static Plan swizzle(List<Fault> faults, Rhythm rhythm, Duration time, long seed) {
        Random random = seeded(seed);
        Duration interval = rhythm.quiet();
        Duration round = interval.multipliedBy(2L * faults.size() - 1).plus(rhythm.hold());
        Plan plan = Plan.of();
        for (Duration at = interval;
                at.plus(round).compareTo(time) <= 0;
                at = at.plus(round).plus(interval)) {
            plan = plan.and(round(faults, rhythm, random).after(at));
        }
        return plan;
    }

    /** Randoms that are seeded with neighbouring numbers begin alike; here they do not. */
    private static Random seeded(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    private static Plan round(List<Fault> faults, Rhythm rhythm, Random random) {
        List<Fault> breaking = new ArrayList<>(faults);
        Collections.shuffle(breaking, random);
        List<Integer> healing =
                new ArrayList<>(IntStream.range(0, faults.size()).boxed().toList());
        do {
            Collections.shuffle(healing, random);
        } while (faults.size() > 1 && isSorted(healing));
        Duration together = rhythm.quiet().multipliedBy(faults.size() - 1L).plus(rhythm.hold());
        List<Plan.Step> steps = new ArrayList<>();
        for (int i = 0; i < breaking.size(); i++) {
            Duration at = rhythm.quiet().multipliedBy(i);
            Duration end = together.plus(rhythm.quiet().multipliedBy(healing.get(i)));
            steps.add(new Plan.Step(at, end.minus(at), breaking.get(i)));
        }
        return new Plan(steps);
    }

    private static boolean isSorted(List<Integer> places) {
        return IntStream.range(1, places.size()).allMatch(i -> places.get(i - 1) < places.get(i));
    }

    private static Fault draw(List<Fault> faults, Random random) {
        return faults.get(random.nextInt(faults.size()));
    }

    private static Duration around(Duration mean, Random random) {
        return millis(mean.toNanos() * 2 * random.nextDouble());
    }

    private static Duration times(Duration duration, double factor) {
        return millis(duration.toNanos() * factor);
    }

    private static Duration millis(double nanos) {
        return Duration.ofMillis(Math.round(nanos / 1e6));
    }
}
