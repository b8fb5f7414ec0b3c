package dev.minos.scenario.internal.execute;

import dev.minos.fault.Disk;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The calls that the FUSE disks lacked, to which a failure may be due.
 *
 * @param refused the calls by node, for each node that has such a disk
 */
public record DiskLimits(Map<String, String> refused) {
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

    /** Returns a sentence for each disk that refused such a call. */
    public List<String> met() {
        return refused.entrySet().stream()
                .filter(node -> !node.getValue().isEmpty())
                .map(node -> "The FUSE disk that Minos gives " + node.getKey()
                        + " refused a call that it does not support: " + node.getValue() + ".")
                .toList();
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
