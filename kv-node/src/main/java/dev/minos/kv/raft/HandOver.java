package dev.minos.kv.raft;

import dev.minos.kv.raft.group.MemberCheck;
import dev.minos.kv.support.Daemons;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the leadership of one group away from this node. Any thread that may block can call it. */
final class HandOver {
    private static final Logger log = LoggerFactory.getLogger(HandOver.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Matches Ratis' messages for a transfer that failed before it began. */
    private static final Pattern NEVER_OVER =
            Pattern.compile("NULL_FOLLOWER|NULL_LOG_APPENDER|COMPLETED_EXCEPTIONALLY");

    /** The number of followers that are asked to take over. A member that is stopping has no time to ask all. */
    private static final int HEIRS = 2;

    private static final Duration HAND_OVER_TIMEOUT = Duration.ofMillis(1500);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client = ClientId.randomId();
    private final LongSupplier callIds;
    private final MemberCheck check;

    HandOver(RaftServer server, RaftServer.Division division, LongSupplier callIds, MemberCheck check) {
        this.server = server;
        this.division = division;
        this.callIds = callIds;
        this.check = check;
    }

    /** Transfers the leadership, trying the fastest follower first. */
    CompletableFuture<Void> toBestFollower() {
        if (!division.getInfo().isAlive() || !division.getInfo().isLeader()) {
            return CompletableFuture.completedFuture(null);
        }
        List<RaftPeerId> near = check.successors().stream()
                .limit(HEIRS)
                .map(RaftPeerId::valueOf)
                .toList();
        return near.isEmpty() ? CompletableFuture.completedFuture(null) : handOver(near, HAND_OVER_TIMEOUT);
    }

    /** Makes this leader a follower, without choosing a successor. */
    CompletableFuture<Void> stepDown() {
        return requestTransfer(null, TIMEOUT);
    }

    /** Tries the followers in order, because one that has just restarted may be unable to take the leadership. */
    private CompletableFuture<Void> handOver(List<RaftPeerId> followers, Duration timeout) {
        if (followers.isEmpty()) {
            log.info("leadership transfer failed; the other members will hold an election");
            return CompletableFuture.completedFuture(null);
        }
        RaftPeerId to = followers.get(0);
        return transfer(to, timeout)
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                // Ratis may complete the future while it holds its server's lock, which the next request needs.
                .handleAsync(
                        (done, failure) -> {
                            if (failure == null) {
                                log.atInfo().addKeyValue("to", to).log("handed the leadership over");
                                return CompletableFuture.<Void>completedFuture(null);
                            }
                            log.atInfo()
                                    .addKeyValue("to", to)
                                    .addKeyValue("reason", failure.toString())
                                    .log("did not take the leadership over");
                            return handOver(followers.subList(1, followers.size()), timeout);
                        },
                        Daemons.BLOCKING)
                .thenCompose(next -> next);
    }

    CompletableFuture<Void> transfer(RaftPeerId target, Duration timeout) {
        return requestTransfer(target, timeout)
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure != null
                                    && NEVER_OVER.matcher(failure.toString()).find()) {
                                // Ratis considers the transfer still in progress, and rejects every write until this
                                // node steps down.
                                log.atWarn()
                                        .addKeyValue("to", target)
                                        .log("a transfer could not begin: this member steps down");
                                requestTransfer(null, timeout);
                            }
                        },
                        Daemons.BLOCKING);
    }

    /** @param target the next leader; null to step down and leave the choice to an election */
    private CompletableFuture<Void> requestTransfer(@Nullable RaftPeerId target, Duration timeout) {
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                client,
                division.getId(),
                division.getMemberId().getGroupId(),
                callIds.getAsLong(),
                target,
                timeout.toMillis());
        return AdminRequests.timed(AdminRequests.send(() -> server.transferLeadershipAsync(request)));
    }
}
