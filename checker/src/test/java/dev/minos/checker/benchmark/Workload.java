package dev.minos.checker.benchmark;

import dev.minos.checker.benchmark.Simulation.Shape;
import java.util.List;
import java.util.function.Function;

/** A built-in model with one kind of history. */
record Workload(String name, String model, Function<Shape, SimulatedObject> object) {
    static final Workload BASELINE = new Workload("kv", shape -> Registers.unique(100, List.of("read", "write")));

    static final List<Workload> ALL = List.of(
            BASELINE,
            new Workload("register", shape -> Registers.unique(1, List.of("read", "write"))),
            new Workload("cas-register", Registers::ofFiveValues),
            new Workload("kv-append", shape -> Registers.unique(100, Registers.APPENDS)),
            new Workload("multi-register", shape -> Transactions.ofRegisters(100, Long.MAX_VALUE)),
            new Workload("multi-register-repeated", "multi-register", shape -> Transactions.ofRegisters(3, 5)),
            new Workload("mutex", shape -> new Mutex()),
            new Workload("counter", shape -> new Counter(1)),
            new Workload("counter-unequal", "counter", shape -> new Counter(5)),
            new Workload("add-and-get", shape -> new ReturningCounter(true, 1)),
            new Workload("get-and-add", shape -> new ReturningCounter(false, 5)),
            new Workload("set", GrowingSet::new),
            new Workload("mutable-set", shape -> new MutableSet()),
            new Workload("queue", shape -> new Queue(Long.MAX_VALUE)),
            new Workload("queue-repeated", "queue", shape -> new Queue(1_000)),
            new Workload("total-queue", shape -> new Queue(Long.MAX_VALUE)),
            new Workload("set-full", GrowingSet::new),
            new Workload("set-final", GrowingSet::new),
            new Workload("counter-bounds", shape -> new Counter(5)),
            new Workload("counter-final", shape -> new Counter(5)),
            new Workload("unique-ids", shape -> new Ids()),
            new Workload("kafka", shape -> new Logs()),
            new Workload("list-append", shape -> Transactions.ofLists()),
            new Workload("rw-register", shape -> Transactions.ofRegisters(100, Long.MAX_VALUE)),
            new Workload("bank", shape -> new Accounts()));

    Workload(String model, Function<Shape, SimulatedObject> object) {
        this(model, model, object);
    }
}
