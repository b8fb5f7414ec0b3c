package dev.minos.system.internal.spi;

import dev.minos.system.Capability;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * When a store must serve, and what its acknowledged writes survive. A system declares them among its capabilities, as
 * restrictions of the default.
 *
 * @param failsOver whether another node takes over from a lost leader
 * @param tolerates how many nodes may be away while it serves, or {@link #A_MINORITY}
 * @param orMajority whether it must serve with any majority, even if it tolerates fewer
 */
public record Promises(boolean failsOver, int tolerates, Set<Hazard> survives, boolean orMajority) {
    public static final int A_MINORITY = -1;
    public static final Promises DEFAULT = new Promises(true, A_MINORITY, Set.of(Hazard.values()));
    public static final String MAJORITY = "majority";
    /** What a store can be held to although it does not promise it. */
    public static final List<String> DEMANDS = Stream.concat(
                    Stream.of(Hazard.values()).map(Hazard::text), Stream.of(MAJORITY))
            .toList();

    private static final String TOLERATES = "tolerates-";

    /** What may cost acknowledged writes. */
    public enum Hazard {
        FAILOVER,
        /** Of more processes than the store can do without. */
        CRASH,
        POWER_FAILURE;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** As a clause. */
        public String disclaimer() {
            return "the store does not promise that acknowledged writes survive a " + text().replace('-', ' ');
        }

        private Capability restriction() {
            return new Capability("loses-in-" + text());
        }
    }

    public Promises {
        survives = Set.copyOf(survives);
    }

    public Promises(boolean failsOver, int tolerates, Set<Hazard> survives) {
        this(failsOver, tolerates, survives, tolerates == A_MINORITY);
    }

    /** @param demands those of {@link #DEMANDS} that count as promised too */
    public static Promises of(Set<Capability> capabilities, Set<String> demands) {
        Set<Hazard> survives = EnumSet.allOf(Hazard.class);
        survives.removeIf(hazard -> capabilities.contains(hazard.restriction()) && !demands.contains(hazard.text()));
        if (demands.contains(Hazard.POWER_FAILURE.text())) {
            survives.add(Hazard.CRASH);
        }
        boolean failsOver = !capabilities.contains(Capability.NO_FAILOVER);
        int tolerates = capabilities.stream()
                .map(Capability::name)
                .filter(name -> name.matches(TOLERATES + "\\d{1,9}"))
                .mapToInt(name -> Integer.parseInt(name.substring(TOLERATES.length())))
                .min()
                // Any node may be a leader that is not reported.
                .orElse(failsOver || capabilities.contains(Capability.LEADER) ? A_MINORITY : 0);
        return demands.contains(MAJORITY)
                ? new Promises(true, tolerates == 0 ? A_MINORITY : tolerates, survives, true)
                : new Promises(failsOver, tolerates, survives);
    }

    /** What {@link #of} reads back. */
    public Set<Capability> restrictions() {
        Set<Capability> all = new HashSet<>();
        Stream.of(Hazard.values())
                .filter(hazard -> !survives.contains(hazard))
                .forEach(hazard -> all.add(hazard.restriction()));
        if (!failsOver) {
            all.add(Capability.NO_FAILOVER);
        }
        if (tolerates != A_MINORITY) {
            all.add(new Capability(TOLERATES + tolerates));
        }
        return all;
    }

    /** How many of so many nodes must be up and connected for service to be owed. */
    public int quorum(int nodes) {
        int spare = Math.max(tolerates, orMajority ? (nodes - 1) / 2 : 0);
        return Math.max(1, nodes - spare);
    }

    public boolean servesWithAnyMajority(int nodes) {
        return failsOver && quorum(nodes) <= DEFAULT.quorum(nodes);
    }

    /** Whether a failover can happen, and keeps all writes. */
    public boolean failsOverSafely() {
        return failsOver && survives.contains(Hazard.FAILOVER);
    }

    /** The state in which service was owed, as a clause. */
    public String condition() {
        return switch (tolerates) {
            case A_MINORITY -> "a majority was up and connected";
            case 0 -> "all nodes were up and connected";
            default ->
                (orMajority ? "a majority or " : "") + "all but " + tolerates + " of the nodes were up and connected";
        };
    }
}
