import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/**
 * A map on plain Ratis, without the workarounds of Minos' own nodes. It takes no snapshots, so a restart replays the log.
 * Arguments: name, host, HTTP port, Raft port, NAME@HOST:PORT,..., data directory, and the shortest election timeout in ms.
 */
final class RatisNode extends KeyValue {
    private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));
    /** Stands for an absent key in commands and responses. Minos writes no such value. */
    private static final String ABSENT = "\0";

    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final RaftServer.Division division;

    private RatisNode(RaftServer.Division division) {
        this.division = division;
    }

    public static void main(String[] args) {
        RaftProperties settings = new RaftProperties();
        GrpcConfigKeys.Server.setHost(settings, args[1]);
        GrpcConfigKeys.Server.setPort(settings, Integer.parseInt(args[3]));
        RaftServerConfigKeys.setStorageDir(settings, List.of(new File(args[5])));
        RaftServerConfigKeys.Read.setOption(settings, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        TimeDuration timeout = TimeDuration.valueOf(Long.parseLong(args[6]), TimeUnit.MILLISECONDS);
        RaftServerConfigKeys.Rpc.setTimeoutMin(settings, timeout);
        RaftServerConfigKeys.Rpc.setTimeoutMax(settings, timeout.multiply(2));
        List<RaftPeer> peers = Arrays.stream(args[4].split(","))
                .map(peer -> peer.split("@"))
                .map(peer -> RaftPeer.newBuilder().setId(peer[0]).setAddress(peer[1]).build())
                .toList();
        try {
            RaftServer server = RaftServer.newBuilder()
                    .setServerId(RaftPeerId.valueOf(args[0]))
                    .setGroup(RaftGroup.valueOf(GROUP, peers))
                    .setProperties(settings)
                    .setStateMachine(new Registers())
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .build();
            server.start();
            new RatisNode(server.getDivision(GROUP)).serve(args[1], args[2]);
        } catch (IOException | RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    /** A command has the lines KEY, VALUE and, if it is conditional, EXPECTED. Its response is the previous value. */
    private static final class Registers extends BaseStateMachine {
        private final Map<String, String> values = new ConcurrentHashMap<>();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            var entry = transaction.getLogEntry();
            String[] command =
                    entry.getStateMachineLogEntry().getLogData().toStringUtf8().split("\n", -1);
            String previous = values.getOrDefault(command[0], ABSENT);
            if (command.length == 2 || command[2].equals(previous)) {
                values.put(command[0], command[1]);
            }
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.valueOf(previous));
        }

        @Override
        public CompletableFuture<Message> query(Message key) {
            return CompletableFuture.completedFuture(
                    Message.valueOf(values.getOrDefault(key.getContent().toStringUtf8(), ABSENT)));
        }
    }

    private String submit(RaftClientRequest.Type type, String... lines) throws Exception {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setCallId(calls.incrementAndGet())
                .setServerId(division.getId())
                .setGroupId(GROUP)
                .setType(type)
                .setMessage(Message.valueOf(String.join("\n", lines)))
                .build();
        RaftClientReply reply =
                division.getRaftServer().submitClientRequestAsync(request).get(10, TimeUnit.SECONDS);
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
        return reply.getMessage().getContent().toStringUtf8();
    }

    @Override
    String read(String key, String mode) throws Exception {
        String value = submit(RaftClientRequest.readRequestType(), key);
        return value.equals(ABSENT) ? null : value;
    }

    @Override
    void write(String key, String value) throws Exception {
        submit(RaftClientRequest.writeRequestType(), key, value);
    }

    @Override
    void delete(String key) throws Exception {
        write(key, ABSENT);
    }

    @Override
    boolean compareAndSet(String key, String expected, String value) throws Exception {
        String wanted = Objects.requireNonNullElse(expected, ABSENT);
        return submit(RaftClientRequest.writeRequestType(), key, value, wanted).equals(wanted);
    }

    @Override
    String leader() {
        return Objects.toString(division.getInfo().getLeaderId(), "");
    }
}
