package dev.minos.kv.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoreMemoryTest {
    private static final int GROUPS = 16;

    @ParameterizedTest
    @ValueSource(longs = {StoreMemory.DEFAULT_BYTES, StoreMemory.LEAST_BYTES})
    void smallWritesToManyGroupsCauseNoFlush(long bytes, @TempDir Path directory) throws Exception {
        List<Store> stores = new ArrayList<>();
        try (StoreMemory memory = StoreMemory.of(bytes, GROUPS)) {
            try {
                for (int group = 0; group < GROUPS; group++) {
                    stores.add(Store.open(directory.resolve("g" + group), StoreLimits.DEFAULT, memory));
                }
                for (byte index = 1; index <= 25; index++) {
                    Change put = Change.put(new byte[] {index}, new byte[300]);
                    for (Store store : stores) {
                        store.apply(new Position(1, index), new Command.Write(List.of(put), List.of(), null));
                    }
                }
                for (Store store : stores) {
                    assertEquals(0, store.db().getLongProperty("rocksdb.num-immutable-mem-table"));
                    assertEquals(List.of(), store.tables().files());
                }
            } finally {
                stores.forEach(Store::close);
            }
        }
    }
}
