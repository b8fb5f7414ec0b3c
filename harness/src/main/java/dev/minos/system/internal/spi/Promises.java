package dev.minos.system.internal.spi;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * When a store must serve, and what its acknowledged writes survive.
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
    }

    public Promises {
        survives = Set.copyOf(survives);
    }

    public Promises(boolean failsOver, int tolerates, Set<Hazard> survives) {
        this(failsOver, tolerates, survives, tolerates == A_MINORITY);
    }

    /** @param demands those of {@link #DEMANDS} that count as promised too */
    public Promises heldTo(Set<String> demands) {
        Set<Hazard> held = EnumSet.allOf(Hazard.class);
        held.removeIf(hazard -> !survives.contains(hazard) && !demands.contains(hazard.text()));
        if (demands.contains(Hazard.POWER_FAILURE.text())) {
            held.add(Hazard.CRASH);
        }
        return demands.contains(MAJORITY)
                ? new Promises(true, tolerates == 0 ? A_MINORITY : tolerates, held, true)
                : new Promises(failsOver, tolerates, held, orMajority);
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
