package dev.minos.kv.operator;

import static dev.minos.kv.operator.Story.pick;

import dev.minos.kv.operator.Host.Crash;
import dev.minos.kv.operator.Machine.Flags;
import dev.minos.kv.operator.Step.Change;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Founds a cluster and takes random steps, between which members go down and return, and held messages arrive. */
final class Episode {
    private static final int STEPS = 5;

    /** More entries than a purge leaves in the log. */
    private static final int BACKLOG_WRITES = 120;

    enum Event {
        MEMBER_IS_ABSENT,
        ABSENT_MEMBER_IS_NEEDED,
        LATE_MESSAGES_ARRIVE,
        JOIN_IS_CANCELLED,
        SNAPSHOT_IS_PASSED_ON
    }

    final Fleet fleet;
    final Writes writes;
    final Promises promises;
    final Journal journal;
    final Crash crash;

    /** How many steps the absent member has missed. */
    private int missed;

    /** The node that last needed a snapshot. */
    private @Nullable Host receiver;

    Episode(Fleet fleet, Writes writes, Journal journal, Crash crash) {
        this.fleet = fleet;
        this.writes = writes;
        this.promises = new Promises(fleet, writes, journal);
        this.journal = journal;
        this.crash = crash;
    }

    void play(int founders, Random seeds) throws IOException, InterruptedException {
        found(founders, new Random(seeds.nextLong()));
        for (int i = 0; i < STEPS; i++) {
            // Each part has its own source, so that the nodes' timing cannot shift the draws of later ones.
            varyAbsence(new Random(seeds.nextLong()));
            Random random = new Random(seeds.nextLong());
            take(Step.draw(possibleChanges(), random), random);
            if (seeds.nextInt(4) == 0) {
                deliverHeld();
            }
        }
        deliverHeld();
        endAbsence(new Random(seeds.nextLong()));
        if (crash == Crash.POWER_FAILURE && receiver != null && fleet.members().contains(receiver)) {
            passOn(receiver, new Random(seeds.nextLong()));
        }
        promises.replicasAreEqual();
    }

    /** A node serves from its store, so damage to its snapshot shows only when it has to send it. */
    private void passOn(Host source, Random random) throws IOException, InterruptedException {
        journal.count(Event.SNAPSHOT_IS_PASSED_ON, "by " + source);
        fleet.crash(List.of(source), crash);
        fleet.start(source);
        promises.clusterIsWhole();
        promises.await(source + " to lead", Order.toLead(source, fleet, journal)::press);
        promises.writesResume();
        take(Step.PLAIN_JOIN, random);
    }

    private void found(int founders, Random random) throws IOException {
        for (int i = 0; i < founders; i++) {
            fleet.beginAdding(fleet.newHost());
        }
        fleet.finishChange();
        for (Host host : fleet.members()) {
            host.flags = founders == 1 ? Flags.ALONE : Flags.PEERS;
            host.peers = fleet.members();
            fleet.start(host);
        }
        for (Host host : fleet.members()) {
            promises.await(host + " to found the cluster", host::isHealthy);
            // For its next start, as the guide advises.
            host.flags = pick(List.of(host.flags, Flags.JOIN), random);
        }
        writeBacklog(1500);
    }

    private List<Change> possibleChanges() {
        return Step.possible(
                fleet.members().size(),
                absent().isPresent() ? 1 : 0,
                fleet.formerMembers().size());
    }

    private void take(Step step, Random random) throws IOException, InterruptedException {
        Host subject = subject(step.change(), random);
        journal.count(step.change(), "of " + subject + " in " + fleet.members() + ": " + step);
        new Attempt(this, step, subject, random).run();
        if (step.source() == Step.Source.SNAPSHOT) {
            receiver = subject;
        }
        promises.clusterIsWhole();
    }

    private Host subject(Change change, Random random) throws IOException {
        return switch (change) {
            case JOIN_BY_FLAG, JOIN_BY_REQUEST -> fleet.newHost();
            case REJOIN_EMPTY, REJOIN_WITH_OLD_DISK -> pick(fleet.formerMembers(), random);
            case REMOVE_FOLLOWER, CATCH_UP -> follower(random);
            case REMOVE_LEADER -> promises.leader();
            case REMOVE_ABSENT -> absent().orElseThrow();
        };
    }

    private Host follower(Random random) {
        return pick(Fleet.without(fleet.runningMembers(), promises.leader()), random);
    }

    private Optional<Host> absent() {
        return fleet.members().stream().filter(host -> !host.isRunning()).findFirst();
    }

    private void varyAbsence(Random random) throws IOException, InterruptedException {
        if (absent().isPresent()) {
            // Mostly long enough for a replacement, which takes two steps.
            if (random.nextInt(5) < (++missed < 2 ? 1 : 4)) {
                endAbsence(random);
            }
        } else if (fleet.members().size() >= 3 && random.nextBoolean()) {
            missed = 0;
            Host host = pick(fleet.members(), random);
            journal.count(Event.MEMBER_IS_ABSENT, host.id);
            fleet.crash(List.of(host), crash);
            promises.writesResume();
        }
    }

    /** Any majority must do, so another member mostly fails before the absent one can learn what it has missed. */
    private void endAbsence(Random random) throws IOException, InterruptedException {
        Optional<Host> absent = absent();
        if (absent.isEmpty()) {
            return;
        }
        if (random.nextInt(5) > 0) {
            List<Host> oldestFirst = fleet.runningMembers();
            Host other = random.nextBoolean() ? oldestFirst.get(0) : pick(oldestFirst, random);
            journal.count(Event.ABSENT_MEMBER_IS_NEEDED, absent.get().id);
            fleet.crash(List.of(other), crash);
            fleet.start(absent.get());
            promises.clusterIsWhole();
            fleet.start(other);
        } else {
            fleet.start(absent.get());
        }
        promises.clusterIsWhole();
    }

    private void deliverHeld() {
        for (Host host : fleet.running()) {
            long bytes = host.link.deliverHeld();
            if (bytes > 0) {
                journal.count(Event.LATE_MESSAGES_ARRIVE, "at " + host + ", " + bytes + " bytes");
                promises.clusterIsWhole();
            }
        }
    }

    void writeBacklog(int valueBytes) {
        AtomicInteger left = new AtomicInteger(BACKLOG_WRITES);
        promises.await("a backlog of writes", () -> {
            Host leader = promises.leader();
            while (left.get() > 0 && writes.write(leader, valueBytes)) {
                left.decrementAndGet();
            }
            return left.get() == 0;
        });
    }

    /** Leaves the running members without the beginning of their logs. */
    void purge() {
        for (Host host : fleet.runningMembers()) {
            promises.await("a snapshot at " + host, () -> host.succeeds("POST", "/snapshot?purge=true", null));
        }
    }
}
