package dev.minos.search.generate;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.WorkloadReader;
import dev.minos.search.generate.SearchParameters.Decay;
import dev.minos.system.internal.spi.Range;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Draws the number and the rate of clients from their declared ranges, unless the faults need certain traffic. */
record ClientChoices(DrawContext context, Strategy.Draft draft) {
    /** Under faults, more requests per second would starve the nodes that restart, or leave too long a history. */
    private static final int MOST_REQUESTS = 600;

    private static final int LONGEST_CLOSED_LOOP_MILLIS = 10_000;

    /** The first three reach both ends of both ranges. */
    private enum Crowd {
        ONE,
        MANY,
        IDLE,
        ANY
    }

    boolean isFree() {
        return !draft.waitsForManyWrites()
                && (draft.traffic() == TrafficProfile.USUAL || draft.traffic() == TrafficProfile.LASTING);
    }

    /** Returns the groups of a workload that has the store to itself. */
    List<ClientGroup> alone(Workload usual) {
        Choices choices = context.choices();
        Map<String, Range> ranges = WorkloadReader.ranges(usual.kind());
        Range count = Objects.requireNonNull(ranges.get("count"));
        Range rate = Objects.requireNonNull(ranges.get("rate"));
        if (draft.traffic() == TrafficProfile.DENSE
                && Pairs.Kind.of(usual.kind().word()) == Pairs.Kind.TRANSACTIONS) {
            // Only clients with a rate also run at the weaker isolation levels.
            return choices.either("closed loop", Decay.SLIGHT)
                    ? groups(usual, count.usual(), rate.most())
                    : usual.groups();
        } else if (!isFree()) {
            return usual.groups();
        }
        boolean needsWork = draft.traffic() == TrafficProfile.LASTING
                || draft.steps().stream()
                        .anyMatch(
                                step -> step.trigger() != null && step.trigger().event() == Trigger.Event.FILE);
        List<Crowd> crowds = Choices.preferring(List.of(Crowd.values()), crowd -> crowd != Crowd.IDLE || !needsWork);
        return switch (choices.leastTried(
                draft.steps().isEmpty() ? "clients" : "clients under faults", crowds, Crowd::name, crowd -> 1)) {
            case ONE -> groups(usual, count.least(), rate.most());
            case MANY -> groups(usual, count.most(), rate.most());
            case IDLE -> groups(usual, count.least(), rate.least());
            case ANY ->
                groups(usual, (int) choices.between(count.least(), count.usual()), (int)
                        choices.between(rate.usual(), rate.most()));
        };
    }

    private List<ClientGroup> groups(Workload usual, int count, int wanted) {
        // Some stores serve at one node only, so each node keeps a client.
        int clients = Math.max(count, context.size());
        boolean isBounded =
                !draft.steps().isEmpty() && (count > 1 || context.cost(draft.steps()) > LONGEST_CLOSED_LOOP_MILLIS);
        int bounded = isBounded ? Math.min(wanted, MOST_REQUESTS / (clients + 1)) : wanted;
        int rate = bounded == WorkloadReader.CLOSED_LOOP ? 0 : bounded;
        // A client that waits out a fault in a write would never try a read, but a node that is down refuses at once.
        boolean mixes = count == 1
                && wanted > WorkloadReader.RATE.least()
                && usual.kind().conflict(usual.operations()) == null
                && draft.steps().stream()
                        .allMatch(step -> FaultKind.of(step.fault()).impact().restartsNodes());
        Map<OperationKind, Integer> mix = writes(usual);
        int writes = mix.values().stream().mapToInt(weight -> weight).sum();
        int readers = Math.min(clients, Math.max(8, context.size()));
        List<ClientGroup> groups = observers(usual, readers, Math.min(bounded, WorkloadReader.RATE.usual()));
        if (mixes) {
            groups.forEach(group -> group.mix().keySet().forEach(read -> mix.put(read, (writes + 1) / 2)));
            groups.clear();
        }
        groups.add(0, new ClientGroup(clients, rate, mix));
        return groups;
    }

    /** Sometimes leaves only the reads that a verdict needs, because a read may repair what a fault has damaged. */
    List<ClientGroup> withRareReads(Workload usual) {
        boolean suits = isFree()
                && usual.kind().isOfRegisters()
                && usual.groups().size() > 1
                && draft.steps().stream()
                        .noneMatch(step -> FaultKind.of(step.fault()).impact().isOnLinks());
        if (!suits || context.choices().either("usual reads", Decay.MILD)) {
            return usual.groups();
        }
        ClientGroup writers = usual.groups().get(0);
        List<ClientGroup> groups = observers(usual, context.size(), WorkloadReader.RATE.least());
        groups.add(0, new ClientGroup(writers.clients(), writers.rate(), writes(usual)));
        return groups;
    }

    private static Map<OperationKind, Integer> writes(Workload usual) {
        Map<OperationKind, Integer> mix = new HashMap<>(usual.groups().get(0).mix());
        mix.keySet().removeIf(operation -> observes(usual, operation));
        return mix;
    }

    private static List<ClientGroup> observers(Workload usual, int clients, int rate) {
        return new ArrayList<>(usual.operations().stream()
                .filter(operation -> observes(usual, operation))
                .map(operation -> new ClientGroup(clients, operation.mode() == null ? 0 : rate, Map.of(operation, 1)))
                .toList());
    }

    private static boolean observes(Workload workload, OperationKind operation) {
        return operation.is("watch")
                || (operation.mode() != null && !workload.kind().writes(operation.name()));
    }
}
