package dev.minos.kv.operator;

import static dev.minos.kv.operator.Story.pick;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One change of a cluster, and the bad luck that it meets. Its <i>subject</i> is the node that joins, leaves or catches up.
 *
 * @param source from which the subject catches up
 * @param bytesPerSecond of the subject's link
 * @param moment at which the victim crashes
 */
record Step(Change change, Source source, int bytesPerSecond, Hold hold, Moment moment, Victim victim) {
    static final Step PLAIN_JOIN =
            new Step(Change.JOIN_BY_FLAG, Source.LOG, Link.WIDE, Hold.NO_MESSAGE, Moment.DONE, Victim.NOBODY);

    private static final int MOST_MEMBERS = 4;

    enum Change {
        JOIN_BY_FLAG,
        JOIN_BY_REQUEST,
        /** Under a used id, with {@code --join}. */
        REJOIN_EMPTY,
        REJOIN_WITH_OLD_DISK,
        REMOVE_FOLLOWER,
        REMOVE_LEADER,
        REMOVE_ABSENT,
        /** A member crashes, misses writes, and returns. */
        CATCH_UP;

        boolean isRemoval() {
            return this == REMOVE_FOLLOWER || this == REMOVE_LEADER || this == REMOVE_ABSENT;
        }
    }

    enum Source {
        LOG,
        SNAPSHOT
    }

    /** What a link holds back until after later steps. */
    enum Hold {
        NO_MESSAGE,
        /** What one node is sent on its open connections, from the step's moment on. */
        ANY_MESSAGES,
        SNAPSHOT_CHUNK
    }

    /** A short phase can pass between two polls, and the crash then comes a little later. */
    enum Moment {
        /** The subject listens, or its removal has been requested. */
        BEGUN,
        /** The leader shows the join. */
        CONTACTED,
        TRANSFERRING,
        SNAPSHOT_INSTALLED,
        HANDED_OVER,
        /** A node lists the new members. */
        COMMITTING,
        DONE
    }

    enum Victim {
        NOBODY,
        SUBJECT,
        LEADER,
        BYSTANDER,
        EVERYBODY
    }

    /**
     * The changes that leave a majority running.
     *
     * @param absent how many of the members are down, 0 or 1
     * @param former how many ids are used and free
     */
    static List<Change> possible(int members, int absent, int former) {
        List<Change> changes = new ArrayList<>();
        if (members < MOST_MEMBERS) {
            changes.addAll(List.of(Change.JOIN_BY_FLAG, Change.JOIN_BY_REQUEST));
            // Twice, because few steps have the chance.
            for (int i = 0; i < 2 && former > 0; i++) {
                changes.addAll(List.of(Change.REJOIN_EMPTY, Change.REJOIN_WITH_OLD_DISK));
            }
        }
        if (2 * (members - 1 - absent) > members - 1) {
            changes.addAll(List.of(Change.REMOVE_FOLLOWER, Change.REMOVE_LEADER));
        }
        if (absent > 0) {
            changes.add(Change.REMOVE_ABSENT);
        } else if (members >= 3) {
            changes.addAll(List.of(Change.CATCH_UP, Change.CATCH_UP));
        }
        return changes;
    }

    static Step draw(List<Change> changes, Random random) {
        Change change = pick(changes, random);
        Source source = change.isRemoval() ? Source.LOG : pick(List.of(Source.values()), random);
        int rate = change.isRemoval() ? Link.WIDE : pick(List.of(50_000, 200_000, 1_000_000, Link.WIDE), random);
        Hold worst = source == Source.SNAPSHOT ? Hold.SNAPSHOT_CHUNK : Hold.NO_MESSAGE;
        Hold hold = pick(List.of(Hold.NO_MESSAGE, Hold.ANY_MESSAGES, worst, worst), random);
        List<Victim> victims = new ArrayList<>(List.of(Victim.values()));
        victims.addAll(List.of(Victim.SUBJECT, Victim.SUBJECT, Victim.LEADER));
        return new Step(change, source, rate, hold, pick(moments(change, source), random), pick(victims, random));
    }

    private static List<Moment> moments(Change change, Source source) {
        List<Moment> moments = new ArrayList<>(List.of(Moment.BEGUN, Moment.DONE));
        if (change == Change.REMOVE_LEADER) {
            moments.add(Moment.HANDED_OVER);
        }
        if (!change.isRemoval()) {
            moments.add(Moment.TRANSFERRING);
        }
        if (source == Source.SNAPSHOT) {
            moments.addAll(List.of(Moment.SNAPSHOT_INSTALLED, Moment.SNAPSHOT_INSTALLED));
        }
        if (change != Change.CATCH_UP) {
            moments.addAll(List.of(Moment.COMMITTING, Moment.COMMITTING));
        }
        if (change != Change.CATCH_UP && !change.isRemoval()) {
            moments.add(Moment.CONTACTED);
        }
        return moments;
    }

    boolean isUndisturbed() {
        return victim == Victim.NOBODY && hold == Hold.NO_MESSAGE;
    }

    @Override
    public String toString() {
        String link = bytesPerSecond == Link.WIDE ? "" : " at " + bytesPerSecond / 1000 + " kB/s";
        return (change.isRemoval() ? "" : "from the " + source + link + ", ")
                + "holding %s, striking %s when %s".formatted(hold, victim, moment);
    }
}
