package dev.minos.kv.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.Restore;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import dev.minos.kv.operator.Machine.Flags;
import dev.minos.kv.operator.Model.Standing;
import dev.minos.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The actions. Each changes the site and the model, and then checks the invariants. An action that is impossible at the
 * moment does nothing, so they can be drawn in any order. One that needs a stopped node stops it first.
 */
@SuppressWarnings("NullAway.Init") // by found()
final class Operator {
    enum Action {
        FOUND_WITH_PEERS,
        FOUND_ALONE,
        WRITE,
        STOP,
        START,
        CUT_OFF,
        HEAL,
        WIPE,
        UNMOUNT,
        LOSE_FILES,
        SAVE,
        PUT_BACK,
        START_COPY,
        MOVE,
        REMOVE,
        JOIN,
        JOIN_UNDER_USED_ID,
        BACK_UP,
        BACK_UP_SURVIVOR,
        RESTORE,
        RESTORE_ONE
    }

    enum Loss {
        ONE_FILE,
        FILES_OF_A_GROUP,
        DIRECTORY_OF_A_GROUP,
        FILES_OF_ALL_GROUPS
    }

    private record Copy(Path directory, Disk disk) {}

    private record Backup(Path file, List<String> writes) {}

    private final Site site;
    private final Journal journal;
    private final Map<String, Copy> saved = new HashMap<>();
    private final Set<String> identities = new HashSet<>();
    private final Set<String> usedIds = new HashSet<>();
    private @Nullable Backup backup;
    private Model model;
    private Invariants invariants;

    Operator(Site site, Journal journal) {
        this.site = site;
        this.journal = journal;
    }

    List<String> members() {
        return model.members();
    }

    boolean serves() {
        return model.mustServe(site.connectedIds());
    }

    /** Starts n1 alone, or three peers. If a backup has been taken, they are restored from it and replace the cluster. */
    void found(Flags flags) throws IOException {
        journal.count(flags == Flags.PEERS ? Action.FOUND_WITH_PEERS : Action.FOUND_ALONE, "");
        site.close();
        site.heal();
        saved.clear();
        usedIds.clear();
        for (Machine machine : site.machines()) {
            Volumes.delete(machine.data);
            machine.flags = Flags.JOIN;
        }
        model = new Model(journal, backup == null ? List.of() : backup.writes());
        for (String id : flags == Flags.PEERS ? Site.PEERS : List.of("n1")) {
            Machine machine = site.machine(id);
            restoreBackup(machine);
            machine.flags = flags;
            site.launch(machine, List.of());
            model.admit(id);
            usedIds.add(id);
        }
        String identity = Await.value(
                () -> "n1 to name its cluster",
                Duration.ofSeconds(60),
                () -> site.machine("n1").identity().orElse(null));
        assertTrue(identities.add(identity), "the restored cluster has the identity of an earlier one");
        invariants = new Invariants(site, model, journal, identity);
        invariants.check();
    }

    private void restoreBackup(Machine machine) throws IOException {
        if (backup != null) {
            journal.count(Action.RESTORE, machine.id);
            try (InputStream in = Files.newInputStream(backup.file())) {
                Restore.run(in, "the backup", machine.data, machine.id);
            }
        }
    }

    /** Mistakes a restore, which founds another cluster, for the repair of one member. */
    void restoreOne(String id) throws IOException {
        Machine machine = site.machine(id);
        if (machine.flags == Flags.ALONE) {
            model.allow(Undetectable.FOUNDER_IS_RESTORED);
        } else {
            wipe(id);
            journal.count(Action.RESTORE_ONE, id);
            restoreBackup(machine);
        }
    }

    void backUp() throws IOException {
        if (serves()) {
            Machine source = servingMembers().get(0);
            journal.count(Action.BACK_UP, source.id);
            backup = takeBackup(source, Level.CONSISTENT);
        }
    }

    /** Without a quorum, a member that was never harmed still has every write that it has shown. */
    void backUpSurvivor() throws IOException {
        for (Machine source : servingMembers()) {
            if (model.disk(source.id).condition() == Disk.Condition.INTACT) {
                journal.count(Action.BACK_UP_SURVIVOR, source.id);
                backup = takeBackup(source, Level.STALE);
            }
        }
    }

    private Backup takeBackup(Machine source, Level level) throws IOException {
        Path file = site.newPath("backup");
        try (KvClient client = KvClient.connect("http://" + source.http)) {
            client.cluster().backup(file, level);
        }
        List<String> all = model.acknowledged();
        return new Backup(
                file,
                level == Level.STALE ? all.subList(0, model.disk(source.id).writes()) : all);
    }

    private List<Machine> servingMembers() {
        return site.connected().stream().filter(one -> model.isSound(one.id)).toList();
    }

