package dev.minos.kv.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.kv.fixture.NodeRun;
import dev.minos.kv.operator.Model.Standing;
import dev.minos.kv.raft.KeyGroups;
import dev.minos.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Holds the nodes of one cluster to its {@link Model}, by writing and reading at each of them. */
final class Invariants {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Several elections long. A slow machine can only make the test miss a node that serves wrongly after this time. */
    private static final Duration CHANCE = Duration.ofSeconds(4);

    private static final Pattern STACK_TRACE = Pattern.compile("\\bat [\\w.$/]+\\(\\w+\\.java:\\d+\\)");

    private final Site site;
    private final Model model;
    private final Journal journal;
    private final String identity;
    private int keys;

    Invariants(Site site, Model model, Journal journal, String identity) {
        this.site = site;
        this.model = model;
        this.journal = journal;
        this.identity = identity;
    }

    /** After any action. If a majority of sound members runs, all of them must serve, and the wrong disks must exit. */
    void check() {
        judgeExits();
        if (model.mustServe(site.connectedIds())) {
            for (Machine machine : site.connected()) {
                if (model.standing(machine.id) == Standing.MEMBER) {
                    await(machine + " to be healthy", () -> machine.isHealthy() || !machine.isRunning());
                } else if (isCalledAndWrong(machine)) {
                    await(machine + " to exit, since a leader calls it", () -> !machine.isRunning());
                }
            }
            writeAndRead();
        }
    }

    /** After a node has appeared. Without a quorum, a disk that is not as the cluster left it gets a chance to do harm. */
    void checkArrival() {
        if (model.mustServe(site.connectedIds())) {
            check();
            return;
        }
        long began = System.nanoTime();
        await("the nodes to settle", () -> System.nanoTime() - began > CHANCE.toNanos() || isSettled());
        writeAndRead();
    }

    private boolean isSettled() {
        List<Machine> running = site.connected();
        return running.stream()
                        .allMatch(one ->
                                model.isSound(one.id) && model.disk(one.id).condition() != Disk.Condition.OUTDATED)
                || running.stream().allMatch(Machine::isHealthy);
    }

    /** An empty disk with {@code --peers} or {@code --join} may wait instead, because it serves nothing. */
    private boolean isCalledAndWrong(Machine machine) {
        return model.members().contains(machine.id)
                && (model.standing(machine.id) == Standing.REPLACED || machine.flags == Machine.Flags.ALONE);
    }

    /** Fails early if a node exits without a reason. */
    void await(String what, BooleanSupplier condition) {
        Await.until(() -> what + statuses(), PATIENCE, () -> {
            boolean holds = condition.getAsBoolean();
            judgeExits();
            return holds;
        });
    }

    private String statuses() {
        StringBuilder all = new StringBuilder();
        site.machines().forEach(one -> one.status().ifPresent(status -> all.append("\n" + status)));
        return all.toString();
    }

    private void judgeExits() {
        for (Machine machine : site.machines()) {
            machine.takeExit().ifPresent(exit -> {
                boolean wasRemoved = Set.of(Standing.REMOVED, Standing.REPLACED).contains(model.standing(machine.id));
                judgeExit(machine, exit, wasRemoved ? Set.of(0, 65, 69) : Set.of(65, 69));
                assertFalse(model.isSound(machine.id), machine + " is a member with an intact disk, but exited");
            });
        }
    }

    /** The exit code must be one that the manual gives for this case, and a failure must have a message. */
    void judgeExit(Machine machine, NodeRun exit, Set<Integer> codes) {
        String told = machine + " exited with " + exit.exitCode() + ": " + exit.output();
        journal.note(told);
        assertTrue(codes.contains(exit.exitCode()), "the code is none of " + codes + ": " + told);
        assertTrue(exit.exitCode() == 0 || !exit.output().isBlank(), "no message: " + told);
        assertFalse(STACK_TRACE.matcher(exit.output()).find(), "a stack trace: " + told);
    }

    private void writeAndRead() {
        List<Machine> serving = site.connected().stream().filter(this::serves).toList();
        Set<String> fresh = new HashSet<>();
        serving.forEach(machine -> fresh.addAll(writeToEveryGroup(machine)));
        Map<Machine, Set<String>> reads = read(serving);
        reads.forEach((machine, seen) -> checkRead(machine, seen, fresh));
        if (disagree(reads) && !model.allows(Undetectable.FORMER_MEMBERS_HAVE_A_MAJORITY)) {
            // Only after a majority has forgotten. One side must stop, which it does when the other's leader calls it.
            await("healthy nodes to agree:" + lacking(reads), () -> !disagree(read(serving)));
        }
        judgeExits();
    }

