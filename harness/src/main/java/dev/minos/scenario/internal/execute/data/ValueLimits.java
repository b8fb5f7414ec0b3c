package dev.minos.scenario.internal.execute.data;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.state.RangeState;
import dev.minos.scenario.internal.execute.data.RoundTrip.Result;
import dev.minos.scenario.internal.execute.data.RoundTrip.Way;
import dev.minos.system.Capability;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Logs;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.ValueSize;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * How many bytes a store takes in each way of writing. A workload shares them among the values that travel together.
 *
 * @param harmful the size after which a node crashed or stopped serving, if one did. A run must report that
 */
public record ValueLimits(Set<Capability> capabilities, Map<Way, Integer> bytes, Map<Way, Integer> harmful) {
    public static final ValueLimits NONE = new ValueLimits(Set.of(), Map.of(), Map.of());

    private static final int SMALLEST = 32;
    private static final int LARGEST_VALUE = 256 << 10;
    private static final int LARGEST_PROBE = 512 << 10;
    private static final int UNSTATED = Integer.MAX_VALUE;

    /** @param together the most values in one list, transaction or range scan */
    private record Use(Way way, long together) {
        static Use of(Workload workload, Set<Capability> offered) {
            Map<String, String> settings = workload.kind().settings();
            long steps = number(settings, Data.MAX_STEPS);
            Set<Capability> needs = workload.kind().needs();
            boolean compares = needs.contains(Capability.CAS)
                    || workload.operations().stream().anyMatch(one -> one.name().endsWith("cas"));
            return switch (workload.kind().word()) {
                // Appends that are in flight when a key is retired still reach it.
                case "list-append" ->
                    new Use(Way.TXN_APPEND, number(settings, Data.WRITES_PER_KEY) + steps * workload.clients());
                case "rw-register" -> new Use(Way.TXN_WRITE, steps);
                case "bank" -> new Use(Way.TXN_ADD, workload.keys());
                case "set" -> offered.containsAll(needs) ? new Use(Way.WRITE, RangeState.LARGEST) : new Use(Way.CAS, 1);
                default ->
                    new Use(compares ? Way.CAS : Way.WRITE, needs.contains(Capability.RANGE) ? workload.keys() : 1);
            };
        }

        private static long number(Map<String, String> settings, String key) {
            return ValueSize.bytes(settings.getOrDefault(key, ""));
        }

        /** Returns the bytes that one value may have. Several values also need room for their keys and separators. */
        int share(int bytes) {
            return together == 1 ? bytes : (int) Math.max(0, bytes / together - SMALLEST);
        }
    }

    /** Tries growing values on a healthy cluster. Once it is stopped, the sizes that were accepted so far are the limits. */
    public static ValueLimits find(SystemUnderTest system, BooleanSupplier isStopped) throws InterruptedException {
        StoreTraits traits = StoreTraits.of(system);
        Set<Capability> offered = traits.capabilities();
        Map<Way, Integer> found = new EnumMap<>(Way.class);
        Map<Way, Integer> harmful = new EnumMap<>(Way.class);
        try (RoundTrip trip = new RoundTrip(system)) {
            for (Way way : Way.values()) {
                boolean isOffered = switch (way) {
                    case WRITE -> !offered.contains(Capability.TRANSACTIONS_ONLY) && !offered.contains(Logs.ONLY);
                    case CAS -> offered.contains(Capability.CAS);
                    default -> offered.contains(Capability.TRANSACTIONS);
                };
                found.put(
                        way,
                        isOffered && harmful.isEmpty() ? limit(trip, way, stated(traits, way), harmful, isStopped) : 0);
            }
        }
        return new ValueLimits(offered, found, harmful);
    }

    private static int limit(RoundTrip trip, Way way, int stated, Map<Way, Integer> harmful, BooleanSupplier isStopped)
            throws InterruptedException {
        int good = 0;
        int factor = 4;
        for (int size = SMALLEST;
                good < Math.min(stated, LARGEST_PROBE) && !isStopped.getAsBoolean();
                size = Math.min(stated, good * factor)) {
            // The margin is for longer keys. Only a refusal is a limit: damage is for a run to report.
            int tried = Math.min(stated, size + size / 8);
            Result result = trip.of(way, tried, 1);
            if (!trip.isWhole() || (result == Result.REFUSED && good > 0 && trip.of(way, 0, 1) != Result.INTACT)) {
                harmful.put(way, tried);
                break;
            }
            boolean fits = result == Result.INTACT || (result == Result.DAMAGED && good > 0);
            good = fits ? size : good;
            if (good == 0 || factor == 2) {
                break;
            }
            factor = fits ? 4 : 2;
        }
        return good;
    }

    /**
     * Returns the scenario with values of the harmful size. The result is empty if its workload does not write in that
     * way.
     */
    public Optional<Scenario> withHarmfulValues(Scenario scenario) {
        Workload workload = scenario.workload();
        return Optional.ofNullable(harmful.get(Use.of(workload, capabilities).way))
                .filter(size -> workload.kind().settingKeys().contains(ValueSize.KEY))
                .map(size -> Data.withValueSize(scenario, size, size));
    }

    /**
     * Returns the largest {@code value-size} that is safe for the workload, up to 256 KiB, or 0 if it cannot have one.
     */
    public int largest(Workload workload) {
        Use use = Use.of(workload, capabilities);
        int share = Math.min(LARGEST_VALUE, use.share(bytes.getOrDefault(use.way, 0)));
        return share >= SMALLEST && workload.kind().settingKeys().contains(ValueSize.KEY) ? share : 0;
    }

    /**
     * Returns the largest {@code value-size} of the workload within the limit that a system states, if it states one.
     */
    public static int stated(StoreTraits traits, Workload workload) {
        Use use = Use.of(workload, traits.capabilities());
        int stated = stated(traits, use.way);
        return stated == UNSTATED ? stated : use.share(stated);
    }

    private static int stated(StoreTraits traits, Way way) {
        // Our nodes take the expected value of a compare-and-set in the head of the request, which has 64 KiB.
        int own = way == Way.CAS ? 60 << 10 : 1 << 20;
        return Objects.requireNonNullElse(traits.maxValueBytes(), traits.has(Capability.MINOS_NODE) ? own : UNSTATED);
    }

    /**
     * Refuses the run unless the store takes the workload's padded values. A store that refuses or interprets the
     * values would look broken. One that damages only large values is broken.
     */
    static void require(SystemUnderTest system, Workload workload) throws IOException, InterruptedException {
        Use use = Use.of(workload, system.capabilities());
        boolean ofLists = use.way == Way.TXN_APPEND;
        int size = (int)
                Math.min(2L * ValueSize.LARGEST, workload.kind().valueSize().most() * (ofLists ? use.together : 1));
        try (RoundTrip trip = new RoundTrip(system)) {
            String problem = null;
            if (trip.of(use.way, SMALLEST, 1) != Result.INTACT) {
                problem = "does not keep padded values in the workload '"
                        + workload.kind().word() + "'. Remove";
            } else if (trip.of(use.way, size, ofLists ? 1 : (int) use.together) == Result.REFUSED) {
                problem = "refuses " + (ofLists ? "lists" : "values") + " of " + size + " bytes. Lower";
            }
            // If a node has crashed or short values fail too, the run shows why.
            if (problem != null && trip.isWhole() && trip.of(use.way, 0, 1) == Result.INTACT) {
                throw new IOException(system.name() + " " + problem + " '" + ValueSize.KEY + "'.");
            }
        }
    }
}
