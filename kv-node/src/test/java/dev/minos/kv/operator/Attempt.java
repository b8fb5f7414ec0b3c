package dev.minos.kv.operator;

import static dev.minos.kv.operator.Story.pick;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.operator.Machine.Flags;
import dev.minos.kv.operator.Step.Change;
import dev.minos.kv.operator.Step.Hold;
import dev.minos.kv.operator.Step.Moment;
import dev.minos.kv.operator.Step.Source;
import dev.minos.kv.operator.Step.Victim;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** Takes one {@link Step}: begins its change, strikes at its moment, restarts the victims, and sees the change through. */
final class Attempt {
    /** A node replaces a silent connection after two seconds, and waits three for a reply. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    /** More than greetings and heartbeats. */
    private static final int TRANSFER_BYTES = 30_000;

    /** On a wider link, a whole backlog can be on its way twice before the first reply arrives. */
    private static final int NARROW_BYTES_PER_SECOND = 200_000;

    /** For the heartbeats of a whole step. */
    private static final int SPARE_BYTES = 100_000;

    private final Episode episode;
    private final Fleet fleet;
    private final Promises promises;
    private final Journal journal;
    private final Step step;
    private final Host subject;
    private final Host leader;
    private final Host bystander;
    private final Host heldAt;
    private final boolean restartsAtOnce;
    private final boolean prefersToCancel;
    private final long carriedBefore;
    private final long installedBefore;
    private final long storedBefore;
    private final long logBytesBefore;
    private final long termBefore;

    Attempt(Episode episode, Step step, Host subject, Random random) {
        this.episode = episode;
        this.fleet = episode.fleet;
        this.promises = episode.promises;
        this.journal = episode.journal;
        this.step = step;
        this.subject = subject;
        this.restartsAtOnce = random.nextInt(3) == 0;
        this.prefersToCancel = random.nextInt(3) == 0 && step.moment() != Moment.DONE;
        this.leader = promises.leader();
        List<Host> others = Fleet.without(Fleet.without(fleet.runningMembers(), leader), subject);
        this.bystander = others.isEmpty() ? leader : pick(others, random);
        this.heldAt = pick(List.of(subject, bystander), random);
        this.carriedBefore = subject.link.carriedBytes();
        this.installedBefore = subject.installedSnapshots();
        this.storedBefore = episode.writes.acknowledgedBytes();
        this.logBytesBefore = episode.writes.logBytes();
        this.termBefore = term();
    }

    void run() throws IOException, InterruptedException {
        subject.link.limit(step.bytesPerSecond());
        if (step.hold() == Hold.SNAPSHOT_CHUNK) {
            subject.link.holdNextChunk();
        }
        if (step.change().isRemoval()) {
            remove();
        } else if (step.change() == Change.CATCH_UP) {
            catchUp();
        } else {
            join();
        }
        if (step.isUndisturbed()) {
            checkEconomy();
        }
        subject.link.holdNoMore();
        subject.link.limit(Link.WIDE);
    }

    /** Until a crash or an election disturbs it, a transfer over a narrow link takes about the bytes that are missing. */
    private void checkEconomy() {
        if (step.bytesPerSecond() > NARROW_BYTES_PER_SECOND) {
            return;
        }
        boolean lacksAll = step.change() != Change.CATCH_UP || step.source() == Source.SNAPSHOT;
        long missing = episode.writes.logBytes() - (lacksAll ? 0 : logBytesBefore);
        assertTrue(
                carried() <= missing * 5 / 4 + SPARE_BYTES || term() != termBefore,
                () -> subject + " lacked " + missing + " bytes, but was sent " + carried());
    }

    private void catchUp() throws IOException, InterruptedException {
        fleet.crash(List.of(subject), episode.crash);
        // A snapshot has the earlier data too, and the log must take as long.
        episode.writeBacklog(step.source() == Source.LOG ? 3000 : 500);
        if (step.source() == Source.SNAPSHOT) {
            episode.purge();
        }
        long backlogEnd = leader.status().path("commit").asLong();
        fleet.start(subject);
        BooleanSupplier isDone = () -> subject.status().path("applied").asLong(-1) >= backlogEnd;
        restart(strike(isDone));
        promises.await(subject + " to catch up", () -> isDone.getAsBoolean() && subject.isHealthy());
    }

    private void join() throws IOException, InterruptedException {
        if (step.source() == Source.SNAPSHOT) {
            episode.purge();
        }
        if (step.change() == Change.REJOIN_EMPTY) {
            subject.wipe();
        }
        boolean isRequested = step.change() == Change.JOIN_BY_REQUEST;
        subject.flags = isRequested ? Flags.PEERS : Flags.JOIN;
        subject.peers = fleet.members();
        fleet.beginAdding(subject);
        fleet.start(subject);
        Order order = Order.toAdd(subject, fleet, journal);
        BooleanSupplier isDone = () -> {
            supervise();
            return isRequested ? subject.listens() && order.press() : isListed() && subject.hasJoined();
        };
        List<Host> victims = strike(isDone);
        if (prefersToCancel && victims.equals(List.of(subject)) && fleet.majorityRuns()) {
            promises.await("a response to POST /join", () -> !order.isOnItsWay());
            cancel();
            return;
        }
        restart(victims);
        if (isRequested) {
            promises.await(
                    "the join to complete or be undone without a new request",
                    () -> fleet.leader()
                            .filter(one -> one.joinPhase().isEmpty())
                            .isPresent());
        }
        promises.await(subject + " to join", () -> isDone.getAsBoolean() && subject.isHealthy());
        subject.mayLeave = false;
        fleet.finishChange();
    }

