package dev.minos.drivers.zookeeper;

import dev.minos.drivers.zookeeper.Calls.Result;
import dev.minos.drivers.zookeeper.Calls.Stop;
import dev.minos.drivers.zookeeper.ZooKeeperDriver.Barrier;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.StoredNumbers;
import dev.minos.system.internal.spi.ValueSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.jspecify.annotations.Nullable;

/**
 * The standard requests as calls to ZooKeeper. Only reads depend on the server's replica. Every other result, a mismatch
 * included, is decided by a call that goes through the leader and a quorum. A call is followed by another attempt only if
 * that quorum has rejected it.
 */
record ZooKeeperOperations(Calls calls, Layout layout, String node) {
    private static final int MAX_ROUNDS = 8;

    static boolean supports(Request request) {
        return request instanceof Request.Read
                || request instanceof Request.Write
                || request instanceof Request.Delete
                || request instanceof Request.Cas
                || request instanceof Request.Page
                || request instanceof Transaction;
    }

    /** @param barrier that of the request's read mode */
    Reply run(Request request, Barrier barrier) throws Stop {
        if (request instanceof Request.Write write) {
            return write(layout.path(write.key()), write.value());
        }
        if (request instanceof Request.Cas cas) {
            return cas(cas);
        }
        if (request instanceof Request.Delete) {
            return delete(request.key());
        }
        if (!request.changes()) {
            pass(barrier);
        }
        if (request instanceof Transaction transaction) {
            return transaction(transaction);
        }
        if (request instanceof Request.Page page) {
            return page(page);
        }
        OpResult.GetDataResult znode = calls.get(layout.path(request.key()));
        return znode == null
                ? Reply.ok(null, -1, node)
                : Reply.ok(Calls.text(znode), znode.getStat().getMzxid(), node);
    }

    private void pass(Barrier barrier) throws Stop {
        if (barrier == Barrier.SYNC) {
            calls.sync(layout.root());
        } else if (barrier == Barrier.WRITE) {
            calls.confirm(List.of(Op.check(layout.root(), Calls.ANY_VERSION)));
        }
    }

    /** Creates the root and the guards, unless they exist. */
    void createSkeleton() throws Stop {
        List<Op> creates =
                layout.skeleton().stream().map(path -> Calls.create(path, "")).toList();
        if (calls.confirm(creates).code() == Code.NONODE) {
            throw new Stop(Code.NONODE, "the parent of " + layout.root() + " does not exist");
        }
    }

