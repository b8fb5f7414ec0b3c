package dev.minos.cli.bench;

import java.io.IOException;

/** One interface of a running cluster, through which a benchmark sends the requests of a service registry. */
interface RegistryApi extends AutoCloseable {
    String VALUE = "v".repeat(128);

    enum Request {
        PUT,
        LINEARIZABLE_READ,
        /** It compares one key and writes another. */
        TRANSACTION,
        LEASE_GRANT,
        /** Each client renews a lease of its own. */
        LEASE_RENEWAL,
        /** Each client puts a key of its own, and waits until its watch has delivered that change. */
        WATCHED_PUT
    }

    String name();

    Session open(Request request, String node) throws IOException;

    @Override
    default void close() {}
}
