package dev.minos.search;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All that a search knows of the store and of the place where it runs. */
public interface SearchedSystem {
    /** Returns the factory of the store's clusters. */
    Systems systems();

    /** Returns the numbers of nodes to try, the most usual first. */
    List<Integer> sizes();

    /**
     * Returns whether Minos carries the messages of the nodes, whose names then count from {@code n0} instead of
     * {@code n1}.
     */
    boolean carriesMessages();

    StoreTraits traits();

    default Set<Capability> capabilities() {
        return traits().capabilities();
    }

    /** Returns the store's own promises, together with those that the user holds it to. */
    default Promises promises() {
        return traits().promises();
    }

    /** Returns the services beside the nodes that take part in choosing a leader, by their names in faults. */
    List<String> services();

    /** Returns the store's administrative operations, each aimed at the role that its node must have. */
    default List<AdminFault> operations() {
        return List.of();
    }

    /** Returns whether the healing of this operation runs an undo. */
    default boolean undoes(AdminFault operation) {
        return false;
    }

    /** Returns the build that {@link #fitted} gives to an episode with upgrades; empty if there is none. */
    default String secondBuild() {
        return "";
    }

    /** Returns the names of the store's node options. */
    Set<String> options();

    default boolean takesElectionTimeout() {
        return options().stream().anyMatch(option -> option.startsWith("election-timeout"));
    }

    /** Returns the shortest election timeout that the store has by default; empty if it is not declared. */
    Optional<Duration> electionTimeout();

    /** Returns the unit to which the store rounds an election timeout up, or zero if it takes any value. */
    default Duration tick() {
        return Duration.ZERO;
    }

    /** Reads a scenario file that was written for this system. */
    Scenario read(Path file) throws IOException;

    /**
     * Returns the scenario with this system's read modes, and without what the system lacks.
     *
     * @throws UnfitException if nothing worth running is left
     */
    Scenario fitted(Scenario scenario);

    /** Returns why this fault cannot be injected into the system, or null if it can. */
    @Nullable
    String obstacle(Fault fault);

    /** Returns why the system cannot show this event, or null if it can. */
    @Nullable
    String obstacle(Trigger trigger);

    /** Thrown if a scenario does not fit the system. The message says what the system lacks. */
    final class UnfitException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient Set<Promises.Hazard> hazards;

        public UnfitException(String message) {
            this(message, Set.of());
        }

        /** @param hazards the hazards that the scenario needs and the store does not promise to survive */
        public UnfitException(String message, Set<Promises.Hazard> hazards) {
            super(message);
            this.hazards = Set.copyOf(hazards);
        }

        Set<Promises.Hazard> hazards() {
            return hazards;
        }
    }
}
