package dev.minos.drivers.zookeeper;

import dev.minos.system.internal.spi.Sends;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one request, with one deadline. Each waits for its own callback, so a late response reaches no other call.
 * It knows whether the request can have taken effect when it ends early. Belongs to one thread.
 */
final class Calls {
    static final int ANY_VERSION = -1;

    private final ZooKeeper zooKeeper;
    private final ZooKeeperErrors errors;
    private final long deadlineNanos;
    private final List<Supplier<String>> sent = new ArrayList<>();
    private final List<Result> received = new ArrayList<>();
    private boolean mayHaveChanged;
    private Code latestChange = Code.OK;

    /** @param results one for each operation, if the call succeeded */
    record Result(Code code, List<OpResult> results) {
        boolean isOk() {
            return code == Code.OK;
        }
    }

    /** The request cannot go on. */
    static final class Stop extends Exception {
        private static final long serialVersionUID = 1L;

        private final Code code;

        Stop(Code code, String reason) {
            super(reason, null, false, false);
            this.code = code;
        }

        Stop(Code code) {
            this(code, code.name());
        }

        Code code() {
            return code;
        }
    }

    Calls(ZooKeeper zooKeeper, ZooKeeperErrors errors, long deadlineNanos) {
        this.zooKeeper = zooKeeper;
        this.errors = errors;
        this.deadlineNanos = deadlineNanos;
    }

    static Op create(String path, String value) {
        return Op.create(path, bytes(value), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    static Op set(String path, String value, int version) {
        return Op.setData(path, bytes(value), version);
    }

    private static byte[] bytes(String value) {
        return value.getBytes(StandardCharsets.UTF_8);
    }

    static String text(OpResult.GetDataResult znode) {
        return znode.getData() == null ? "" : new String(znode.getData(), StandardCharsets.UTF_8);
    }

    void sync(String path) throws Stop {
        require(call(
                () -> "sync " + path,
                done -> zooKeeper.sync(path, (code, at, context) -> done.complete(result(code, List.of())), null)));
    }

    /** From the server's replica; null if there is no such znode. */
    OpResult.@Nullable GetDataResult get(String path) throws Stop {
        Result result = call(
                () -> "get " + path,
                done -> zooKeeper.getData(
                        path,
                        false,
                        (code, at, context, data, stat) -> done.complete(result(
                                code, stat == null ? List.of() : List.of(new OpResult.GetDataResult(data, stat)))),
                        null));
        return result.code() == Code.NONODE
                ? null
                : (OpResult.GetDataResult) require(result).results().get(0);
    }

    /** One state of the server's replica. The result for a znode that does not exist is an error result. */
    List<OpResult> read(List<Op> reads) throws Stop {
        Result result = multi(reads);
        if (result.results().size() != reads.size()) {
            throw new Stop(result.isOk() ? Code.MARSHALLINGERROR : result.code());
        }
        for (OpResult one : result.results()) {
            if (one instanceof OpResult.ErrorResult error && error.getErr() != Code.NONODE.intValue()) {
                throw new Stop(code(error.getErr()));
            }
        }
        return result.results();
    }

    /** Operations that go through the leader and a quorum, but leave every key as it is. */
    Result confirm(List<Op> operations) throws Stop {
        return okOrConflict(multi(operations));
    }

    /** Operations that change keys, all or none. */
    Result change(List<Op> operations) throws Stop {
        requireTime();
        if (latestChange != Code.OK) {
            Sends.again("'" + latestChange + "'", null);
        }
        mayHaveChanged = true;
        Result result = multi(operations);
        latestChange = result.code();
        mayHaveChanged = !errors.hadNoEffect(result.code());
        return okOrConflict(result);
    }

    private Result multi(List<Op> operations) throws Stop {
        return call(
                () -> operations.stream().map(Calls::shown).collect(Collectors.joining(", ", "multi [", "]")),
                done -> zooKeeper.multi(
                        operations,
                        (code, path, context, results) ->
                                done.complete(result(code, Objects.requireNonNullElse(results, List.of()))),
                        null));
    }

    private Result call(Supplier<String> shown, Consumer<CompletableFuture<Result>> start) throws Stop {
        requireTime();
        sent.add(shown);
        CompletableFuture<Result> done = new CompletableFuture<>();
        start.accept(done);
        try {
            Result result = done.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            received.add(result);
            return result;
        } catch (TimeoutException | ExecutionException e) {
            throw timeout();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Stop(Code.REQUESTTIMEOUT, "interrupted");
        }
    }

    private void requireTime() throws Stop {
        if (System.nanoTime() - deadlineNanos >= 0) {
            throw timeout();
        }
    }

    private static Stop timeout() {
        return new Stop(Code.REQUESTTIMEOUT, "timeout");
    }

    private static Result result(int code, List<OpResult> results) {
        return new Result(code(code), results);
    }

    /** A newer server may know more codes than the library. */
    private static Code code(int number) {
        try {
            return Objects.requireNonNullElse(Code.get(number), Code.SYSTEMERROR);
        } catch (IllegalArgumentException e) {
            return Code.SYSTEMERROR;
        }
    }

    private static Result okOrConflict(Result result) throws Stop {
        return ZooKeeperErrors.isConflict(result.code()) ? result : require(result);
    }

    private static Result require(Result result) throws Stop {
        if (!result.isOk()) {
            throw new Stop(result.code());
        }
        return result;
    }

    boolean mayHaveChanged() {
        return mayHaveChanged;
    }

    String sent() {
        return sent.stream().map(Supplier::get).collect(Collectors.joining("; "));
    }

    String received() {
        return received.stream().map(Calls::shown).collect(Collectors.joining("; "));
    }

    private static String shown(Op operation) {
        String name = switch (operation.getType()) {
            case ZooDefs.OpCode.create -> "create";
            case ZooDefs.OpCode.delete -> "delete";
            case ZooDefs.OpCode.setData -> "set";
            case ZooDefs.OpCode.check -> "check";
            case ZooDefs.OpCode.getChildren -> "children";
            default -> "get";
        };
        return name + " " + operation.getPath();
    }

    private static String shown(Result result) {
        StringBuilder text = new StringBuilder(result.code().name());
        for (OpResult one : result.results()) {
            if (one instanceof OpResult.GetDataResult znode) {
                Stat stat = znode.getStat();
                text.append(" \"")
                        .append(text(znode))
                        .append("\" (version ")
                        .append(stat.getVersion())
                        .append(')');
            }
        }
        return text.toString();
    }
}