    private static boolean disagree(Map<Machine, Set<String>> reads) {
        return Set.copyOf(reads.values()).size() > 1;
    }

    /** Whether it is healthy, and of this cluster. */
    private boolean serves(Machine machine) {
        if (isObliged(machine) || machine.isHealthy()) {
            Optional<String> its = attempt(machine, "name its cluster", machine::identity);
            boolean isOurs = its.equals(Optional.of(identity));
            boolean mayBeForeign = model.standing(machine.id) == Standing.STRANGER
                    && (model.allows(Undetectable.FOUNDER_IS_NOT_CALLED)
                            || model.allows(Undetectable.MOST_PEERS_ARE_EMPTY));
            assertTrue(isOurs || its.isEmpty() || mayBeForeign, machine + " serves another cluster");
            return isOurs;
        }
        return false;
    }

    private boolean isObliged(Machine machine) {
        return model.isSound(machine.id) && model.mustServe(site.connectedIds());
    }

    /** Repeats a request at a node that must serve. Any other node may refuse it. */
    private <T> Optional<T> attempt(Machine machine, String what, Supplier<Optional<T>> request) {
        if (!isObliged(machine)) {
            return request.get();
        }
        List<T> result = new ArrayList<>();
        await(machine + " to " + what, () -> request.get().map(result::add).orElse(false));
        return Optional.of(result.get(0));
    }

    /** Returns the keys that were acknowledged. No key is written twice, so a loss cannot be hidden. */
    List<String> writeToEveryGroup(Machine machine) {
        List<String> acknowledged = new ArrayList<>();
        for (int group = 0; group < site.groups; group++) {
            String key = newKey(group);
            if (attempt(machine, "write " + key, () -> machine.request("PUT", "/key/" + key, "x"))
                    .isPresent()) {
                model.acknowledge(key);
                acknowledged.add(key);
            }
        }
        return acknowledged;
    }

    /** The identity keeps it apart from the keys of a backup. */
    private String newKey(int group) {
        String key;
        do {
            key = identity.substring(0, 4) + "-" + ++keys;
        } while (new KeyGroups(site.groups).of(key.getBytes(UTF_8)) != group);
        return key;
    }

    /** The acknowledged keys that each node shows. An indeterminate write may take effect between two reads. */
    private Map<Machine, Set<String>> read(List<Machine> machines) {
        Map<Machine, Set<String>> reads = new LinkedHashMap<>();
        for (Machine machine : machines) {
            attempt(machine, "read", () -> machine.json("/key?prefix=&limit=1000&level=consistent"))
                    .ifPresent(page -> reads.put(machine, acknowledgedKeys(page)));
        }
        return reads;
    }

    private Set<String> acknowledgedKeys(JsonNode page) {
        assertFalse(page.path("more").asBoolean(), "the episode has written more than one page of keys");
        Set<String> seen = new HashSet<>();
        page.path("keys").forEach(entry -> seen.add(entry.path("key").asText()));
        seen.retainAll(Set.copyOf(model.acknowledged()));
        return seen;
    }

    private void checkRead(Machine machine, Set<String> seen, Set<String> fresh) {
        List<String> lost = without(model.required(), seen);
        assertTrue(
                lost.stream().noneMatch(fresh::contains),
                () -> "two clusters take writes under one identity: " + machine + " lacks " + summary(lost));
        assertTrue(lost.isEmpty(), () -> "acknowledged writes are lost: " + machine + " lacks " + summary(lost));
        if (!model.hasForgotten()) {
            Standing standing = model.standing(machine.id);
            assertTrue(standing == Standing.MEMBER, machine + " serves on a disk that is " + standing);
            if (model.disk(machine.id).condition() == Disk.Condition.REVERTED) {
                journal.count(Situation.REVERTED_MEMBER_CATCHES_UP, machine.id);
            }
            model.caughtUp(machine.id);
        }
    }

    private String lacking(Map<Machine, Set<String>> reads) {
        StringBuilder all = new StringBuilder();
        reads.forEach((machine, seen) ->
                all.append("\n" + machine + " lacks " + summary(without(model.acknowledged(), seen))));
        return all.toString();
    }

    private static List<String> without(List<String> keys, Collection<String> others) {
        return keys.stream().filter(key -> !others.contains(key)).toList();
    }

    private static String summary(List<String> keys) {
        return keys.isEmpty()
                ? "no key"
                : keys.size() + " keys, from " + keys.get(0) + " to " + keys.get(keys.size() - 1);
    }
}
