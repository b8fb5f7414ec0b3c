import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.io.IOException;
import java.util.List;

/** A Hazelcast member with an atomic reference for each key. Arguments: host, HTTP port, member port, members. */
final class HazelcastNode extends KeyValue {
    private final HazelcastInstance member;

    private HazelcastNode(Config config) {
        member = Hazelcast.newHazelcastInstance(config);
    }

    public static void main(String[] args) {
        List<String> members = List.of(args[3].split(","));
        Config config = new Config()
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.initial.min.cluster.size", String.valueOf(members.size()))
                .setProperty("hazelcast.wait.seconds.before.join", "0")
                // The defaults notice a partition and its end only after minutes.
                .setProperty("hazelcast.heartbeat.interval.seconds", "1")
                .setProperty("hazelcast.max.no.heartbeat.seconds", "3")
                .setProperty("hazelcast.merge.first.run.delay.seconds", "2")
                .setProperty("hazelcast.merge.next.run.delay.seconds", "2");
        var network = config.getNetworkConfig().setPort(Integer.parseInt(args[2]));
        network.setPortAutoIncrement(false).getInterfaces().setEnabled(true).addInterface(args[0]);
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).setMembers(members);
        Release.configure(config, members.size());
        try {
            new HazelcastNode(config).serve(args[0], args[1]);
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    @Override
    String read(String key, String mode) {
        return Release.reference(member, key).get();
    }

    @Override
    void write(String key, String value) {
        Release.reference(member, key).set(value);
    }

    @Override
    void delete(String key) {
        Release.reference(member, key).clear();
    }

    @Override
    boolean compareAndSet(String key, String expected, String value) {
        return Release.reference(member, key).compareAndSet(expected, value);
    }
}
