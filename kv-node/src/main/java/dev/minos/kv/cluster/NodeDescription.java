package dev.minos.kv.cluster;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a node reports about itself on its Raft port, to a leader that is asked to add it.
 *
 * @param http empty when it has no HTTP address
 * @param incarnations the disks that it knows
 * @param format the newest that its build supports
 * @param disk its own incarnation; null from a build before 0.7.0
 */
public record NodeDescription(
        String id,
        @Nullable UUID cluster,
        String http,
        boolean holdsData,
        Set<String> incarnations,
        int format,
        @Nullable String disk) {
    public NodeDescription {
        incarnations = Set.copyOf(incarnations);
    }

    /** One field a line; a later format may append lines. */
    String encode() {
        return String.join(
                "\n",
                id,
                cluster == null ? "" : cluster.toString(),
                http,
                String.valueOf(holdsData),
                String.join(",", incarnations),
                String.valueOf(format),
                disk == null ? "" : disk);
    }

    /** @throws IllegalArgumentException when it is malformed */
    static NodeDescription decode(String text) {
        String[] lines = text.split("\n", -1);
        if (lines.length < 5) {
            throw new IllegalArgumentException("malformed node description");
        }
        return new NodeDescription(
                lines[0],
                lines[1].isEmpty() ? null : UUID.fromString(lines[1]),
                lines[2],
                Boolean.parseBoolean(lines[3]),
                Set.copyOf(List.of(lines[4].split(",", -1))),
                lines.length > 5 ? Integer.parseInt(lines[5]) : 2,
                lines.length > 6 && !lines[6].isEmpty() ? lines[6] : null);
    }
}
