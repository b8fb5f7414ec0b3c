package dev.minos.kv.operator;

import dev.minos.kv.operator.Model.Standing;
import java.util.List;
import java.util.stream.Stream;

/** The states that the test exists to reach. They are recognized in the {@link Model}, whichever story led to them. */
enum Situation {
    /** A replaced disk runs beside a member that lacks writes. They are a majority of the ids, and no other node runs. */
    REPLACED_DISK_COULD_VOTE,
    /** A majority has forgotten writes and has taken new ones, and a member that has the old ones starts. */
    SURVIVOR_MEETS_REVERTED_MAJORITY,
    /** The founder of several members has lost the files of a group, and starts while the others are down. */
    FOUNDER_WITHOUT_FILES_IS_ALONE,
    /** The only node of a cluster has lost the files of one of its groups, and starts. */
    ONLY_NODE_LACKS_A_GROUP,
    /** A node without peers starts on an empty disk while its cluster has a leader. */
    WIPED_FOUNDER_IS_CALLED,
    /** A member that was put back to an older copy of its disk has caught up. */
    REVERTED_MEMBER_CATCHES_UP;

    /** The situations that arise because this machine has just been launched. */
    static List<Situation> whenStarting(Machine machine, Site site, Model model) {
        return Stream.of(values())
                .filter(situation -> situation.arises(machine, site, model))
                .toList();
    }

    private boolean arises(Machine machine, Site site, Model model) {
        List<String> others = site.connectedIds().stream()
                .filter(id -> !id.equals(machine.id))
                .toList();
        Disk disk = model.disk(machine.id);
        boolean isFounder =
                machine.flags == Machine.Flags.ALONE && model.members().contains(machine.id);
        boolean lacksGroup = isFounder && disk.condition() == Disk.Condition.LACKS_A_GROUP;
        return switch (this) {
            case REPLACED_DISK_COULD_VOTE ->
                model.standing(machine.id) == Standing.REPLACED
                        && model.isMajority(others.size() + 1)
                        && others.stream()
                                .allMatch(id -> model.isSound(id)
                                        && model.disk(id).writes()
                                                < model.required().size());
            case SURVIVOR_MEETS_REVERTED_MAJORITY ->
                model.hasWrittenSinceForgetting()
                        && model.standing(machine.id) == Standing.MEMBER
                        && model.isMajority(others.size())
                        && others.stream().allMatch(id -> model.disk(id).writes() < disk.writes());
            case FOUNDER_WITHOUT_FILES_IS_ALONE -> lacksGroup && model.members().size() > 1 && others.isEmpty();
            case ONLY_NODE_LACKS_A_GROUP -> lacksGroup && model.members().size() == 1 && site.groups > 1;
            case WIPED_FOUNDER_IS_CALLED ->
                isFounder && model.standing(machine.id) == Standing.STRANGER && model.mustServe(others);
            case REVERTED_MEMBER_CATCHES_UP -> false; // The invariants see it.
        };
    }
}
