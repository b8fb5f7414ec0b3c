package dev.minos.checker.internal.jepsen;

import dev.minos.checker.Validity;
import dev.minos.checker.internal.budget.SearchBudget;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values that a base plus any subset of some deltas can have. One thread.
 *
 * <p>Subset sum is NP-hard, but a test's deltas are few or small. The sums are kept as sorted ranges, in units of the
 * deltas' greatest common divisor and counted from the least sum, so that small deltas soon leave one range. k equal
 * deltas are added in log k bundles of 1, 2, 4, ... When the ranges become too many, a second list takes the remaining
 * deltas, and a value is looked up as the sum of one from each list. If that is not enough either, the lists hold only
 * some of the sums, and other values between the least and the greatest are undecided.
 */
final class SubsetSums {
    private static final int MAX_RANGES = 1 << 20;
    private static final long MAX_STEPS = 400_000_000;
    private static final int MAX_BITS = 61;

    private final BigInteger least;
    private final BigInteger greatest;
    private final BigInteger unit;

    /** Two lists of inclusive ranges: from, to, from, to, ... */
    private final long[][] ranges = {{0, 0}, {0, 0}};

    private final boolean complete;

    private final SearchBudget budget;

    SubsetSums(SearchBudget budget, BigInteger base, List<BigInteger> deltas) {
        this.budget = budget;
        SortedMap<BigInteger, Integer> sizes = new TreeMap<>();
        deltas.stream()
                .filter(delta -> delta.signum() != 0)
                .forEach(delta -> sizes.merge(delta.abs(), 1, Integer::sum));
        least = deltas.stream().filter(delta -> delta.signum() < 0).reduce(base, BigInteger::add);
        greatest = deltas.stream().filter(delta -> delta.signum() > 0).reduce(base, BigInteger::add);
        unit = sizes.keySet().stream().reduce(BigInteger::gcd).orElse(BigInteger.ONE);
        complete = greatest.subtract(least).divide(unit).bitLength() <= MAX_BITS && fill(bundles(sizes));
    }

    private long[] bundles(SortedMap<BigInteger, Integer> sizes) {
        List<Long> bundles = new ArrayList<>();
        for (Map.Entry<BigInteger, Integer> size : sizes.entrySet()) {
            long units = size.getKey().divide(unit).longValueExact();
            for (long left = size.getValue(), bundle = 1; left > 0; left -= bundle, bundle *= 2) {
                bundles.add(Math.min(bundle, left) * units);
            }
        }
        return bundles.stream().mapToLong(Long::longValue).sorted().toArray();
    }

    private boolean fill(long[] bundles) {
        int list = 0;
        long steps = 0;
        for (long bundle : bundles) {
            budget.look();
            list += ranges[list].length / 2 > MAX_RANGES ? 1 : 0;
            if (list == ranges.length || steps > MAX_STEPS) {
                return false;
            }
            steps += ranges[list].length;
            ranges[list] = withShifted(ranges[list], bundle);
        }
        return true;
    }

    /** The union of the ranges and the same ranges moved up by {@code shift}. */
    private static long[] withShifted(long[] old, long shift) {
        long[] union = new long[2 * old.length];
        int size = 0;
        for (int plain = 0, moved = 0; moved < old.length; ) {
            boolean takesPlain = plain < old.length && old[plain] <= old[moved] + shift;
            long from = takesPlain ? old[plain] : old[moved] + shift;
            long to = takesPlain ? old[plain + 1] : old[moved + 1] + shift;
            plain += takesPlain ? 2 : 0;
            moved += takesPlain ? 0 : 2;
            if (size > 0 && from <= union[size - 1] + 1) {
                union[size - 1] = Math.max(union[size - 1], to);
            } else {
                union[size++] = from;
                union[size++] = to;
            }
        }
        return Arrays.copyOf(union, size);
    }

    BigInteger least() {
        return least;
    }

    BigInteger greatest() {
        return greatest;
    }

    /** Valid if the value is one of the sums. */
    Validity allows(BigInteger value) {
        BigInteger[] units = value.subtract(least).divideAndRemainder(unit);
        if (value.compareTo(least) < 0 || value.compareTo(greatest) > 0 || units[1].signum() != 0) {
            return Validity.INVALID;
        }
        if (value.equals(greatest) || (units[0].bitLength() <= MAX_BITS && contains(units[0].longValue()))) {
            return Validity.VALID;
        }
        return complete ? Validity.INVALID : Validity.UNKNOWN;
    }

    private boolean contains(long units) {
        long[] second = ranges[1];
        for (int i = 0; i < second.length; i += 2) {
            budget.step();
            int found = Arrays.binarySearch(ranges[0], units - second[i + 1]);
            int next = -found - 1;
            if (found >= 0 || next % 2 == 1 || (next < ranges[0].length && ranges[0][next] <= units - second[i])) {
                return true;
            }
        }
        return false;
    }

    /** The sums in ascending order, such as "3" and "5 to 9"; none if one list does not hold them all. */
    Stream<String> texts() {
        boolean known = complete && ranges[1].length == 2 && ranges[1][1] == 0;
        long[] all = ranges[0];
        return IntStream.range(0, known ? all.length / 2 : 0).mapToObj(i -> text(all[2 * i], all[2 * i + 1]));
    }

    private String text(long from, long to) {
        String steps = unit.equals(BigInteger.ONE) ? "" : " in steps of " + unit;
        return value(from) + (from == to ? "" : " to " + value(to) + steps);
    }

    private BigInteger value(long units) {
        return least.add(unit.multiply(BigInteger.valueOf(units)));
    }
}
