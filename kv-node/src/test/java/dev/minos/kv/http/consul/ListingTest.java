package dev.minos.kv.http.consul;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import dev.minos.kv.store.state.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ListingTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> KEYS = List.of("p", "p\0", "p/1", "p/2", "p/3", "pa", "pb/1", "pb/2");

    @Test
    void partsOfEverySizeShowTheRetainedStateUntilTheStoreCloses(@TempDir Path directory) throws IOException {
        try (StoreMemory memory = StoreMemory.of(StoreMemory.LEAST_BYTES)) {
            StoreLimits limits = new StoreLimits(100, 1 << 20, 10);
            View view;
            try (Store store = Store.open(directory, limits, memory)) {
                put(store, 1, KEYS);
                put(store, 2, List.of("o", "q"));
                view = store.view(View::retain);
                put(store, 3, List.of("pz"));
                for (int bytes = 1; bytes < 100; bytes++) {
                    assertEquals(
                            KEYS, JSON.readTree(list(view, null, 20 * bytes)).findValuesAsText("Key"));
                    assertEquals(JSON.writeValueAsString(KEYS), list(view, new byte[0], bytes));
                    assertEquals(
                            JSON.writeValueAsString(List.of("p", "p\0", "p/", "pa", "pb/")),
                            list(view, new byte[] {'/'}, bytes));
                }
            }
            // As when a follower installs a snapshot during a listing.
            try (view;
                    Store again = Store.open(directory, limits, memory)) {
                assertEquals(3, again.applied().index());
                assertThrows(IllegalStateException.class, () -> list(view, null, 1));
            }
        }
    }

    private static void put(Store store, long index, List<String> keys) {
        List<Change> changes = keys.stream()
                .map(key -> Change.put(key.getBytes(UTF_8), new byte[] {1}))
                .toList();
        store.apply(new Position(1, index), new Command.Write(changes, List.of(), null));
    }

    private static String list(View view, byte @Nullable [] separator, int bytes) {
        Listing listing = new Listing(new byte[] {'p'}, separator);
        StringBuilder text = new StringBuilder();
        while (!listing.isComplete()) {
            text.append(new String(listing.next(view, bytes).toArray(), UTF_8));
        }
        return text.toString();
    }
}
