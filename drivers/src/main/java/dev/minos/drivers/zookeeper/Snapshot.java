package dev.minos.drivers.zookeeper;

import dev.minos.drivers.zookeeper.Calls.Stop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/** Some keys as one server had them at one moment, and the operations that commit only if that is still current. */
final class Snapshot {
    private final Layout layout;
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /** @param value null if the key is absent, and then the versions mean nothing */
    private record Entry(@Nullable String value, int version, int guardVersion) {}

    Snapshot(Calls calls, Layout layout, List<String> keys) throws Stop {
        this.layout = layout;
        List<Op> reads = new ArrayList<>();
        // The guard comes first: if it is unchanged at the commit, the key was not deleted after it was read.
        keys.forEach(key -> reads.addAll(List.of(Op.getData(layout.guard(key)), Op.getData(layout.path(key)))));
        List<OpResult> results = calls.read(reads);
        for (int i = 0; i < keys.size(); i++) {
            entries.put(
                    keys.get(i),
                    results.get(2 * i) instanceof OpResult.GetDataResult guard
                                    && results.get(2 * i + 1) instanceof OpResult.GetDataResult znode
                            ? new Entry(
                                    Calls.text(znode),
                                    znode.getStat().getVersion(),
                                    guard.getStat().getVersion())
                            : new Entry(null, 0, 0));
        }
    }

    @Nullable
    String value(String key) {
        Entry entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    /** Writes these keys, if every key of the snapshot is unchanged. */
    List<Op> commit(Map<String, String> writes) {
        List<Op> operations = new ArrayList<>();
        entries.forEach((key, entry) -> {
            String path = layout.path(key);
            String value = writes.get(key);
            if (entry.value() != null) {
                operations.add(Op.check(layout.guard(key), entry.guardVersion()));
                operations.add(
                        value == null ? Op.check(path, entry.version()) : Calls.set(path, value, entry.version()));
            } else if (value != null) {
                operations.add(Calls.create(path, value));
            } else {
                // ZooKeeper has no check for absence.
                operations.addAll(List.of(Calls.create(path, ""), Op.delete(path, Calls.ANY_VERSION)));
            }
        });
        return operations;
    }
}
