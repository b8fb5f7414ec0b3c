package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Evidence;
import dev.minos.fault.Link;
import dev.minos.fault.Network;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.RaftControl;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.life.Renewal;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.internal.support.Builds;
import dev.minos.fault.internal.support.Directories;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.Durations;
import dev.minos.fault.internal.support.ForEach;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Something done to processes, proven by what the kernel says of them. */
public final class ProcessEffect extends NodeEffect {
    private static final Duration BUILD_PATIENCE = Duration.ofSeconds(10);

    private static final Duration TELLING = Duration.ofMillis(300);

    private final ProcessFault.Verb verb;
    private final List<String> hit = new ArrayList<>();
    private final List<String> forced = new ArrayList<>();
    private boolean hasHit;
    private final Set<String> cameUp = new HashSet<>();
    private final Set<String> hadData = new HashSet<>();
    private final SortedMap<String, Long> pidBefore = new TreeMap<>();
    private final SortedMap<String, String> notes = new TreeMap<>();

    public ProcessEffect(Cluster cluster, ProcessFault.Verb verb, List<String> nodes) {
        super(cluster, nodes);
        this.verb = verb;
    }

    /** A node that was skipped belongs to another fault, whose healing brings it back. */
    @Override
    public List<String> nodes() {
        return hasHit ? List.copyOf(hit) : aimedAt;
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            NodeProcess process = cluster.process(node);
            // Under the process's lock, no other fault changes the node between the check and the hit.
            synchronized (process) {
                String obstacle = obstacle(process, node);
                if (obstacle != null) {
                    notes.put(node, "skipped, " + obstacle);
                    continue;
                }
                pidBefore.put(node, process.isAlive() ? process.pid() : -1);
                hit.add(node);
                hit(process, node);
                // Only now, since the disk may be holding an operation until the fault has struck.
                if (verb != ProcessFault.Verb.WIPE && !Directories.isEmpty(cluster.directory(node))) {
                    hadData.add(node);
                }
            }
            if (startsItself()) {
                awaitUp(node);
                verifyBuild(node);
            }
        }
        if (hit.isEmpty()) {
            throw noneHit(notes);
        }
        hasHit = true;
    }

    /** A node that is cut off has not been waited for, and its script may have yet to start the store. */
    private void verifyBuild(String node) throws IOException {
        Builds builds = cluster.builds();
        if (builds == null) {
            return;
        }
        NodeProcess process = cluster.process(node);
        String build = builds.isUpgraded(node) ? "the second build" : "the first build";
        if (!Waiting.until(() -> builds.verify(node) || !process.isAlive(), BUILD_PATIENCE)) {
            throw new IOException("the processes of " + node + " do not run " + build);
        }
        notes.merge(node, "started as " + build, (before, now) -> before + "; " + now);
    }

    private Builds builds() {
        return Objects.requireNonNull(cluster.builds());
    }

    private @Nullable String obstacle(NodeProcess process, String node) throws IOException {
        if (!hit.isEmpty() && startsItself() && deadline.isMissed()) {
            return "an earlier node has not come back";
        }
        if (verb == ProcessFault.Verb.DOWNGRADE && !builds().isUpgraded(node)) {
            return "has not been upgraded";
        }
        if (!startsItself() && !process.isAlive()) {
            return "already down";
        }
        if (startsItself() && !process.isAlive() && Directories.isEmpty(cluster.directory(node))) {
            return "was wiped and must rejoin first";
        }
        return switch (verb) {
            case KILL, RESTART -> null;
            case PAUSE -> Overlaps.againstPause(cluster, node);
            case STOP, ROLL, WIPE, UPGRADE, DOWNGRADE -> Overlaps.isLosingPower(process) ? Overlaps.LOSING_POWER : null;
        };
    }

    private void hit(NodeProcess process, String node) throws IOException {
        switch (verb) {
            case KILL -> {
                strikeStep(node, DiskSteps.Fate.CRASH);
                process.kill();
            }
            case PAUSE -> pause(process, node);
            case STOP -> stop(process, node);
            case WIPE -> wipe(cluster, node);
            case RESTART -> process.restart();
            case ROLL, UPGRADE, DOWNGRADE -> {
                if (verb == ProcessFault.Verb.UPGRADE) {
                    builds().upgrade(node);
                } else if (verb == ProcessFault.Verb.DOWNGRADE) {
                    builds().downgrade(node);
                }
                if (process.isAlive()) {
                    stop(process, node);
                }
                Supervisor.startUnlessAlive(cluster, node);
            }
        }
    }

    private void stop(NodeProcess process, String node) throws IOException {
        GracefulStop how = process.gracefulStop();
        if (!process.stopGracefully(how)) {
            forced.add(node + " did not stop within " + Durations.text(how.within()) + " and needed SIGKILL");
        }
        process.exitCode().ifPresent(code -> notes.put(node, "exited with exit code " + code));
    }

    private void pause(NodeProcess process, String node) throws IOException {
        try {
            process.pause();
        } catch (IllegalStateException e) {
            if (process.isAlive()) {
                throw e;
            }
            // It has exited by itself since the check.
            hit.remove(node);
            notes.put(node, "skipped, already down");
        }
    }

    /** Kills a node and empties its directory, also when somebody starts it meanwhile. */
    static void wipe(Cluster cluster, String node) throws IOException {
        NodeProcess process = cluster.process(node);
        do {
            process.kill();
            Directories.empty(cluster.directory(node));
        } while (process.isAlive());
        process.wiped();
        process.damaged(false);
    }

    @Override
    public Evidence installed() throws IOException {
        return withStep(look(node -> {
            NodeProcess process = cluster.process(node);
            return switch (verb) {
                case KILL, STOP -> !process.isAlive() || isNew(process, node);
                case PAUSE -> isOvertaken(process, node) || process.isStopped();
                case WIPE -> !process.isAlive() && Directories.isEmpty(cluster.directory(node));
                case RESTART, ROLL, UPGRADE, DOWNGRADE -> isOvertaken(process, node) && cameUp.contains(node);
            };
        }));
    }

    @Override
    public void undo() throws IOException {
        notes.clear();
        ForEach.forEach(hit, node -> {
            NodeProcess process = cluster.process(node);
            if (verb == ProcessFault.Verb.WIPE && Renewal.isPossible(cluster)) {
                // Members of a Raft group that have lost everything are no members any more, whatever the others think.
                if (!process.isAlive()) {
                    Renewal.of(cluster, node);
                }
                return;
            }
            // A directory looks empty while a power failure, which holds this lock, mounts it again.
            synchronized (process) {
                if (verb == ProcessFault.Verb.PAUSE) {
                    resume(process, node);
                } else if (!startsItself() && !process.isAlive() && !wasEmptiedMeanwhile(node)) {
                    Supervisor.startUnlessAlive(cluster, node);
                }
            }
        });
        if (verb == ProcessFault.Verb.WIPE && cluster.raft() != null) {
            // Until it has joined anew it is no voter: the fault lasts as long.
            hit.forEach(this::awaitUp);
        }
    }

    /** It is another fault's to bring back who has lost everything. */
    private boolean wasEmptiedMeanwhile(String node) throws IOException {
        return hadData.contains(node) && Directories.isEmpty(cluster.directory(node));
    }

    private void resume(NodeProcess process, String node) throws IOException {
        if (isNew(process, node)) {
            notes.put(node, "was restarted meanwhile");
        } else if (process.isAlive()) {
            process.resume();
        } else {
            notes.put(node, "was killed meanwhile");
        }
    }

    @Override
    public Evidence undone() throws IOException {
        if (verb == ProcessFault.Verb.PAUSE) {
            return look(node -> {
                NodeProcess process = cluster.process(node);
                return notes.containsKey(node)
                        || isOvertaken(process, node)
                        || process.isPaused()
                        || process.isStrobed()
                        || process.mayRun()
                        // A process that exits as it resumes is judged for its exit.
                        || Waiting.until(() -> !process.isAlive(), TELLING);
            });
        }
        hit.forEach(this::awaitUp);
        return look(node -> cameUp.contains(node)
                && (cluster.process(node).isAlive() || cluster.process(node).wasEnded()));
    }

    private boolean startsItself() {
        return switch (verb) {
            case RESTART, ROLL, UPGRADE, DOWNGRADE -> true;
            case KILL, PAUSE, STOP, WIPE -> false;
        };
    }

    private boolean isNew(NodeProcess process, String node) {
        @Nullable Long before = pidBefore.get(node);
        return process.isAlive() && before != null && process.pid() != before;
    }

    /** Whether the process that was hit is no more: something else has ended it, or started another one. */
    private boolean isOvertaken(NodeProcess process, String node) {
        return isNew(process, node) || (!process.isAlive() && process.wasEnded());
    }

    /**
     * Having been up once counts. Faults overlap: a node that another one holds still, cuts off or has ended again cannot
     * be asked for more, nor can one whose cluster is broken otherwise all the time.
     */
    private void awaitUp(String node) {
        NodeProcess process = cluster.process(node);
        BooleanSupplier hasSettled =
                () -> Supervisor.staysDown(cluster, node) || isHindered(cluster, node) || takesPart(node);
        boolean wasAlone = !deadline.hasFaultsBeside(this);
        boolean settled = verb == ProcessFault.Verb.WIPE
                ? deadline.await(this, hasSettled, RaftEffect.JOIN_PATIENCE)
                : await(hasSettled);
        // An exit is recorded a moment after it has happened.
        if (!process.isAlive() && Waiting.until(process::wasEnded, TELLING)) {
            notes.put(node, process.endedByItself() ? "exited again, which is no crash" : "was killed again meanwhile");
            cameUp.add(node);
        } else if (process.isAlive()
                && (settled || !wasAlone || deadline.hasFaultsBeside(this) || isBrokenBeside(cluster, node))) {
            if (!process.isPaused() && !process.isStrobed() && !takesPart(node)) {
                notes.put(node, "cannot serve while other faults are active");
            }
            cameUp.add(node);
        }
    }

    /** One that was removed and joins anew serves before the others know it for a member. */
    private boolean takesPart(String node) {
        RaftControl raft = cluster.raft();
        return cluster.isUp(node) && (verb != ProcessFault.Verb.WIPE || raft == null || Renewal.isIn(raft, node));
    }

    /** Whether the node is paused, or it and the nodes that it can talk to are no majority. */
    static boolean isHindered(Cluster cluster, String node) {
        if (cluster.process(node).isPaused() || cluster.process(node).isStrobed()) {
            return true;
        }
        Set<Link> silent = new HashSet<>();
        cluster.network().rules().stream().filter(ProcessEffect::silences).forEach(rule -> silent.addAll(rule.links()));
        long together = cluster.nodes().stream()
                .filter(other -> other.equals(node)
                        || (!silent.contains(new Link(node, other)) && !silent.contains(new Link(other, node))))
                .count();
        return 2 * together <= cluster.nodes().size();
    }

    static boolean silences(Network.Rule rule) {
        return rule.trouble() instanceof Trouble.Cut
                || rule.trouble() instanceof Trouble.Stall
                || rule.trouble() instanceof Trouble.Reset;
    }

    /** Whether links are cut, or other nodes than this one do not run. */
    static boolean isBrokenBeside(Cluster cluster, String node) {
        return cluster.network().rules().stream().anyMatch(ProcessEffect::silences)
                || cluster.nodes().stream()
                        .filter(other -> !other.equals(node))
                        .map(cluster::process)
                        .anyMatch(other -> !other.isAlive() || other.isPaused() || other.isStrobed())
                || cluster.services().stream()
                        .filter(other -> !other.equals(node))
                        .map(cluster::process)
                        .anyMatch(other -> other.isPaused() || (!other.isAlive() && other.wasEnded()));
    }

    private Evidence look(Look asExpected) throws IOException {
        SortedMap<String, String> facts = new TreeMap<>(notes);
        if (!forced.isEmpty()) {
            facts.put(GracefulStop.FORCED, String.join("; ", forced));
        }
        boolean proven = true;
        for (String node : hit) {
            boolean good = asExpected.at(node);
            proven &= good;
            String described = cluster.process(node).describe();
            String note = notes.get(node);
            facts.put(node, (good ? "" : "not as expected: ") + described + (note == null ? "" : "; " + note));
        }
        return new Evidence(proven, facts);
    }

    private interface Look {
        boolean at(String node) throws IOException;
    }
}
