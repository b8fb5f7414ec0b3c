package dev.minos.kv.raft.group;

import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.Page;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.Sharing;
import dev.minos.kv.store.consul.Answer;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Request;
import dev.minos.kv.store.txn.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Commands that wait together, and then share log entries as their {@link Sharing} allows. No two name the same key, end the
 * same lease or have the same client. One thread at a time.
 */
final class SharedEntry {
    private static final int MOST_WRITES = 128;
    private static final int MOST_BYTES = 64 << 10;

    private final List<Member> members = new ArrayList<>();
    private final Set<Object> keysAndClients = new HashSet<>();
    private long bytes;

    /** A write that waits, and what decides with which others it may share an entry. */
    record Member(
            Command write, CompletableFuture<Result> answer, Sharing sharing, List<Object> keysAndClient, long bytes) {
        static Member of(Command write, Sharing sharing) {
            List<Object> keysAndClient = new ArrayList<>();
            long bytes = valueBytes(write);
            for (byte[] key : write.keys()) {
                keysAndClient.add(ByteBuffer.wrap(key));
                bytes += key.length;
            }
            // A renewal names nothing: unlike a key, a lease shows the earlier renewals of its entry.
            if (write.lease() != Change.NO_LEASE && !write.isRenewal()) {
                keysAndClient.add(write.lease());
            }
            Session session = write.session();
            if (session != null) {
                keysAndClient.add(session.client());
            }
            return new Member(write, new CompletableFuture<>(), sharing, keysAndClient, bytes);
        }

        private static long valueBytes(Command command) {
            if (command instanceof Command.Write write) {
                return bytes(write.changes(), write.conditions());
            }
            if (command instanceof Command.Txn txn) {
                List<Transaction.Compare> compares = txn.transaction().compares();
                return bytes(
                        txn.transaction().changes(),
                        compares.stream().map(Transaction.Compare::condition).toList());
            }
            return command instanceof Command.Consul consul
                    ? consul.operations().stream()
                            .mapToLong(each -> each.value().length)
                            .sum()
                    : 0;
        }

        private static long bytes(List<Change> changes, List<Condition> conditions) {
            long bytes = 0;
            for (Change change : changes) {
                byte[] value = change.value();
                bytes += value == null ? 0 : value.length;
            }
            for (Condition condition : conditions) {
                bytes += bytes(condition);
            }
            return bytes;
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

        private Operation operation() {
            return ((Command.Consul) write).operations().get(0);
        }
    }

    static SharedEntry of(Member only) {
        SharedEntry entry = new SharedEntry();
        entry.add(only);
        return entry;
    }

    List<Member> members() {
        return members;
    }

    boolean takes(Member member) {
        return members.isEmpty()
                || (bytes + member.bytes <= MOST_BYTES && Collections.disjoint(keysAndClients, member.keysAndClient));
    }

    void add(Member member) {
        members.add(member);
        keysAndClients.addAll(member.keysAndClient);
        bytes += member.bytes;
    }

    boolean isFull() {
        return bytes >= MOST_BYTES || members.size() == MOST_WRITES;
    }

    /** Returns the log entries for these commands. Entries that are proposed in a row still share their syncs and messages. */
    List<SharedEntry> split() {
        Map<Object, SharedEntry> entries = new LinkedHashMap<>();
        for (Member member : members) {
            Object company = member.sharing == Sharing.ALONE ? member.answer : member.sharing;
            entries.computeIfAbsent(company, any -> new SharedEntry()).members.add(member);
        }
        return List.copyOf(entries.values());
    }

    /** Returns the command of one of the entries that {@link #split} returns. */
    Command command() {
        Command first = members.get(0).write;
        if (members.size() == 1) {
            return first;
        }
        if (first instanceof Command.Consul consul && members.get(0).sharing == Sharing.CONSUL_PUTS) {
            return new Command.Consul(new Request.Transact(
                    members.stream().map(Member::operation).toList(),
                    consul.request().nowMillis()));
        }
        List<Command> all = members.stream().map(Member::write).toList();
        return all.stream().allMatch(Command.Write.class::isInstance)
                ? new Command.Together(
                        all.stream().map(Command.Write.class::cast).toList())
                : new Command.Shared(all);
    }

    /** Whether no write was applied because of some of them, as at the quota. Each must then be proposed alone. */
    boolean isRejectedTogether(@Nullable Result result) {
        return members.size() > 1 && result instanceof Result.Rejected;
    }

    /** Gives each write its part of the entry's result. */
    void answer(Result result) {
        if (members.size() > 1 && result instanceof Result.Consul all) {
            Iterator<Page.Item> written = all.answer().items().iterator();
            for (Member member : members) {
                List<Page.Item> own =
                        member.operation().verb() == Operation.Verb.SET ? List.of(written.next()) : List.of();
                member.answer.complete(new Result.Consul(all.index(), new Answer(own, List.of(), null)));
            }
            return;
        }
        for (int i = 0; i < members.size(); i++) {
            members.get(i)
                    .answer
                    .complete(
                            result instanceof Result.Each each ? each.results().get(i) : result);
        }
    }
}
