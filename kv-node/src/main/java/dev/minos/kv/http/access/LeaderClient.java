package dev.minos.kv.http.access;

import dev.minos.kv.http.PeerHttp;
import dev.minos.kv.http.request.PeerCalls;
import dev.minos.kv.http.response.ClusterHeader;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.RaftNode;
import dev.minos.kv.raft.UnconfirmedReadException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Asks the leaders of groups what only they can say or do, in this node's own name. Any thread. */
public record LeaderClient(RaftNode raft, PeerHttp peers, PeerCalls calls) {
    /** The header in which a follower names itself, so that the leader sends it the commit index. */
    static final String FOLLOWER = "Minos-Node";

    private static final Pattern INDEX = Pattern.compile("\"index\":(\\d+)");
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(12);

    /** An index of the group's log that a read must have seen. */
    CompletableFuture<Long> readIndex(KvGroup group) {
        String address = leaderAddress(group);
        if (address == null) {
            return CompletableFuture.failedFuture(new UnconfirmedReadException("no leader is known"));
        }
        URI uri = peers.uri(address, "/read-index" + query(group));
        Map<String, String> headers = new HashMap<>(new ClusterHeader(raft).forLeader());
        headers.put(FOLLOWER, raft.id());
        return calls.send(uri, headers, null).thenApply(reply -> {
            String body = new String(reply.body(), StandardCharsets.UTF_8);
            Matcher index = INDEX.matcher(body);
            if (reply.status() != 200 || !index.find()) {
                throw new UnconfirmedReadException("the leader " + group.leader() + " did not confirm: " + body);
            }
            return Long.parseLong(index.group(1));
        });
    }

    /** Lets the group's leader change its members or hand over; the reply is its own. */
    public CompletableFuture<HttpResponse<String>> change(KvGroup group, String path, byte[] body) {
        String address = leaderAddress(group);
        if (address == null) {
            return CompletableFuture.failedFuture(new UnconfirmedReadException("no leader is known"));
        }
        HttpRequest.Builder request = peers.request(address, path + query(group))
                .timeout(CHANGE_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body));
        new ClusterHeader(raft).forLeader().forEach(request::header);
        return peers.client().sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private @Nullable String leaderAddress(KvGroup group) {
        String leader = group.leader();
        return leader == null || leader.equals(raft.id()) ? null : raft.innerHttpAddress(leader);
    }

    private String query(KvGroup group) {
        return raft.groups().size() == 1 ? "" : "?group=" + group.number();
    }
}
