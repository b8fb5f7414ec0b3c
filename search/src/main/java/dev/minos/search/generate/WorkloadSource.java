package dev.minos.search.generate;

import dev.minos.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Draws the clients of an episode. */
public interface WorkloadSource {
    String REGISTERS = "registers";
    String LOG = "log";
    String WATCH = "watch";
    List<String> TRANSACTIONS = List.of("list-append", "rw-register", "bank");

    /**
     * A scenario whose workload and expectations are used; its faults, times and node options are not.
     *
     * @param failover the usual time without service after the loss of a node, in milliseconds
     */
    Scenario draw(int nodes, long failover, Choices choices);

    /**
     * By name. They use the standard read modes, which {@code Fitting} maps to a system's own.
     *
     * @param catalogue finds a built-in scenario by its name
     */
    static Map<String, WorkloadSource> builtIn(Function<String, Optional<Scenario>> catalogue) {
        Map<String, WorkloadSource> all = new LinkedHashMap<>();
        all.put(REGISTERS, Workloads::registers);
        for (String name : List.of(
                "list-append", "rw-register", "bank", "counter", "set", "lock", WATCH, "pages", "retries", LOG)) {
            all.put(
                    name,
                    (nodes, failover, choices) ->
                            Workloads.varied(catalogue.apply(name).orElseThrow(), nodes, failover, choices));
        }
        return all;
    }
}
