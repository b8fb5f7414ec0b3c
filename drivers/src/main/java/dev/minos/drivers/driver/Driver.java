package dev.minos.drivers.driver;

import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Preflight;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.Port;
import dev.minos.system.ReadMode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The part of a system file that says how to speak to the store. Immutable. */
public interface Driver {
    /** Strongest first. */
    List<ReadMode> modes();

    /** What its requests provide, and {@link Capability#LEADER} if its status names the leader. */
    Set<Capability> capabilities();

    /** What a mode claims for transactions, where that differs from its claim for single keys. */
    default Map<String, Guarantee> transactionClaims() {
        return Map.of();
    }

    /** The requests that go to the node whose status says that it leads. */
    default Routing routing() {
        return Routing.NONE;
    }

    /** Whether every node but the first needs {@link Connector#join}. */
    default boolean joins() {
        return false;
    }

    /** Whether a CAS may expect that the key is absent. */
    default boolean creates() {
        return false;
    }

    /** The placeholders of a node that its templates pass on to the store. */
    default Set<String> placeholders() {
        return Set.of();
    }

    /** Whether its clients are certain to connect to this port, the first client port. */
    default boolean connectsTo(Port port) {
        return true;
    }

    /** A sentence that says what this machine lacks to run the clients; null if nothing. */
    default @Nullable String obstacle() {
        return null;
    }

    /** The part of the preflight that needs no cluster: mistakes that a healthy store does not reveal. */
    default void review(Preflight.Listener listener) throws DescriptionMismatchException {}

    /** For one cluster, whose nodes need not run yet. */
    Connector connect(Nodes nodes);

    /** Returns the names of the writes whose requests carry their {@link RequestNumbers}. */
    default Set<String> repeatableWrites() {
        return Set.of();
    }
}
