package dev.minos.kv.operator;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The machines of one episode, their command lines and the network between them. */
final class Site implements AutoCloseable {
    final int groups;
    private final Path directory;
    private final List<String> options;
    private final Map<String, Machine> machines = new TreeMap<>();
    private final List<Machine> built = new ArrayList<>();
    private @Nullable Machine cutOff;
    private int paths;

    /** The ids in {@code --peers}. */
    static final List<String> PEERS = List.of("n1", "n2", "n3");

    Site(Path directory, int groups, int snapshotEvery) {
        this.directory = directory;
        this.groups = groups;
        this.options = List.of(
                "--groups=" + groups, "--snapshot-every=" + snapshotEvery, "--segment-bytes=65536", "--cache=16MiB");
    }

    Path newPath(String name) {
        return directory.resolve(name + "-" + ++paths);
    }

    Machine machine(String id) {
        return machines.computeIfAbsent(id, this::build);
    }

    /** A machine at new addresses, which is not part of the site until it is {@linkplain #install installed}. */
    Machine build(String id) {
        Machine machine = new Machine(id, newPath(id));
        built.add(machine);
        return machine;
    }

    void install(Machine machine) {
        machines.put(machine.id, machine);
    }

    List<Machine> machines() {
        return List.copyOf(machines.values());
    }

    /** The nodes that run and are not cut off. */
    List<Machine> connected() {
        return machines().stream()
                .filter(machine -> machine.isRunning() && !machine.equals(cutOff))
                .toList();
    }

    List<String> connectedIds() {
        return connected().stream().map(machine -> machine.id).toList();
    }

    /** @param members the nodes that {@code --join} names */
    void launch(Machine machine, List<String> members) {
        List<String> all = new ArrayList<>(options);
        if (machine.flags == Machine.Flags.PEERS) {
            all.add(PEERS.stream()
                    .map(this::machine)
                    .map(peer -> peer.id + "=" + peer.raft + "/" + peer.http)
                    .collect(joining(",", "--peers=", "")));
        } else if (machine.flags == Machine.Flags.JOIN) {
            // The only member that is left names itself, which it ignores as a member.
            all.add(members.stream()
                    .filter(id -> !id.equals(machine.id) || members.size() == 1)
                    .map(id -> machine(id).http)
                    .collect(joining(",", "--join=", "")));
        }
        machine.launch(all);
    }

    Optional<Machine> cutOff() {
        return Optional.ofNullable(cutOff);
    }

    /** Fails the Raft messages to and from the machine. The rules are in the running nodes, so heal before a start. */
    void cut(Machine machine) {
        cutOff = machine;
        machine.refuse(List.copyOf(machines.keySet()));
        connected().forEach(other -> other.refuse(List.of(machine.id)));
    }

    void heal() {
        cutOff = null;
        machines().forEach(Machine::refuseNothing);
    }

    @Override
    public void close() {
        // In parallel, so that no leader waits to hand over to a node that is about to stop.
        built.forEach(Machine::terminate);
        built.forEach(Machine::stop);
        built.forEach(Machine::takeExit);
    }
}
