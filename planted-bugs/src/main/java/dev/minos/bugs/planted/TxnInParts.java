package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.kv.raft.KvGroup;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Result;
import dev.minos.kv.store.txn.OperationResult;
import dev.minos.kv.store.txn.Transaction;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import net.bytebuddy.asm.Advice;
import org.jspecify.annotations.Nullable;

/** Other transactions get between the parts, so the writes of two transactions interleave. */
public final class TxnInParts extends PlantedBug {
    public TxnInParts() {
        super(
                "Each operation of a transaction is a log entry of its own",
                Place.of("dev.minos.kv.raft.KvGroup", "write", 1),
                Hunt.by("txn-appends.yaml").showing("G0"));
    }

    /** The compares with the first operation, then the other operations, which are split again. */
    public static CompletableFuture<Result> inParts(KvGroup group, Command.Txn txn) {
        Transaction whole = txn.transaction();
        List<Transaction.Operation> operations = whole.success();
        Transaction first = new Transaction(whole.compares(), operations.subList(0, 1), whole.failure());
        Transaction rest = new Transaction(List.of(), operations.subList(1, operations.size()), List.of());
        return group.write(new Command.Txn(first, txn.maxValueBytes(), null))
                .thenCompose(result -> result instanceof Result.Transacted head && head.succeeded()
                        ? group.write(new Command.Txn(rest, txn.maxValueBytes(), null))
                                .thenApply(tail -> joined(head, tail))
                        : CompletableFuture.completedFuture(result));
    }

    private static Result joined(Result.Transacted head, Result rest) {
        List<OperationResult> first = head.results();
        if (first == null || !(rest instanceof Result.Transacted tail) || tail.results() == null) {
            throw new IllegalStateException("a part of the transaction has no results");
        }
        return new Result.Transacted(
                tail.index(),
                true,
                Stream.concat(first.stream(), tail.results().stream()).toList(),
                false);
    }

    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static @Nullable CompletableFuture<Result> begin(@Advice.This KvGroup group, @Advice.Argument(0) Command command) {
        return command instanceof Command.Txn txn && txn.transaction().success().size() > 1
                ? inParts(group, txn)
                : null;
    }

    @Advice.OnMethodExit
    static void end(
            @Advice.Enter @Nullable CompletableFuture<Result> parts,
            @Advice.Return(readOnly = false) CompletableFuture<Result> returned) {
        if (parts != null) {
            returned = parts;
        }
    }
}
