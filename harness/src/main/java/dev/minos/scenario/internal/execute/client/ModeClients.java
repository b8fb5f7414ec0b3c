package dev.minos.scenario.internal.execute.client;

import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each read mode clients of its own, at the same nodes, so that a request that hangs in one mode, or a write that
 * hangs, does not keep another mode from being tried.
 *
 * <p>A group that both writes and reads stays as it is. Its reads belong to its sessions: a CAS expects what was read,
 * and read-your-writes cannot be violated by a client that never writes.
 */
public final class ModeClients {
    /** The operations per second of an added client, which are enough to time an outage and add little load. */
    private static final int ADDED_RATE = 10;

    private ModeClients() {}

    /**
     * Returns the workload with separate clients for each read mode. The method is idempotent. A workload with one read
     * mode has nothing to compare, and is returned unchanged.
     */
    public static Workload separate(Workload workload, int nodes) {
        if (workload.readModes().size() < 2) {
            return workload;
        }
        int spread = workload.groups().stream()
                .filter(group -> group.mix().keySet().stream().anyMatch(operation -> operation.mode() != null))
                .mapToInt(group -> Math.min(nodes, group.clients()))
                .max()
                .orElseThrow();
        List<ClientGroup> groups = new ArrayList<>();
        workload.groups().forEach(group -> groups.addAll(split(group, workload, nodes)));
        for (String mode : workload.readModes()) {
            if (groups.stream()
                    .noneMatch(group -> group.clients() >= spread && group.mix().equals(part(group, mode)))) {
                Map<OperationKind, Integer> mix = new HashMap<>();
                groups.forEach(group -> mix.putAll(part(group, mode)));
                groups.add(new ClientGroup(spread, ADDED_RATE, mix));
            }
        }
        return workload.withGroups(groups);
    }

    /**
     * Splits a group into one for each mode, at the same nodes. The parts divide the rate or, in a closed loop, the
     * clients.
     */
    private static List<ClientGroup> split(ClientGroup group, Workload workload, int nodes) {
        if (group.mix().keySet().stream().anyMatch(operation -> operation.mode() == null)) {
            return List.of(group);
        }
        List<ClientGroup> parts = new ArrayList<>();
        for (String mode : workload.readModes()) {
            Map<OperationKind, Integer> mix = part(group, mode);
            if (!mix.isEmpty()) {
                double share = weight(mix) / weight(group.mix());
                int clients = Math.max(Math.min(nodes, group.clients()), (int) Math.ceil(group.clients() * share));
                double rate = Math.min(group.rate(), Math.ceil(group.rate() * share));
                parts.add(
                        group.rate() == 0
                                ? new ClientGroup(clients, 0, mix)
                                : new ClientGroup(group.clients(), rate, mix));
            }
        }
        return parts;
    }

    private static Map<OperationKind, Integer> part(ClientGroup group, String mode) {
        Map<OperationKind, Integer> mix = new HashMap<>(group.mix());
        mix.keySet().removeIf(operation -> !mode.equals(operation.mode()));
        return mix;
    }

    private static double weight(Map<OperationKind, Integer> mix) {
        return mix.values().stream().mapToDouble(Integer::doubleValue).sum();
    }
}
