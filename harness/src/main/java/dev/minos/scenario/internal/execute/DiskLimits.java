package dev.minos.scenario.internal.execute;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.system.Capability;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls that the FUSE disks lacked, to which a failure may be due.
 *
 * @param refused the calls by node, for each node that has such a disk
 * @param missedSync why a power failure may have dropped data that sync(2) had saved; null if none did
 */
public record DiskLimits(
        Map<String, String> refused, @Nullable String missedSync) {
    public DiskLimits(Map<String, String> refused) {
        this(refused, null);
    }

    /** Returns the limits that a run with these faults has met. Minos' own nodes never call sync(2). */
    public static DiskLimits of(SystemUnderTest system, List<FaultSpan> faults) {
        String missedSync = faults.stream()
                .flatMap(fault -> Stream.ofNullable(fault.log().evidence().get(DiskSteps.MISSED_SYNC)))
                .filter(any -> !system.capabilities().contains(Capability.MINOS_NODE))
                .findFirst()
                .orElse(null);
        return new DiskLimits(of(system).refused, missedSync);
    }

    public static DiskLimits of(SystemUnderTest system) {
        Map<String, String> refused = new LinkedHashMap<>();
        for (String node : system.nodes()) {
            Disk disk = system.cluster().disk(node);
            if (disk != null) {
                try {
                    refused.put(node, disk.unsupportedCalls());
                } catch (IOException unreachable) {
                    refused.put(node, "");
                }
            }
        }
        return new DiskLimits(refused);
    }

    /** Returns a sentence for each disk that refused such a call, and one if calls were missed. */
    public List<String> met() {
        Stream<String> calls = refused.entrySet().stream()
                .filter(node -> !node.getValue().isEmpty())
                .map(node -> "The FUSE disk that Minos gives " + node.getKey()
                        + " refused a call that it does not support: " + node.getValue() + ".");
        Stream<String> sync = Stream.ofNullable(missedSync)
                .map(why ->
                        "A power failure dropped unsynced data, and any sync(2) or syncfs(2) of the store had no effect: "
                                + why + ".");
        return Stream.concat(calls, sync).toList();
    }

    /** Returns sentences to follow the text of a failure. The result may be empty. */
    public String remark(String failure) {
        String named = String.join(" ", met());
        // The kernel refuses some calls without asking the disk, so only the node's own message tells of them.
        return named.isEmpty()
                        && !refused.isEmpty()
                        && failure.toLowerCase(Locale.ROOT).contains("operation not supported")
                ? "The data directory is on a FUSE disk of Minos, which lacks FIEMAP, reflinks, and fallocate(2) that collapses or inserts a range."
                : named;
    }

    /** Returns the failure of a start, with the remark if there is one. */
    public IOException explain(IOException failure) {
        String remark = remark(String.valueOf(failure.getMessage()));
        if (remark.isEmpty()) {
            return failure;
        }
        String message = failure.getMessage() + "\n" + remark;
        return failure instanceof SystemFileException
                ? new SystemFileException(message)
                : new IOException(message, failure);
    }
}
