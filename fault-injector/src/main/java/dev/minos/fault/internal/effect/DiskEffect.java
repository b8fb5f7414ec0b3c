package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.DiskFault;
import dev.minos.fault.Evidence;
import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.Renewal;
import dev.minos.fault.internal.life.Supervisor;
import dev.minos.fault.internal.support.Directories;
import dev.minos.fault.internal.support.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Damage to the files of nodes that are down, proven by reading the files again. Healing starts the nodes that were
 * killed for it; whether a node accepts its damaged files or refuses to run is told, not judged. Who refuses becomes a member
 * anew, or, where Raft cannot be asked for that, has his files back as they were.
 */
public final class DiskEffect extends NodeEffect {
    private static final Duration BACK = Duration.ofSeconds(60);
    /** What starts it again must find what it has left. */
    private static final String DOWN = "skipped, already down";

    private final DiskFault fault;
    private final KilledNodes killed;
    private final SortedMap<String, String> seen = new TreeMap<>();
    private boolean isProven = true;
    private final SortedMap<String, String> notes = new TreeMap<>();
    /** Whose copy holds the damage of an earlier fault. */
    private final Set<String> wereDamaged = new HashSet<>();

    private Evidence told = new Evidence(true, new TreeMap<>());

    public DiskEffect(Cluster cluster, DiskFault fault, List<String> nodes) {
        super(cluster, nodes);
        this.fault = fault;
        this.killed = new KilledNodes(cluster);
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            // Until the files are verified, no other fault may start the node or mount its disk again.
            synchronized (cluster.process(node)) {
                String obstacle = Overlaps.againstFiles(cluster, node, fault.verb());
                if (obstacle != null) {
                    notes.put(node, "skipped, " + obstacle);
                    continue;
                }
                switch (fault.verb()) {
                    case SAVE -> save(node);
                    case RESTORE -> restore(node);
                    default -> damage(node);
                }
            }
        }
        if (notes.size() == aimedAt.size()) {
            throw noneHit(notes);
        }
    }

    /** A copy of a node that runs is taken while it stands still: what a power failure would leave. */
    private void save(String node) throws IOException, CannotInjectException {
        NodeProcess process = cluster.process(node);
        if (process.isStrobed()) {
            throw new CannotInjectException(node + " is being strobed, and a restart would end the strobe");
        }
        boolean stopForIt = process.isAlive() && !process.isPaused();
        if (stopForIt) {
            process.pause();
        }
        try {
            Trees.copy(cluster.directory(node), saved(node));
            compareWithSaved(node);
        } finally {
            if (stopForIt) {
                process.resume();
            }
        }
    }

    private void restore(String node) throws IOException {
        if (!Files.isDirectory(saved(node))) {
            notes.put(node, "no copy has been saved");
            return;
        }
        if (!cluster.process(node).isAlive()) {
            notes.put(node, DOWN);
            return;
        }
        killed.kill(node);
        keep(node);
        cluster.process(node).damaged(true);
        Trees.copy(saved(node), cluster.directory(node));
        sync(node);
        compareWithSaved(node);
    }

    private void compareWithSaved(String node) throws IOException {
        SortedMap<String, Long> sums = Directories.checksums(saved(node));
        boolean same = Directories.checksums(cluster.directory(node)).equals(sums);
        isProven &= same;
        seen.put(node, (same ? "" : "not as expected: ") + sums.size() + " files match the saved copy");
    }

    /** What was copied has been there for long: a power failure must not take it. */
    private void sync(String node) throws IOException {
        Disk disk = cluster.disk(node);
        if (disk != null) {
            disk.sync();
        }
    }

    private void damage(String node) throws IOException {
        Path directory = cluster.directory(node);
        if (Directories.files(directory, fault.glob()).isEmpty()) {
            notes.put(node, "no file matches " + fault.glob());
            return;
        }
        if (!cluster.process(node).isAlive()) {
            notes.put(node, DOWN);
            return;
        }
        killed.kill(node);
        keep(node);
        cluster.process(node).damaged(true);
        List<Path> files = Directories.files(directory, fault.glob());
        Random random = new Random(Damage.seedAt(node, fault.seed()));
        Path file = files.get(random.nextInt(files.size()));
        Damage damage = Damage.to(file, fault.verb(), random);
        boolean there = damage.isThere();
        isProven &= there;
        seen.put(node + "/" + directory.relativize(file), damage.description() + (there ? "" : ": not verified"));
    }

    private void keep(String node) throws IOException {
        if (!Renewal.isPossible(cluster)) {
            Trees.copy(cluster.directory(node), beside(node, ".whole"));
            if (cluster.process(node).isDamaged()) {
                wereDamaged.add(node);
            }
        }
    }

    private Path saved(String node) {
        return beside(node, ".saved");
    }

    /** Beside the node's directory, so that nothing the node does touches it. */
    private Path beside(String node, String suffix) {
        Path directory = cluster.directory(node).toAbsolutePath();
        return directory.resolveSibling(directory.getFileName() + suffix);
    }

    @Override
    public Evidence installed() {
        SortedMap<String, String> facts = new TreeMap<>(notes);
        facts.putAll(seen);
        return new Evidence(isProven, facts);
    }

    @Override
    public void undo() throws IOException {
        killed.startAgain();
        told = killed.told(this, deadline);
        SortedMap<String, String> facts = new TreeMap<>(told.facts());
        for (String node : killed.nodes()) {
            NodeProcess process = cluster.process(node);
            // One that has served since knows more than its old files do.
            if (process.endedByItself() && (Renewal.isPossible(cluster) || !killed.hasServed(node))) {
                bringBack(node);
                boolean ignored = deadline.await(this, () -> Renewal.isDone(cluster, node) || !process.isAlive(), BACK);
                facts.put(node, "rejected its damaged files; after a wipe: " + process.describe());
            }
        }
        told = new Evidence(true, facts);
    }

    @Override
    public Evidence undone() {
        return told;
    }

    private void bringBack(String node) throws IOException {
        if (Renewal.isPossible(cluster)) {
            Renewal.of(cluster, node);
        } else {
            Trees.copy(beside(node, ".whole"), cluster.directory(node));
            sync(node);
            cluster.process(node).damaged(wereDamaged.contains(node));
            Supervisor.startUnlessAlive(cluster, node);
        }
    }
}
