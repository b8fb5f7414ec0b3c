import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What HazelcastNode needs of Hazelcast 5, whose references are in a Raft group of the CP subsystem. */
final class Release {
    /** Each look-up is a request to the cluster. */
    private static final Map<String, IAtomicReference<String>> REFERENCES = new ConcurrentHashMap<>();

    static void configure(Config config, int members) {
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        // By default, an operation whose leader has gone is sent again, and may take effect twice.
        config.getCPSubsystemConfig().setCPMemberCount(members).setFailOnIndeterminateOperationState(true);
    }

    static IAtomicReference<String> reference(HazelcastInstance member, String key) {
        if (!REFERENCES.containsKey(key)) {
            REFERENCES.put(key, member.getCPSubsystem().getAtomicReference(key));
        }
        return REFERENCES.get(key);
    }
}