    /** A node that was down at its removal may first hear of that, and rejoins at its next start. */
    private void supervise() {
        if (step.change() == Change.REJOIN_WITH_OLD_DISK && subject.hasLeft()) {
            try {
                fleet.start(subject);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Also checks that an empty node was a learner until it had the data, which can compress by a quarter. */
    private boolean isListed() {
        boolean isListed =
                fleet.runningMembers().stream().anyMatch(host -> host.members().contains(subject.id));
        assertTrue(
                !isListed || step.change() == Change.REJOIN_WITH_OLD_DISK || carried() >= storedBefore / 2,
                () -> subject + " is a member before it has caught up, with " + carried() + " of " + storedBefore
                        + " bytes");
        return isListed;
    }

    private void cancel() {
        journal.count(Episode.Event.JOIN_IS_CANCELLED, subject.id);
        promises.writesResume(grace());
        fleet.beginRemoving(subject);
        promises.await("the join to be cancelled", Order.toRemove(subject, fleet, journal)::press);
        fleet.finishChange();
    }

    private void remove() throws IOException, InterruptedException {
        // The operator disables its service, or a restart would make it rejoin.
        subject.flags = Flags.ALONE;
        fleet.beginRemoving(subject);
        Order order = Order.toRemove(subject, fleet, journal);
        List<Host> victims = strike(order::press);
        restart(victims);
        promises.await("the removal of " + subject, order::press);
        fleet.finishChange();
        if (!victims.contains(subject)) {
            promises.await(subject + " to exit after its removal", () -> !subject.isRunning());
        } else if (subject.isRunning()) {
            subject.kill();
        }
    }

    /** Returns the victims. */
    private List<Host> strike(BooleanSupplier isDone) throws IOException, InterruptedException {
        promises.watchFor(
                step.change() + " of " + subject + " to be " + step.moment(),
                () -> isDone.getAsBoolean() || isAtMoment());
        checkEconomy();
        if (step.hold() == Hold.ANY_MESSAGES) {
            heldAt.link.holdOpenConnections();
            journal.count(step.hold(), "are held at " + heldAt);
        }
        List<Host> victims = victims().stream().filter(Host::isRunning).toList();
        if (!victims.isEmpty()) {
            fleet.crash(victims, episode.crash);
            journal.count(step.moment(), "was the moment");
        }
        return victims;
    }

    private boolean isAtMoment() {
        boolean isRemoval = step.change().isRemoval();
        return switch (step.moment()) {
            case BEGUN -> isRemoval || subject.listens();
            case CONTACTED -> !leader.joinPhase().isEmpty();
            case TRANSFERRING -> carried() > TRANSFER_BYTES;
            case SNAPSHOT_INSTALLED -> subject.installedSnapshots() > installedBefore;
            case HANDED_OVER -> !leader.leads();
            case COMMITTING ->
                isRemoval ? isUnlisted() : isListed() || leader.joinPhase().equals("committing");
            case DONE -> false;
        };
    }

    private boolean isUnlisted() {
        return fleet.runningMembers().stream()
                .map(Host::members)
                .anyMatch(listed -> !listed.isEmpty() && !listed.contains(subject.id));
    }

    private List<Host> victims() {
        return switch (step.victim()) {
            case NOBODY -> List.of();
            case SUBJECT -> List.of(subject);
            case LEADER -> List.of(leader.equals(subject) ? fleet.leader().orElse(leader) : leader);
            case BYSTANDER -> List.of(bystander);
            case EVERYBODY -> fleet.running();
        };
    }

    /** Unless they restart at once, the others first have to serve without them, or to notice that they cannot. */
    private void restart(List<Host> victims) throws IOException {
        if (!restartsAtOnce && step.victim() != Victim.EVERYBODY) {
            promises.writesResume(grace());
            int begun = episode.writes.begun();
            promises.await(
                    "the leader to serve or step down",
                    () -> episode.writes.isAnyAcknowledgedAfter(begun)
                            || fleet.leader().isEmpty());
        }
        for (Host victim : victims) {
            fleet.start(victim);
        }
        promises.writesResume(grace());
    }

    private Duration grace() {
        return step.hold() == Hold.NO_MESSAGE ? Duration.ZERO : SILENCE;
    }

    private long term() {
        return leader.status().path("term").asLong();
    }

    private long carried() {
        return subject.link.carriedBytes() - carriedBefore;
    }
}
