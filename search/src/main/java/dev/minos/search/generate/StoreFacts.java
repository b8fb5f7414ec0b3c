package dev.minos.search.generate;

import java.util.List;

/** What the engine has found out about the store, besides its times. It belongs to one thread at a time. */
public final class StoreFacts {
    /** The values of clients are short until a probe has found how large the store lets them be. */
    public enum Values {
        SHORT,
        BEING_PROBED,
        PADDED
    }

    private List<String> services = List.of();
    private Values values = Values.SHORT;

    /** Returns the services that ran beside the nodes of the latest cluster. */
    public List<String> services() {
        return services;
    }

    public Values values() {
        return values;
    }

    public void started(List<String> running) {
        services = List.copyOf(running);
    }

    public void valuesAre(Values now) {
        values = now;
    }
}
