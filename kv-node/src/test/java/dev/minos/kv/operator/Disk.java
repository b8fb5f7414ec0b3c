package dev.minos.kv.operator;

import java.util.Map;

/**
 * What the test knows of a data directory.
 *
 * @param serial tells it from the other disks of its id; a copy has the serial of its original
 * @param writes it holds at least this many of the acknowledged writes, from the first one on
 * @param members the serials of the members when it last served; empty if the cluster never admitted it
 */
record Disk(int serial, int writes, Map<String, Integer> members, Condition condition) {
    enum Condition {
        INTACT,
        /** An older copy was put back. */
        REVERTED,
        /** The same, and the copy has other members or addresses, so it may not accept the present candidates. */
        OUTDATED,
        /** It has lost a file, which a node may be able to rebuild. */
        LACKS_A_FILE,
        LACKS_A_GROUP
    }

    Disk {
        members = Map.copyOf(members);
    }

    static Disk empty(int serial) {
        return new Disk(serial, 0, Map.of(), Condition.INTACT);
    }

    boolean isDamaged() {
        return condition == Condition.LACKS_A_FILE || condition == Condition.LACKS_A_GROUP;
    }

    /** Only serving again repairs a disk, so a lesser condition does not replace a graver one. */
    Disk in(Condition other) {
        return other.compareTo(condition) > 0 ? new Disk(serial, writes, members, other) : this;
    }
}