    void write(int times) {
        if (serves()) {
            journal.count(Action.WRITE, times + " keys to each group");
            for (int i = 0; i < times; i++) {
                invariants.writeToEveryGroup(servingMembers().get(0));
            }
            invariants.check();
        }
    }

    void stop(String id) {
        if (site.machine(id).isRunning()) {
            journal.count(Action.STOP, id);
            site.machine(id).stop();
        }
        invariants.check();
    }

    /** A node that would change the members by starting is left to {@link #join}. */
    void start(String id) {
        Machine machine = site.machine(id);
        if (machine.isRunning() || (machine.flags == Flags.JOIN && !members().contains(id))) {
            return;
        }
        heal();
        if (model.standing(id) == Standing.STRANGER) {
            prepareForStranger(machine);
        }
        journal.count(Action.START, id + " (" + machine.flags + ", " + model.standing(id) + ")");
        site.launch(machine, members());
        Situation.whenStarting(machine, site, model).forEach(reached -> journal.count(reached, id));
        boolean mayWait = model.standing(id) == Standing.STRANGER && machine.flags != Flags.ALONE;
        invariants.await(
                id + " to start or exit",
                () -> !machine.isRunning()
                        || (mayWait ? machine.listens() : machine.status().isPresent()));
        invariants.checkArrival();
    }

