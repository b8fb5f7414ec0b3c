import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.rhea.client.DefaultRheaKVStore;
import com.alipay.sofa.jraft.rhea.options.PlacementDriverOptions;
import com.alipay.sofa.jraft.rhea.options.RheaKVStoreOptions;
import com.alipay.sofa.jraft.rhea.options.RocksDBOptions;
import com.alipay.sofa.jraft.rhea.options.StoreEngineOptions;
import com.alipay.sofa.jraft.rhea.storage.StorageType;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Shows without Minos that several conditional writes of one key can all succeed in RheaKV. One thread sends four of them
 * to a single node without waiting, each with a value of its own, so at most one may win. Exits with 1 if several did.
 *
 * <p>Arguments: RocksDB or Memory, and an empty directory.
 */
final class Winners {
    private static final int KEYS = 1000;
    private static final int RIVALS = 4;

    public static void main(String[] args) {
        // The library's threads would keep the process alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {
            e.printStackTrace();
            System.exit(3);
        });
        DefaultRheaKVStore store = start(StorageType.valueOf(args[0]), args[1]);
        byte[] initial = "initial".getBytes(UTF_8);
        int swapped = 0;
        int created = 0;
        for (int i = 0; i < KEYS; i++) {
            String present = "present-" + i;
            String absent = "absent-" + i;
            store.bPut(present, initial);
            swapped += severalWin(value -> store.compareAndPut(present, initial, value));
            created += severalWin(value -> store.putIfAbsent(absent, value).thenApply(Objects::isNull));
        }
        System.out.printf("compareAndPut: several winners on %d of %d keys%n", swapped, KEYS);
        System.out.printf("putIfAbsent:   several winners on %d of %d keys%n", created, KEYS);
        System.exit(swapped + created > 0 ? 1 : 0);
    }

    /** Returns 1 if more than one attempt succeeds, otherwise 0. */
    private static int severalWin(Function<byte[], CompletableFuture<Boolean>> attempt) {
        List<CompletableFuture<Boolean>> results = new ArrayList<>();
        for (int rival = 0; rival < RIVALS; rival++) {
            results.add(attempt.apply(("rival-" + rival).getBytes(UTF_8)));
        }
        return results.stream().filter(CompletableFuture::join).count() > 1 ? 1 : 0;
    }

    private static DefaultRheaKVStore start(StorageType storage, String directory) {
        StoreEngineOptions engine = new StoreEngineOptions();
        engine.setServerAddress(new Endpoint("127.0.0.1", 28181));
        engine.setRaftDataPath(directory + "/raft");
        engine.setStorageType(storage);
        engine.setRocksDBOptions(new RocksDBOptions());
        engine.getRocksDBOptions().setDbPath(directory + "/state");

        RheaKVStoreOptions options = new RheaKVStoreOptions();
        options.setStoreEngineOptions(engine);
        options.setInitialServerList(engine.getServerAddress().toString());
        options.setPlacementDriverOptions(new PlacementDriverOptions());
        options.getPlacementDriverOptions().setFake(true);
        options.setFailoverRetries(0);

        DefaultRheaKVStore store = new DefaultRheaKVStore();
        if (!store.init(options)) {
            throw new IllegalStateException("RheaKV did not start.");
        }
        return store;
    }
}
