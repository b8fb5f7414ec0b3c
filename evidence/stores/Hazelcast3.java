import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IAtomicReference;

/** What HazelcastNode needs of Hazelcast 3, whose references have a primary and a backup. */
final class Release {
    static void configure(Config config, int members) {}

    static IAtomicReference<String> reference(HazelcastInstance member, String key) {
        return member.getAtomicReference(key);
    }
}