    private Reply write(String path, String value) throws Stop {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Result result = calls.change(List.of(Calls.set(path, value, Calls.ANY_VERSION)));
            if (!result.isOk()) {
                result = calls.change(List.of(Calls.create(path, value)));
            }
            if (result.isOk()) {
                return written(result);
            }
            createSkeletonIfMissing(result);
        }
        throw contended();
    }

    /** The ensemble is empty at first, and again if it loses its data. */
    private void createSkeletonIfMissing(Result result) throws Stop {
        if (result.code() == Code.NONODE && calls.get(layout.root()) == null) {
            createSkeleton();
        }
    }

    private Reply delete(String key) throws Stop {
        // NONODE says that the key was absent, which is all that a delete promises.
        calls.change(List.of(
                Op.delete(layout.path(key), Calls.ANY_VERSION), Calls.set(layout.guard(key), "", Calls.ANY_VERSION)));
        return Reply.ok(null, -1, node);
    }

    private Reply cas(Request.Cas cas) throws Stop {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            Snapshot snapshot = new Snapshot(calls, layout, cas.keys());
            String current = snapshot.value(cas.key());
            boolean matches = Objects.equals(current, cas.expected());
            Result result = matches
                    ? calls.change(snapshot.commit(Map.of(cas.key(), cas.value())))
                    : calls.confirm(snapshot.commit(Map.of()));
            if (result.isOk()) {
                return matches ? written(result) : Reply.mismatch(new Reply.Actual(current), -1, node);
            }
            createSkeletonIfMissing(result);
        }
        throw contended();
    }

    /** A transaction that writes is validated at its commit. One that only reads is as fresh as its mode. */
    private Reply transaction(Transaction transaction) throws Stop {
        Snapshot snapshot = new Snapshot(calls, layout, transaction.keys());
        Map<String, String> writes = new HashMap<>();
        List<@Nullable Object> results = new ArrayList<>();
        for (Transaction.Step step : transaction.steps()) {
            String text = writes.getOrDefault(step.key(), snapshot.value(step.key()));
            results.add(step.isRead() ? StoredNumbers.result(step, text) : null);
            if (!step.isRead()) {
                String next = applied(step, text, transaction.valueSize());
                if (next == null) {
                    return Reply.mismatch(null, -1, node);
                }
                writes.put(step.key(), next);
            }
        }
        if (!writes.isEmpty()) {
            Result result = calls.change(snapshot.commit(writes));
            if (!result.isOk()) {
                boolean wasEmpty = result.code() == Code.NONODE && calls.get(layout.root()) == null;
                if (!wasEmpty) {
                    return Reply.mismatch(null, -1, node);
                }
                createSkeleton();
                return transaction(transaction);
            }
        }
        return Reply.data(results, node);
    }

    /** The text of a key after a step that writes; null if the step aborts the transaction. */
    private static @Nullable String applied(Transaction.Step step, @Nullable String text, ValueSize size) {
        if (step.kind() == Transaction.Kind.APPEND) {
            return Objects.requireNonNullElse(text, "") + StoredNumbers.element(size.padded(step.key(), step.value()));
        }
        if (step.kind() == Transaction.Kind.WRITE) {
            return size.padded(step.key(), step.value());
        }
        return StoredNumbers.number(text == null ? "0" : size.plain(text)) instanceof Long old
                        && old + step.value() >= 0
                ? size.padded(step.key(), old + step.value())
                : null;
    }

    /** Reads the list of keys and their values in one call, again until the list names no key that was not read. */
    private Reply page(Request.Page page) throws Stop {
        List<String> wanted = List.of();
        while (true) {
            List<Op> reads = new ArrayList<>(List.of(Op.getChildren(layout.root())));
            wanted.forEach(key -> reads.add(Op.getData(layout.path(key))));
            List<OpResult> results = calls.read(reads);
            List<String> keys = keys(page, results.get(0));
            List<Reply.Item> items = new ArrayList<>();
            for (int i = 0; i < wanted.size(); i++) {
                if (results.get(i + 1) instanceof OpResult.GetDataResult znode) {
                    items.add(new Reply.Item(
                            wanted.get(i), Calls.text(znode), znode.getStat().getMzxid()));
                }
            }
            wanted = keys.subList(0, Math.min(keys.size(), page.limit()));
            if (items.stream().map(Reply.Item::key).toList().equals(wanted)) {
                return Reply.page(new Reply.Page(items, keys.size() > wanted.size()), -1, node);
            }
        }
    }

    private List<String> keys(Request.Page page, OpResult listing) {
        String after = page.after();
        return (listing instanceof OpResult.GetChildrenResult root ? root.getChildren() : List.<String>of())
                .stream()
                        .map(layout::key)
                        .filter(key -> key != null
                                && key.startsWith(page.key())
                                && (after == null || key.compareTo(after) > 0))
                        .sorted()
                        .toList();
    }

    /** The version is the zxid of the write, where ZooKeeper returns it. */
    private Reply written(Result result) {
        OpResult last = result.results().get(result.results().size() - 1);
        return Reply.ok(
                null, last instanceof OpResult.SetDataResult set ? set.getStat().getMzxid() : -1, node);
    }

    private static Stop contended() {
        return new Stop(Code.BADVERSION, "the key changed during each of " + MAX_ROUNDS + " attempts");
    }
}
