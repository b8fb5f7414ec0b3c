package dev.minos.fault.internal.disk.fuse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The entries of each open directory, by its handle. Belongs to the thread of {@link Operations}. */
final class Listings {
    private final Tree tree;
    private final Map<Long, List<Map.Entry<String, Long>>> listings = new HashMap<>();

    Listings(Tree tree) {
        this.tree = tree;
    }

    /** A listing is a copy from the time of its first read, or of a rewinddir. */
    void read(Request q, Reply r) throws Refusal {
        List<Map.Entry<String, Long>> listing = listings.computeIfAbsent(q.longNumber(0), handle -> new ArrayList<>());
        if (q.longNumber(8) == 0 || listing.isEmpty()) {
            Inode directory = tree.directory(q.node());
            listing.clear();
            listing.add(Map.entry(".", directory.number));
            listing.add(Map.entry("..", Math.max(Tree.ROOT, directory.parent)));
            directory.entries.forEach((name, number) -> listing.add(Map.entry(name, number)));
        }
        for (int i = (int) q.longNumber(8); i < listing.size(); i++) {
            Map.Entry<String, Long> entry = listing.get(i);
            Inode inode = tree.find(entry.getValue());
            if (inode != null && !r.directoryEntry(entry.getKey(), inode, i + 1L, q.number(16))) {
                return;
            }
        }
    }

    void release(long handle) {
        listings.remove(handle);
    }
}
