package dev.minos.drivers.driver;

import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.drivers.preflight.Preflight;
import dev.minos.drivers.preflight.ProbeTarget;
import dev.minos.drivers.startup.LoggedException;
import dev.minos.fault.RaftControl;
import dev.minos.history.Outcome;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.host.LoggedErrors;
import dev.minos.system.internal.spi.TraitNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A described cluster as the preflight's target.
 *
 * @param stopped whether the user has stopped the command
 */
public record DescribedTarget(StoreAccess store, SystemUnderTest system, BooleanSupplier stopped)
        implements ProbeTarget {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    public boolean preflight(Preflight.Listener listener, Preflight.Time time) throws DescriptionMismatchException {
        store.driver().review(listener);
        try {
            return Preflight.run(this, listener, time);
        } catch (DescriptionMismatchException e) {
            StringBuilder logged = new StringBuilder();
            for (String node : system.isExternal() ? List.<String>of() : system.nodes()) {
                Path home = system.cluster().process(node).log().resolveSibling("");
                logged.append(store.nodes().masked(LoggedErrors.of(node, home)));
                LoggedException.of(node, home, system.logRules()).ifPresent(text -> logged.append("\n  " + text));
            }
            throw new DescriptionMismatchException(e.getMessage() + logged);
        }
    }

    @Override
    public List<String> nodes() {
        List<String> nodes = new ArrayList<>(system.nodes());
        String leader = system.capabilities().contains(Capability.LEADER)
                ? system.cluster().leader()
                : null;
        if (leader != null && nodes.remove(leader)) {
            nodes.add(0, leader);
        }
        return nodes;
    }

    @Override
    public List<ReadMode> modes() {
        return store.driver().modes();
    }

    @Override
    public List<String> writeModes() {
        return store.writeModes().stream().map(mode -> mode.declared().name()).toList();
    }

    @Override
    public boolean creates() {
        return store.driver().creates() && !isLeftOut(Capability.CAS);
    }

    @Override
    public Set<Capability> capabilities() {
        Stream<Capability> promised = system.capabilities().stream()
                .filter(capability -> capability.name().startsWith(TraitNames.EXACTLY_ONCE.name()));
        return Stream.concat(store.driver().capabilities().stream(), promised)
                .filter(capability -> !isLeftOut(capability))
                .collect(Collectors.toSet());
    }

    /** Whether the file describes a request, but its key {@code capabilities} omits it. */
    private boolean isLeftOut(Capability capability) {
        return store.driver().capabilities().contains(capability)
                && !store.description().capabilities().contains(capability);
    }

    @Override
    public EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        return store.connector().watch(node, prefix, cursor, patience);
    }

    @Override
    public @Nullable RaftControl membership() {
        return isLeftOut(Capability.MEMBERSHIP) ? null : system.cluster().raft();
    }

    @Override
    public boolean isReady() {
        return system.isReady();
    }

    @Override
    public Exchange send(String node, Request request) {
        Exchange own = sendTo(node, request);
        // A node may refuse the keys of another.
        return isRefusal(own.reply()) && system.capabilities().contains(Capability.SHARDED)
                ? system.nodes().stream()
                        .filter(other -> !other.equals(node))
                        .map(other -> sendTo(other, request))
                        .filter(other -> !isRefusal(other.reply()))
                        .findFirst()
                        .orElse(own)
                : own;
    }

    private static boolean isRefusal(Reply reply) {
        return reply.outcome() == Outcome.FAIL && !reply.decided();
    }

    private Exchange sendTo(String node, Request request) {
        try (DriverClient client = store.client(system, node, TIMEOUT, new UnexplainedTally())) {
            return client.exchange(request);
        }
    }

    @Override
    public boolean isAborted() {
        return stopped.getAsBoolean() || !system.crashes().isEmpty() || system.loss() != null;
    }
}