    /** The record beside the directory would make the node wait. Without it, the cluster's own defences are tested. */
    private static void forgetFormerDisks(Path data) {
        try {
            Files.deleteIfExists(data.resolveSibling("." + data.getFileName() + ".minos-disks"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void prepareForStranger(Machine machine) {
        forgetFormerDisks(machine.data);
        if (machine.flags != Flags.PEERS) {
            // An empty node that joins an empty founder makes a second established cluster, which rightly ignores
            // calls.
            stopAllButMembers();
        }
        long emptyPeers = Site.PEERS.stream()
                .filter(id -> site.machine(id).flags == Flags.PEERS && model.standing(id) == Standing.STRANGER)
                .count();
        if (machine.flags == Flags.ALONE && !(serves() && members().contains(machine.id))) {
            model.allow(Undetectable.FOUNDER_IS_NOT_CALLED);
        } else if (2 * emptyPeers > Site.PEERS.size()) {
            model.allow(Undetectable.MOST_PEERS_ARE_EMPTY);
        }
    }

    private void stopAllButMembers() {
        site.machines().stream()
                .filter(one -> one.isRunning() && model.standing(one.id) != Standing.MEMBER)
                .forEach(one -> stop(one.id));
    }

    /** Writes to a majority that has forgotten, which cannot know that. Any other node must serve with it, or exit. */
    void writeAfterForgetting(int times) {
        invariants.await(
                "every node to be healthy or exit",
                () -> site.connected().stream().allMatch(Machine::isHealthy));
        assertTrue(model.isMajority(site.connected().size()), "a minority has stopped a majority that served");
        journal.count(Action.WRITE, times + " keys to each group");
        for (int i = 0; i < times; i++) {
            invariants.writeToEveryGroup(site.connected().get(0));
        }
        invariants.checkArrival();
    }

    void cutOff(String id) {
        heal();
        if (site.machine(id).isRunning() && model.isSound(id) && members().size() > 1) {
            journal.count(Action.CUT_OFF, id);
            site.cut(site.machine(id));
            invariants.check();
        }
    }

    void heal() {
        site.cutOff().ifPresent(machine -> {
            journal.count(Action.HEAL, machine.id);
            site.heal();
            invariants.checkArrival();
        });
    }

    void wipe(String id) throws IOException {
        stop(id);
        journal.count(Action.WIPE, id);
        Volumes.delete(site.machine(id).data);
        model.wipe(id);
    }

    /** Takes the directory away from a node that serves. */
    void unmount(String id) throws IOException {
        Machine machine = site.machine(id);
        if (serves() && servingMembers().contains(machine)) {
            journal.count(Action.UNMOUNT, id);
            Files.move(machine.data, site.newPath("unmounted"));
            awaitExit(machine, "its directory has vanished", 65);
            model.wipe(id);
            wipe(id);
        }
    }

    private void awaitExit(Machine machine, String why, int code) {
        Await.until(machine + " to exit, since " + why, () -> !machine.isRunning());
        invariants.judgeExit(machine, machine.takeExit().orElseThrow(), Set.of(code));
    }

    /** @param choice selects the file or the group */
    void loseFiles(String id, Loss loss, int choice) throws IOException {
        Path data = site.machine(id).data;
        if (model.standing(id) == Standing.STRANGER || model.disk(id).isDamaged()) {
            return;
        }
        stop(id);
        List<Path> paths = switch (loss) {
            case ONE_FILE -> Volumes.files(data);
            case FILES_OF_A_GROUP, DIRECTORY_OF_A_GROUP -> Volumes.groups(data);
            case FILES_OF_ALL_GROUPS -> List.of(data.resolve("raft"));
        };
        Path path = paths.get(choice % paths.size());
        journal.count(Action.LOSE_FILES, id + " " + loss + " " + data.relativize(path));
        if (loss == Loss.DIRECTORY_OF_A_GROUP) {
            Volumes.delete(path);
        } else {
            Volumes.deleteFiles(path);
        }
        model.damage(id, loss == Loss.ONE_FILE ? Disk.Condition.LACKS_A_FILE : Disk.Condition.LACKS_A_GROUP);
    }

    /** The node keeps running. */
    void save(String id) {
        if (model.standing(id) != Standing.STRANGER) {
            journal.count(Action.SAVE, id);
            Copy copy = new Copy(site.newPath("saved"), model.disk(id));
            Volumes.snapshot(site.machine(id).data, copy.directory());
            saved.put(id, copy);
            invariants.check();
        }
    }

    void putBack(String id) {
        Copy copy = saved.get(id);
        if (copy != null) {
            stop(id);
            journal.count(Action.PUT_BACK, id);
            Volumes.snapshot(copy.directory(), site.machine(id).data);
            model.putBack(id, copy.disk());
        }
    }

    /** Starts a copy of a member's directory at other addresses, while the member runs. */
    void startCopy(String id) {
        if (members().size() == 1) {
            model.allow(Undetectable.ONLY_NODE_IS_COPIED);
        } else if (serves() && servingMembers().contains(site.machine(id))) {
            journal.count(Action.START_COPY, id);
            Machine copy = copyOf(site.machine(id));
            site.launch(copy, members());
            awaitExit(copy, "its original runs", 69);
            invariants.check();
        }
    }

    /** The same after the member has stopped. The manual asks for a leader meanwhile, and for one move at a time. */
    void move(String id) {
        // A later replacement under its id would be called at the address that --peers names, as the manual says.
        boolean hasPeers = site.machines().stream().anyMatch(one -> one.flags == Flags.PEERS);
        if (!hasPeers
                && members().contains(id)
                && members().size() > 2
                && servingMembers().size() == members().size()) {
            stopAllButMembers();
            stop(id);
            journal.count(Action.MOVE, id);
            site.install(copyOf(site.machine(id)));
            model.changedMembers();
            start(id);
        }
    }

    private Machine copyOf(Machine original) {
        Machine copy = site.build(original.id);
        copy.flags = original.flags;
        Volumes.snapshot(original.data, copy.data);
        return copy;
    }

    void remove(String id) {
        heal();
        List<Machine> others =
                servingMembers().stream().filter(one -> !one.id.equals(id)).toList();
        if (serves() && members().contains(id) && 2 * others.size() > members().size() - 1) {
            // One that waits with --join would take the id as soon as it is free.
            stopAllButMembers();
            journal.count(Action.REMOVE, id);
            boolean isTold = servingMembers().contains(site.machine(id));
            model.remove(id);
            invariants.await(
                    "the removal of " + id,
                    () -> others.get(0)
                            .request("POST", "/remove", "{\"id\":\"" + id + "\"}")
                            .isPresent());
            if (isTold) {
                invariants.await(
                        id + " to exit, since it was removed",
                        () -> !site.machine(id).isRunning());
            }
            stop(id);
        }
    }

    /** With an empty disk. */
    void join(String id) throws IOException {
        heal();
        if (serves() && !members().contains(id)) {
            stopAllButMembers();
            journal.count(usedIds.add(id) ? Action.JOIN : Action.JOIN_UNDER_USED_ID, id);
            Machine machine = site.machine(id);
            Volumes.delete(machine.data);
            model.wipe(id);
            machine.flags = Flags.JOIN;
            site.launch(machine, servingMembers().stream().map(one -> one.id).toList());
            model.admit(id);
            invariants.await(id + " to join", machine::hasJoined);
            invariants.check();
        }
    }

    /** Follows the manual until three sound members serve. Without a quorum, that takes a backup, of a survivor if there is one. */
    void repair(Flags ofRestoredCluster) throws IOException {
        journal.note("repair");
        heal();
        members().stream().filter(id -> model.standing(id) == Standing.MEMBER).forEach(this::start);
        if (!serves()) {
            backUpSurvivor();
            found(ofRestoredCluster);
        }
        for (String id : members()) {
            if (!servingMembers().contains(site.machine(id)) || !Site.PEERS.contains(id)) {
                remove(id);
            }
        }
        for (String id : Site.PEERS) {
            join(id);
        }
    }
}
