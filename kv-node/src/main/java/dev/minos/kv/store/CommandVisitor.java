package dev.minos.kv.store;

/**
 * A computation with one method for each kind of {@link Command}. No method has a default, so no kind can be forgotten.
 *
 * @param <R> the result
 * @param <X> what the computation may throw
 */
public interface CommandVisitor<R, X extends Exception> {
    R write(Command.Write command) throws X;

    R together(Command.Together command) throws X;

    R shared(Command.Shared command) throws X;

    R txn(Command.Txn command) throws X;

    R deletePrefix(Command.DeletePrefix command) throws X;

    R grantLease(Command.GrantLease command) throws X;

    R keepAlive(Command.KeepAlive command) throws X;

    R grace(Command.Grace command) throws X;

    R revokeLease(Command.RevokeLease command) throws X;

    R consul(Command.Consul command) throws X;

    R setQuota(Command.SetQuota command) throws X;

    R expire(Command.Expire command) throws X;

    R setMeta(Command.SetMeta command) throws X;

    R barrier(Command.Barrier command) throws X;
}
