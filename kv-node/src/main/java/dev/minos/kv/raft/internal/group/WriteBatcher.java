package dev.minos.kv.raft.internal.group;

import dev.minos.kv.raft.Failure;
import dev.minos.kv.raft.WriteFailedException;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Session;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets writes that come at the same time share a log entry, since an entry costs the same whatever it holds. A write that
 * meets no entry under way is proposed at once. Others wait together until that one is answered, until somebody comes who
 * does not fit, or until they have waited long enough; so never more than one entry waits. Any thread.
 */
public final class WriteBatcher {
    private static final int MOST_WRITES = 128;
    private static final int MOST_BYTES = 64 << 10;
    private static final int BACKLOG_ENTRIES = 16;

    private final Function<Command, CompletableFuture<Result>> proposer;
    private final Duration longestWait;
    private final Duration timeout;
    private final Executor executor;
    private Company waiting = new Company();
    private int underWay;

    /**
     * @param longestWait for an entry under way, which may take long where nodes are far apart
     * @param timeout of a write
     * @param executor proposes those who waited, since the thread that brings an answer must not be held up
     */
    public WriteBatcher(
            Function<Command, CompletableFuture<Result>> proposer,
            Duration longestWait,
            Duration timeout,
            Executor executor) {
        this.proposer = proposer;
        this.longestWait = longestWait;
        this.timeout = timeout;
        this.executor = executor;
    }

    /** Fails as the entry does that the write is part of, or because its time is over. */
    public CompletableFuture<Result> add(Command.Write write) {
        Member member = Member.of(write);
        List<Company> due = new ArrayList<>();
        synchronized (this) {
            if (!waiting.takes(member)) {
                due.add(leave());
            }
            waiting.add(member);
            if (underWay == 0 || waiting.isFull()) {
                due.add(leave());
            } else if (waiting.members.size() == 1) {
                limitWaitOf(waiting);
            }
        }
        due.forEach(this::propose);
        return member.answer
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(WriteBatcher::fail);
    }

    /** Whether more entries are under way than small writes cause while the log keeps up. */
    public synchronized boolean isBacklogged() {
        return underWay >= BACKLOG_ENTRIES;
    }

    private void limitWaitOf(Company company) {
        CompletableFuture.delayedExecutor(longestWait.toNanos(), TimeUnit.NANOSECONDS, executor)
                .execute(() -> {
                    synchronized (this) {
                        if (company != waiting) {
                            return;
                        }
                        leave();
                    }
                    propose(company);
                });
    }

    private Company leave() {
        Company due = waiting;
        waiting = new Company();
        underWay++;
        return due;
    }

    private void propose(Company company) {
        proposer.apply(company.command()).whenComplete((result, failure) -> {
            Company next = next();
            if (next != null) {
                executor.execute(() -> propose(next));
            }
            company.answer(result, failure);
        });
    }

    /** After an answer: those who waited for it. */
    private synchronized @Nullable Company next() {
        underWay--;
        return underWay == 0 && !waiting.members.isEmpty() ? leave() : null;
    }

    private static Result fail(Throwable failure) {
        Throwable cause = Failure.unwrap(failure);
        throw cause instanceof WriteFailedException known
                ? known
                : new WriteFailedException(Failure.ofWrite(cause, true), cause);
    }

    /** A write that waits, and what decides with whom it may share an entry. */
    private record Member(
            Command.Write write, CompletableFuture<Result> answer, List<Object> keysAndClient, long bytes) {
        static Member of(Command.Write write) {
            List<Object> keysAndClient = new ArrayList<>();
            long bytes = 0;
            for (Change change : write.changes()) {
                byte[] value = change.value();
                keysAndClient.add(ByteBuffer.wrap(change.key()));
                bytes += change.key().length + (value == null ? 0 : value.length);
            }
            for (Condition condition : write.conditions()) {
                bytes += bytes(condition);
            }
            Session session = write.session();
            if (session != null) {
                keysAndClient.add(session.client());
            }
            return new Member(write, new CompletableFuture<>(), keysAndClient, bytes);
        }

        private static long bytes(Condition condition) {
            if (condition instanceof Condition.ValueIs is) {
                return is.value().length;
            }
            if (condition instanceof Condition.VersionIn in) {
                return (long) in.versions().size() * Long.BYTES;
            }
            return condition instanceof Condition.VersionNotIn not
                    ? (long) not.versions().size() * Long.BYTES
                    : 0;
        }
    }

    /** Writes that share an entry: no two have a key or a client in common. */
    private static final class Company {
        private final List<Member> members = new ArrayList<>();
        private final Set<Object> keysAndClients = new HashSet<>();
        private long bytes;

        boolean takes(Member member) {
            return members.isEmpty()
                    || (bytes + member.bytes <= MOST_BYTES
                            && member.keysAndClient.stream().noneMatch(keysAndClients::contains));
        }

        void add(Member member) {
            members.add(member);
            keysAndClients.addAll(member.keysAndClient);
            bytes += member.bytes;
        }

        boolean isFull() {
            return bytes >= MOST_BYTES || members.size() == MOST_WRITES;
        }

        Command command() {
            return members.size() == 1
                    ? members.get(0).write
                    : new Command.Together(members.stream().map(Member::write).toList());
        }

        void answer(@Nullable Result result, @Nullable Throwable failure) {
            for (int i = 0; i < members.size(); i++) {
                CompletableFuture<Result> answer = members.get(i).answer;
                if (failure != null) {
                    answer.completeExceptionally(failure);
                } else {
                    answer.complete(
                            result instanceof Result.Each each ? each.results().get(i) : result);
                }
            }
        }
    }
}
