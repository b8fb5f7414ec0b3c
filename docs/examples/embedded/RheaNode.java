import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rhea.client.DefaultRheaKVStore;
import com.alipay.sofa.jraft.rhea.options.PlacementDriverOptions;
import com.alipay.sofa.jraft.rhea.options.RheaKVStoreOptions;
import com.alipay.sofa.jraft.rhea.options.RocksDBOptions;
import com.alipay.sofa.jraft.rhea.options.StoreEngineOptions;
import com.alipay.sofa.jraft.rhea.storage.StorageType;
import com.alipay.sofa.jraft.util.Endpoint;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** One node of SOFAJRaft's RheaKV. Its only argument is the properties file that system.yaml writes. */
final class RheaNode extends KeyValue {
    private final DefaultRheaKVStore store = new DefaultRheaKVStore();

    public static void main(String[] args) throws IOException {
        Properties settings = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of(args[0]))) {
            settings.load(file);
        }
        try {
            RheaNode node = new RheaNode();
            if (!node.store.init(options(settings))) {
                throw new IllegalStateException("RheaKV did not start.");
            }
            node.serve(settings.getProperty("host"), settings.getProperty("http-port"));
        } catch (IOException | RuntimeException e) {
            // The library's threads would keep the process alive, and Minos would see a hang instead of a crash.
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static RheaKVStoreOptions options(Properties settings) {
        StoreEngineOptions engine = new StoreEngineOptions();
        engine.setServerAddress(new Endpoint(settings.getProperty("host"), number(settings, "raft-port")));
        engine.setRaftDataPath(settings.getProperty("data") + "/raft");
        engine.setStorageType(StorageType.valueOf(settings.getProperty("storage")));
        engine.setRocksDBOptions(new RocksDBOptions());
        engine.getRocksDBOptions().setDbPath(settings.getProperty("data") + "/state");
        engine.getCommonNodeOptions().setElectionTimeoutMs(number(settings, "election-ms"));
        engine.getCommonNodeOptions().setSnapshotIntervalSecs(number(settings, "snapshot-seconds"));

        RheaKVStoreOptions options = new RheaKVStoreOptions();
        options.setStoreEngineOptions(engine);
        options.setInitialServerList(settings.getProperty("peers"));
        options.setPlacementDriverOptions(new PlacementDriverOptions());
        options.getPlacementDriverOptions().setFake(true); // one Raft group, and no placement service
        options.setOnlyLeaderRead(false);
        options.setFailoverRetries(0);
        return options;
    }

    private static int number(Properties settings, String name) {
        return Integer.parseInt(settings.getProperty(name));
    }

    @Override
    String read(String key, String mode) {
        byte[] value = store.bGet(key, !mode.equals("stale"));
        return value == null ? null : new String(value, UTF_8);
    }

    @Override
    void write(String key, String value) {
        acknowledged(store.bPut(key, value.getBytes(UTF_8)));
    }

    @Override
    void delete(String key) {
        acknowledged(store.bDelete(key));
    }

    @Override
    boolean compareAndSet(String key, String expected, String value) {
        return expected == null
                ? store.bPutIfAbsent(key, value.getBytes(UTF_8)) == null
                : store.bCompareAndPut(key, expected.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    @Override
    String leader() {
        PeerId leader =
                store.getStoreEngine().getAllRegionEngines().get(0).getNode().getLeaderId();
        return leader == null ? "" : leader.getEndpoint().toString();
    }

    private static void acknowledged(boolean result) {
        if (!result) {
            throw new IllegalStateException("RheaKV returned false.");
        }
    }
}
