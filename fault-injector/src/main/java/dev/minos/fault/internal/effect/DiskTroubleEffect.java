package dev.minos.fault.internal.effect;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Cluster;
import dev.minos.fault.Disk;
import dev.minos.fault.Evidence;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.life.ProcessLog;
import dev.minos.fault.internal.support.ForEach;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Trouble with disks, proven by a file of their own that is written, read and synced through the kernel. */
public final class DiskTroubleEffect extends NodeEffect {
    private static final int EIO = 5;
    private static final int ENOSPC = 28;
    /** An error of one in a hundred does not show in so many looks once in 25,000 cases. */
    private static final int MOST_LOOKS = 1_000;

    private static final int MOST_LOOKS_AFTERWARDS = 20;

    private final DiskTrouble trouble;
    private final List<ProcessLog.Exposure> exposures = new ArrayList<>();
    /** Whose disk has this trouble of this fault; another one may have imposed the same. */
    private final Set<String> imposed = new TreeSet<>();

    private final SortedMap<String, Long> metBefore = new TreeMap<>();
    private long met;
    private int hidden;

    public DiskTroubleEffect(Cluster cluster, DiskTrouble trouble, List<String> nodes) throws CannotInjectException {
        super(cluster, nodes);
        this.trouble = trouble;

        for (String node : nodes) {
            diskOf(node);
        }
    }

    @Override
    public void install() throws IOException, CannotInjectException {
        for (String node : aimedAt) {
            Disk disk = diskOf(node);
            metBefore.put(node, disk.met(trouble));
            if (trouble.endsStores()) {
                exposures.add(cluster.process(node).lives().expose(trouble.line(), () -> disk.met(trouble)));
            }
            disk.impose(trouble);
            imposed.add(node);
        }
    }

    @Override
    public Evidence installed() throws IOException {
        return look(MOST_LOOKS, this::showsUnlessHidden, true);
    }

    /** A request that fails with EIO shows neither a delay nor a full disk. */
    private boolean showsUnlessHidden(Disk disk, Disk.Look look) {
        hidden = isHidden(look) ? hidden + 1 : 0;
        if (hidden > MOST_LOOKS_AFTERWARDS) {
            throw new SupersededException("another fault makes the disk's requests fail with EIO");
        }
        return hidden == 0 && shows(look);
    }

    private boolean isHidden(Disk.Look look) {
        return trouble instanceof DiskTrouble.SlowFsync
                ? look.fsync() == EIO
                : trouble instanceof DiskTrouble.Full && look.write() == EIO;
    }

    @Override
    public void undo() throws IOException {
        ForEach.forEach(List.copyOf(imposed), node -> {
            Disk disk = cluster.disk(node);
            if (disk != null) {
                disk.lift(trouble);
                met += disk.met(trouble) - metBefore.getOrDefault(node, 0L);
            }
            imposed.remove(node);
        });
        exposures.forEach(ProcessLog.Exposure::close);
    }

    @Override
    public Evidence undone() throws IOException {
        return look(MOST_LOOKS_AFTERWARDS, (disk, look) -> !disk.troubles().isEmpty() || !shows(look), false);
    }

    @Override
    public @Nullable String fruitless() {
        return met > 0 ? null : "the disk fault was active, but no I/O of the node hit it";
    }

    private boolean shows(Disk.Look look) {
        if (trouble instanceof DiskTrouble.SlowFsync slow) {
            return look.fsyncTook().compareTo(slow.delay()) >= 0;
        }
        if (trouble instanceof DiskTrouble.Full) {
            return look.write() == ENOSPC;
        }
        return List.of(look.read(), look.write(), look.fsync()).contains(EIO);
    }

    private Evidence look(int most, BiPredicate<Disk, Disk.Look> sign, boolean inForce) throws IOException {
        boolean proven = true;
        SortedMap<String, String> facts = new TreeMap<>();
        for (String node : aimedAt) {
            Disk disk = cluster.disk(node);
            if (disk == null) {
                return new Evidence(false, facts);
            }
            Disk.Look look = disk.look();
            int looks = 1;
            while (!sign.test(disk, look) && looks++ < most) {
                look = disk.look();
            }
            proven &= sign.test(disk, look);
            facts.put(node, describe(look) + (inForce ? "" : "; " + disk.counters()));
        }
        return new Evidence(proven, facts);
    }

    private static String describe(Disk.Look look) {
        return "write: " + answer(look.write()) + ", read: " + answer(look.read()) + ", fsync: " + answer(look.fsync())
                + " after " + look.fsyncTook().toMillis() + " ms";
    }

    private static String answer(int errno) {
        return switch (errno) {
            case 0 -> "ok";
            case EIO -> "EIO";
            case ENOSPC -> "ENOSPC";
            default -> "errno " + errno;
        };
    }
}
