package dev.minos.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One way to read from a system: a column of the verdict matrix.
 *
 * @param name the system's own name for it, which requests and histories carry: lower-case letters, digits, dashes and
 *     underscores
 * @param guarantee what the system claims; it decides what built-in scenarios expect of the mode
 * @param role how scenarios refer to the mode without knowing its name
 * @param maxStaleness the system's claim that no read returns a value that was overwritten more than this long before
 *     the read began; null if it claims no bound
 */
public record ReadMode(
        String name,
        Guarantee guarantee,
        Role role,
        @Nullable Duration maxStaleness) {
    /** Histories and reports count writes under this name. */
    private static final String WRITE = "write";

    /** The modes of Minos' own nodes. These names need no declaration, and in a scenario they also stand for their roles. */
    public static final List<ReadMode> STANDARD = List.of(
            new ReadMode("consistent", Guarantee.LINEARIZABLE, Role.STRONGEST),
            new ReadMode("default", Guarantee.NONE, Role.LEADER_LOCAL),
            new ReadMode("stale", Guarantee.NONE, Role.NODE_LOCAL));

    /** The names of the {@link #STANDARD} modes, strongest first. */
    public static final List<String> STANDARD_NAMES =
            STANDARD.stream().map(ReadMode::name).toList();

    /** What a mode is to a scenario. If several modes have a role, a scenario means the first. */
    public enum Role {
        /** The most consistent read. A cluster that can serve must serve it. */
        STRONGEST,
        /** Served by the leader without a quorum round: linearizable as long as the leader does not change. */
        LEADER_LOCAL,
        /** Served by every node from its own replica, even without a quorum. Replicas are compared through it. */
        NODE_LOCAL,
        /** None of these. */
        OTHER;

        /** As written in files, such as {@code node-local}. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /** The role that a word in a scenario refers to: the role's own word, or the standard mode's name. */
        public static Optional<Role> referredToBy(String word) {
            return Arrays.stream(values())
                    .filter(role -> role != OTHER && role.text().equals(word))
                    .findFirst()
                    .or(() -> named(STANDARD, word).map(ReadMode::role));
        }
    }

    /** A mode without a staleness bound. */
    public ReadMode(String name, Guarantee guarantee, Role role) {
        this(name, guarantee, role, null);
    }

    public ReadMode {
        if (maxStaleness != null && maxStaleness.isNegative()) {
            throw new IllegalArgumentException("a staleness bound cannot be negative");
        }
        if (!name.matches("[a-z0-9][a-z0-9_-]*")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not a valid name for a read mode: use lower-case letters, digits, '-' and '_'");
        }
        if (name.equals(WRITE)) {
            throw new IllegalArgumentException("a read mode cannot be named '" + WRITE + "'");
        }
        for (Role other : Role.values()) {
            if (other != role && other != Role.OTHER && other.text().equals(name)) {
                throw new IllegalArgumentException("a read mode named '" + name + "' must have the role " + name);
            }
        }
    }

    /** This mode with another staleness bound; null for none. */
    public ReadMode withMaxStaleness(@Nullable Duration bound) {
        return new ReadMode(name, guarantee, role, bound);
    }

    /**
     * The modes of a system that gives only their names. A standard name has its standard meaning, and any other claims
     * nothing. Without the strongest standard mode, the leader-local one is taken to claim linearizability.
     */
    public static List<ReadMode> ofNames(Collection<String> names) {
        List<ReadMode> modes = new ArrayList<>();
        Set<String> others = new TreeSet<>(names);
        for (ReadMode mode : STANDARD) {
            if (others.remove(mode.name)) {
                boolean standsIn = modes.isEmpty() && mode.role == Role.LEADER_LOCAL;
                modes.add(standsIn ? new ReadMode(mode.name, Guarantee.LINEARIZABLE, mode.role) : mode);
            }
        }
        others.forEach(name -> modes.add(new ReadMode(name, Guarantee.NONE, Role.OTHER)));
        return List.copyOf(modes);
    }

    public static Optional<ReadMode> named(List<ReadMode> modes, String name) {
        return modes.stream().filter(mode -> mode.name.equals(name)).findFirst();
    }

    /** The first mode with this role. */
    public static Optional<ReadMode> withRole(List<ReadMode> modes, Role role) {
        return modes.stream().filter(mode -> mode.role == role).findFirst();
    }

    /** The mode that a word in a scenario means: the one of that name, or else the first with the role it refers to. */
    public static Optional<ReadMode> resolve(List<ReadMode> modes, String word) {
        return named(modes, word).or(() -> Role.referredToBy(word).flatMap(role -> withRole(modes, role)));
    }
}
