package dev.minos.search.generate;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.system.internal.spi.Range;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How requests must arrive for some faults to meet them. It applies to every built-in workload. */
public enum TrafficProfile {
    USUAL(1),
    /** Clients that give up early, and so notice the end of a failover at once. */
    IMPATIENT(1),
    /**
     * Many slow clients, so that some still have a request to send while the others wait for a node that is away. A
     * deposed leader thus collects a long tail, and a new one has work at once.
     */
    SPREAD(0.3),
    /** Many writes, which begin well before the first fault. */
    FILLING(1),
    /** A single lost write must show, so keys are mostly written once, or else read before they are written again. */
    LASTING(0.7),
    /**
     * Every episode has identical traffic, so that the disk calls recur: one writer at each node, which writes each key
     * once.
     */
    TOUR(1),
    /** Requests for the same keys arrive together, for a moment. */
    BURST(3),
    /** Requests for the same keys arrive together, for long enough to meet a rare race. */
    DENSE(6);

    private static final OperationKind WRITE = OperationKind.of("write");
    private static final OperationKind READ = OperationKind.of("read");
    private static final OperationKind STRONG = READ.inMode("consistent");

    /** The factor that scales the usual rates of a workload other than registers. */
    private final double factor;

    TrafficProfile(double factor) {
        this.factor = factor;
    }

    /** Returns whether its clients take all the processor time that they can get. */
    public boolean saturates() {
        return this == BURST || this == DENSE;
    }

    /** Returns the length of an episode that has no faults. */
    Duration time() {
        return Duration.ofSeconds(this == DENSE ? 6 : this == BURST || this == USUAL ? 1 : 3);
    }

    /** Returns whether {@link DataChoices} leaves this key as the clients have it. */
    boolean keeps(String key) {
        return this == IMPATIENT
                || WorkloadReader.GROUP_KEYS.contains(key)
                || (this == BURST && !key.equals("keys"))
                || (this != USUAL && key.equals("racing-cas"));
    }

    /** Returns the part of a declared range in which this traffic keeps its aim. */
    Range narrowed(Range range, Pairs.Kind kind) {
        String key = range.key();
        boolean ofRegisters = kind == Pairs.Kind.REGISTERS;
        if (key.equals("keys") && kind != Pairs.Kind.OTHER) {
            // With few keys, later writes hide what was lost. With many, no read meets the few newer writes.
            return switch (this) {
                case BURST -> ofRegisters ? new Range(key, 2, 2, 2) : new Range(key, 4, 4, 4);
                case DENSE -> new Range(key, range.least(), 4, 12);
                case SPREAD -> ofRegisters ? new Range(key, 4, 24, 60) : new Range(key, 4, 8, 24);
                case FILLING, LASTING -> ofRegisters ? new Range(key, 30, 200, 300) : range;
                default -> range;
            };
        }
        return switch (key) {
            case Data.WRITES_PER_KEY ->
                this == DENSE
                        ? new Range(key, 1, 3, 32)
                        : this == LASTING && ofRegisters ? new Range(key, 1, 1, 1) : range;
            // The shorter transactions are, the more commits and snapshots can race.
            case Data.MAX_STEPS -> this == DENSE ? new Range(key, 2, 4, 16) : range;
            // A compare-and-set often writes nothing.
            case "cas" -> this == USUAL || this == DENSE ? range : new Range(key, 0, 20, 30);
            // A node that lags must also miss deletes, which a transfer of state easily forgets.
            case "delete" -> this == FILLING || this == SPREAD ? new Range(key, 10, 20, 40) : range;
            default -> range;
        };
    }

    /** @param usual the clients as their source has drawn them */
    List<ClientGroup> groups(Workload usual, DrawContext context) {
        if (!usual.kind().isOfRegisters()) {
            boolean racesCommits = this == DENSE && Pairs.Kind.of(usual.kind().word()) == Pairs.Kind.TRANSACTIONS;
            int crowd = this == SPREAD ? 2 : racesCommits ? 3 : 1;
            return Workloads.crowded(Workloads.scaled(usual.groups(), factor), crowd);
        }
        int nodes = context.size();
        int count = Math.max(3, nodes);
        Map<OperationKind, Integer> mixed = usual.groups().get(0).mix();
        Map<OperationKind, Integer> writes = Map.of(WRITE, 1);
        Map<OperationKind, Integer> racing =
                Map.of(WRITE, 3, OperationKind.of("cas"), 4, OperationKind.of("delete"), 1, STRONG, 4);
        Map<OperationKind, Integer> reads = Map.of(STRONG, 1);
        ClientGroup weak = new ClientGroup(
                count, saturates() ? 20 : 10, Map.of(READ.inMode("default"), 1, READ.inMode("stale"), 1));
        return switch (this) {
            case USUAL, IMPATIENT -> usual.groups();
            case SPREAD -> {
                int few = nodes > 3 ? 1 : 2;
                List<Integer> perNode = context.profile().isHeavy() ? List.of(few) : List.of(few, 2 * few);
                int writers = nodes * context.choices().leastTried("writers", perNode, Decay.MILD);
                // The clients of a group send at the same moments, so the rates have no common divisor.
                yield List.of(
                        new ClientGroup(writers, 13, mixed),
                        new ClientGroup(writers, 7, mixed),
                        new ClientGroup(writers, 5, writes),
                        new ClientGroup(writers, 3, writes),
                        // A deposed leader that lingers should get more reads.
                        new ClientGroup(nodes, context.cluster().isRelaxed() ? 61 : 23, reads),
                        new ClientGroup(2 * nodes, 11, reads),
                        weak);
            }
            case FILLING ->
                Stream.concat(usual.groups().stream(), Stream.of(new ClientGroup(3 * count, 37, writes)))
                        .toList();
            case LASTING ->
                List.of(
                        new ClientGroup(2 * count, 17, writes),
                        new ClientGroup(count, 11, mixed),
                        new ClientGroup(count, 53, reads),
                        weak);
            case TOUR ->
                List.of(
                        new ClientGroup(nodes, Math.floorDiv(100, nodes), writes),
                        new ClientGroup(nodes, Math.floorDiv(50, nodes), reads),
                        new ClientGroup(nodes, 15, weak.mix()));
            // These clients run in closed loops, since clients with a rate rarely meet.
            case BURST, DENSE ->
                List.of(
                        new ClientGroup(2 * count, 0, racing),
                        new ClientGroup(2 * count, 0, Map.of(OperationKind.of("racing-cas"), 9, WRITE, 1)),
                        new ClientGroup(count, 0, reads),
                        weak);
        };
    }
}
