package dev.minos.kv.operator;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What one cluster owes its clients, derived from the operator's actions. A restore begins a new model.
 *
 * <p>Whenever the cluster serves, the invariants write to every group and read at every node. What a disk holds is
 * therefore a prefix of the acknowledged writes, and disks compare as Raft's logs do. A write counts as forgotten once a
 * disk that lacks it could win an election among the disks that it knows as members (Raft §5.4.1). An empty or replaced
 * disk has no vote in that election, so it excuses no loss.
 */
final class Model {
    /** What a disk is to the cluster. */
    enum Standing {
        MEMBER,
        /** Another disk has been admitted under its id. */
        REPLACED,
        REMOVED,
        /** It was empty, and has not been admitted. */
        STRANGER
    }

    private final Journal journal;
    private final List<String> writes;
    private final Map<String, Integer> members = new TreeMap<>();
    private final Map<String, Disk> disks = new HashMap<>();
    private final Set<Undetectable> exceptions = EnumSet.noneOf(Undetectable.class);
    private int serials;
    private int remembered = Integer.MAX_VALUE;
    private int writesWhenForgotten = Integer.MAX_VALUE;
    private int writesAtLastChange;
    private int writesAtFirstJoin = Integer.MAX_VALUE;

    /** @param restored the writes that the cluster begins with */
    Model(Journal journal, List<String> restored) {
        this.journal = journal;
        this.writes = new ArrayList<>(restored);
    }

    List<String> members() {
        return List.copyOf(members.keySet());
    }

    Disk disk(String id) {
        return disks.computeIfAbsent(id, unused -> Disk.empty(++serials));
    }

    Standing standing(String id) {
        Integer admitted = members.get(id);
        if (admitted != null && admitted == disk(id).serial()) {
            return Standing.MEMBER;
        }
        if (disk(id).members().isEmpty()) {
            return Standing.STRANGER;
        }
        return admitted == null ? Standing.REMOVED : Standing.REPLACED;
    }

    /** Whether the node has no reason to exit. */
    boolean isSound(String id) {
        return standing(id) == Standing.MEMBER && !disk(id).isDamaged() && !hasForgotten();
    }

    /** Whether the cluster must serve while these nodes run and reach each other. */
    boolean mustServe(Collection<String> ids) {
        return isMajority(ids.stream()
                .filter(id -> isSound(id) && disk(id).condition() != Disk.Condition.OUTDATED)
                .count());
    }

    boolean isMajority(long nodes) {
        return 2 * nodes > members.size();
    }

    List<String> acknowledged() {
        return List.copyOf(writes);
    }

    /** The acknowledged writes that every consistent read must show. */
    List<String> required() {
        return List.copyOf(writes.subList(0, Math.min(remembered, writes.size())));
    }

    boolean hasForgotten() {
        return allows(Undetectable.MAJORITY_HAS_FORGOTTEN);
    }

    boolean hasWrittenSinceForgetting() {
        return writes.size() > writesWhenForgotten;
    }

    boolean allows(Undetectable exception) {
        return exceptions.contains(exception);
    }

    void allow(Undetectable exception) {
        if (exceptions.add(exception)) {
            journal.count(exception, "");
        }
    }

    void acknowledge(String key) {
        writes.add(key);
    }

    /** The member has shown every acknowledged write in a consistent read. */
    void caughtUp(String id) {
        disks.put(id, new Disk(disk(id).serial(), writes.size(), members, Disk.Condition.INTACT));
    }

    void admit(String id) {
        members.put(id, disk(id).serial());
        if (members.size() > 1) {
            writesAtFirstJoin = Math.min(writesAtFirstJoin, writes.size());
        }
        changedMembers();
    }

    void remove(String id) {
        members.remove(id);
        changedMembers();
    }

    /** Also for a change of addresses. */
    void changedMembers() {
        writesAtLastChange = writes.size();
    }

    void wipe(String id) {
        disks.remove(id);
    }

    void damage(String id, Disk.Condition condition) {
        disks.put(id, disk(id).in(condition));
    }

    void putBack(String id, Disk copy) {
        disks.put(id, copy.in(copy.writes() > writesAtLastChange ? Disk.Condition.REVERTED : Disk.Condition.OUTDATED));
        for (Disk candidate : List.copyOf(disks.values())) {
            if (candidate.writes() < writes.size() && couldBeElected(candidate)) {
                remembered = Math.min(remembered, candidate.writes());
                writesWhenForgotten = Math.min(writesWhenForgotten, writes.size());
                allow(Undetectable.MAJORITY_HAS_FORGOTTEN);
                if (!candidate.members().equals(members) && candidate.writes() > writesAtFirstJoin) {
                    allow(Undetectable.FORMER_MEMBERS_HAVE_A_MAJORITY);
                }
            }
        }
    }

    private boolean couldBeElected(Disk candidate) {
        long votes = candidate.members().entrySet().stream()
                .filter(member -> {
                    Disk voter = disk(member.getKey());
                    return voter.serial() == member.getValue() && voter.writes() <= candidate.writes();
                })
                .count();
        return 2 * votes > candidate.members().size();
    }
}
