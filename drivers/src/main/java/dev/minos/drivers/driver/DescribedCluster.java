package dev.minos.drivers.driver;

import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Preflight;
import dev.minos.drivers.preflight.Probeable;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.system.internal.spi.StartLimit;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.system.internal.spi.UnexplainedResponses;
import dev.minos.system.internal.spi.WriteModes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The part of a system that follows from its file and driver. An implementation adds how the nodes run and fail. */
public interface DescribedCluster
        extends SystemUnderTest, Probeable, WriteModes, StartLimit, StoreTraits.Source, Secrets.Source {
    /** Not API. */
    StoreAccess access();

    @Override
    default boolean preflight(Preflight.Listener listener, BooleanSupplier stopped)
            throws DescriptionMismatchException {
        return new DescribedTarget(access(), this, stopped).preflight(listener, Preflight.Time.REAL);
    }

    @Override
    default Duration startWithin(Duration usual) {
        return access().description().startWithin(usual);
    }

    @Override
    default Secrets secrets() {
        return access().description().secrets();
    }

    @Override
    default String name() {
        return access().description().name();
    }

    @Override
    default List<ReadMode> readModes() {
        return access().description().readModes();
    }

    @Override
    default List<Mode> writeModes() {
        return access().writeModes().stream().map(WriteMode::declared).toList();
    }

    @Override
    default Set<Capability> capabilities() {
        return access().description().capabilities();
    }

    @Override
    default StoreTraits traits() {
        return access().traits();
    }

    @Override
    default boolean showsReplicas() {
        return ReadMode.withRole(readModes(), ReadMode.Role.NODE_LOCAL).isPresent();
    }

    @Override
    default List<UnexplainedResponses> unexplained() {
        return access().unexplained().list().stream()
                .map(one -> new UnexplainedResponses(
                        one.request(), one.status(), one.count(), access().masked(one.example())))
                .toList();
    }

    @Override
    default SystemClient client(String node, Duration timeout) {
        return access().client(this, node, timeout, access().unexplained());
    }

    @Override
    default EventStream watch(String node, String prefix, String cursor, Duration patience) throws IOException {
        return access().connector().watch(node, prefix, cursor, patience);
    }
}
