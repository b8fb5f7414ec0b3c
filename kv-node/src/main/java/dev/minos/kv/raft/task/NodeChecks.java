package dev.minos.kv.raft.task;

import dev.minos.kv.raft.Chore;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.raft.NodeStatus;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.state.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * On the leader, destroys the sessions of Consul's API that have the check {@code serfHealth} and whose node is no member.
 * The destruction follows the removal in the log, so it is committed only if the removal is.
 */
public final class NodeChecks extends Chore {
    private static final Duration PERIOD = Duration.ofMillis(500);
    /** Each is a log entry that a small write may have to wait for. */
    private static final int ENDED_AT_ONCE = 128;

    private final KvGroup group;
    private CompletableFuture<?> proposed = CompletableFuture.completedFuture(null);
    private @Nullable State clean;

    /** The sessions are read only when this changes. One may be created while its node is being removed. */
    private record State(Set<String> members, long sessionIndex) {}

    public NodeChecks(KvGroup group) {
        super("minos-node-checks", PERIOD);
        this.group = group;
    }

    @Override
    protected void look() {
        if (!group.leads() || !proposed.isDone()) {
            return;
        }
        List<UUID> failed = Objects.requireNonNull(group.read(store -> store.view(this::failed)));
        proposed = CompletableFuture.allOf(failed.stream()
                .limit(ENDED_AT_ONCE)
                .map(id -> group.write(
                        new Command.Consul(new Request.Destroy(id, group.clock().millis()))))
                .toArray(CompletableFuture<?>[]::new));
    }

    private List<UUID> failed(View view) {
        // After the view was taken, so that the node of each of its sessions has joined.
        Set<String> members =
                group.members().stream().map(NodeStatus.Member::id).collect(Collectors.toSet());
        State state = new State(members, view.sessionIndex());
        List<UUID> failed = new ArrayList<>();
        if (!state.equals(clean)) {
            view.sessions(session -> {
                if (session.terms().hasNodeCheck()
                        && !members.contains(session.terms().node())) {
                    failed.add(session.id());
                }
            });
        }
        clean = failed.isEmpty() ? state : null;
        return failed;
    }
}
