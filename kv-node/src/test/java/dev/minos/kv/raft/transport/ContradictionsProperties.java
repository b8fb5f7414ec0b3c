package dev.minos.kv.raft.transport;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.kv.store.Position;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** Compares {@link Contradictions} with a comparison of two whole logs. A log is the list of its entries' authors. */
final class ContradictionsProperties {
    @Property(tries = 2000)
    void noLeaderOfOneHistoryContradictsAFollower(@ForAll long seed) {
        Random random = new Random(seed);
        List<Author> history = extended(List.of(author(1, 0)), 8, 0, random);
        int committed = random.nextInt(history.size());
        List<Author> follower = extended(history.subList(0, committed + 1), 3, 0, random);
        // A deposed leader may lack committed entries, and have others in their place.
        boolean isDeposed = random.nextBoolean();
        int shared = isDeposed ? random.nextInt(history.size()) : random.nextInt(committed, history.size());
        List<Author> leader = extended(history.subList(0, shared + 1), 3, 0, random);
        long term = last(leader).term() + (isDeposed ? 1 : 0);
        int previous = random.nextInt(leader.size());

        AppendEntriesRequestProto request =
                request(leader, random.nextInt(shared + 1), previous, random.nextInt(previous, leader.size()));
        int snapshot = random.nextInt(-1, committed + 1);
        assertNull(new Contradictions(log(follower, snapshot), position(follower, committed), term).in(request));
    }

    @Property(tries = 2000)
    void aRequestThatDiffersFromACommittedEntryIsFound(@ForAll long seed) {
        Random random = new Random(seed);
        List<Author> common = extended(List.of(author(1, 0)), 3, 0, random);
        List<Author> follower = extended(common, 5, 1, random);
        List<Author> leader = extended(common, 5, 2, random);
        int committed = random.nextInt(follower.size());
        int previous = random.nextInt(leader.size());
        int end = random.nextInt(previous, leader.size());
        // Entries with equal terms are compared by their authors when the leader has moved on to them.
        boolean differs = (previous <= committed && !leader.get(previous).equals(follower.get(previous)))
                || IntStream.rangeClosed(previous, Math.min(end, committed))
                        .anyMatch(i -> leader.get(i).term() != follower.get(i).term());

        String found = new Contradictions(log(follower, -1), position(follower, committed), 1)
                .in(request(leader, 0, previous, end));
        if (differs) {
            assertNotNull(found);
        } else if (leader.size() == common.size() && follower.size() == common.size()) {
            assertNull(found);
        }
    }

    /** @param branch logs of different branches have different leaders in their new terms */
    private static List<Author> extended(List<Author> start, int most, int branch, Random random) {
        List<Author> log = new ArrayList<>(start);
        for (int left = random.nextInt(most + 1); left > 0; left--) {
            boolean staysInTerm =
                    random.nextBoolean() && last(log).equals(author(last(log).term(), branch));
            log.add(staysInTerm ? last(log) : author(last(log).term() + random.nextInt(1, 3), branch));
        }
        return log;
    }

    private static Author author(long term, int branch) {
        return new Author(term, ClientId.valueOf(new UUID(term, branch)).toByteString());
    }

    private static Author last(List<Author> log) {
        return log.get(log.size() - 1);
    }

    private static Position position(List<Author> log, int index) {
        return new Position(log.get(index).term(), index);
    }

    private static AppendEntriesRequestProto request(List<Author> log, int committed, int previous, int end) {
        LeaderHistory history = new LeaderHistory(position(log, committed), List.of(last(log), log.get(previous)));
        return AppendEntriesRequestProto.newBuilder()
                .setLeaderTerm(last(log).term())
                .setPreviousLog(TermIndex.valueOf(entry(log, previous)).toProto())
                .addAllEntries(IntStream.rangeClosed(previous + 1, end)
                        .mapToObj(index -> entry(log, index))
                        .toList())
                .setUnknownFields(history.encode())
                .build();
    }

    private static LogEntryProto entry(List<Author> log, int index) {
        return LogEntryProto.newBuilder()
                .setIndex(index)
                .setTerm(log.get(index).term())
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(log.get(index).process()))
                .build();
    }

    private static RaftLog log(List<Author> entries, long snapshot) {
        List<LogEntryProto> kept = IntStream.range((int) snapshot + 1, entries.size())
                .mapToObj(index -> entry(entries, index))
                .toList();
        return (RaftLog) Proxy.newProxyInstance(
                RaftLog.class.getClassLoader(), new Class<?>[] {RaftLog.class}, (proxy, method, arguments) -> {
                    return switch (method.getName()) {
                        case "getNextIndex" -> (long) entries.size();
                        case "getSnapshotIndex" -> snapshot;
                        case "contains" -> kept.stream().map(TermIndex::valueOf).anyMatch(arguments[0]::equals);
                        case "get" -> find(kept, (long) arguments[0]);
                        case "getTermIndex" -> TermIndex.valueOf(find(kept, (long) arguments[0]));
                        default -> throw new UnsupportedOperationException(method.getName());
                    };
                });
    }

    private static @Nullable LogEntryProto find(List<LogEntryProto> entries, long index) {
        return entries.stream()
                .filter(entry -> entry.getIndex() == index)
                .findFirst()
                .orElse(null);
    }
}
