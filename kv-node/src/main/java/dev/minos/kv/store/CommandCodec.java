package dev.minos.kv.store;

import static dev.minos.kv.store.state.Fields.readChange;
import static dev.minos.kv.store.state.Fields.readCondition;
import static dev.minos.kv.store.state.Fields.readSession;
import static dev.minos.kv.store.state.Fields.readTransaction;
import static dev.minos.kv.store.state.Fields.requiredBytes;
import static dev.minos.kv.store.state.Fields.writeBytes;
import static dev.minos.kv.store.state.Fields.writeChange;
import static dev.minos.kv.store.state.Fields.writeCondition;
import static dev.minos.kv.store.state.Fields.writeSession;
import static dev.minos.kv.store.state.Fields.writeTransaction;

import dev.minos.kv.store.state.ConsulFields;
import dev.minos.kv.store.state.LogTime;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Commands as bytes. The first byte is the format's version, so that a newer node can still read an old log. A command is
 * written in the oldest format that can express it: nodes of format 1 read everything that does not use a newer feature,
 * and stop at what does.
 */
public final class CommandCodec {
    private static final int FORMAT = 5;
    private static final int WRITE = 1;
    private static final int BARRIER = 2;
    private static final int EXPIRE = 3;
    private static final int TOGETHER = 4;
    private static final int SET_META = 5;
    private static final int TXN = 6;
    private static final int DELETE_PREFIX = 7;
    private static final int GRANT_LEASE = 8;
    private static final int KEEP_ALIVE = 9;
    private static final int REVOKE_LEASE = 10;
    private static final int SET_QUOTA = 11;
    private static final int CONSUL = 12;
    private static final int SHARED = 13;
    private static final int GRACE_SUFFIX = 1;

    private static final int TIME_SUFFIX = 2;
    private static final int NOTES_SUFFIX = 3;

    private CommandCodec() {}

    /**
     * The content of a log entry.
     *
     * @param time null from builds up to 0.7.0, which also ignore it
     */
    public record Timed(Command command, @Nullable LogTime time, Synced synced) {
        public Timed(Command command, @Nullable LogTime time) {
            this(command, time, Synced.UNKNOWN);
        }
    }

    public static byte[] encode(Command command) {
        return encode(new Timed(command, null));
    }

    public static byte[] encode(Timed entry) {
        Command command = entry.command();
        LogTime time = entry.time();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(command.format());
            command.accept(new Encoder(out));
            if (time != null) {
                writeNotes(entry, out);
                out.writeByte(TIME_SUFFIX);
                out.write(time.encode());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    /** No state depends on the notes. They stand between the command and the time, where builds up to 0.8.0 skip them. */
    private static void writeNotes(Timed entry, DataOutputStream out) throws IOException {
        List<Integer> lifetimes = RetryNotes.of(entry.command());
        if (!lifetimes.isEmpty() || !entry.synced().equals(Synced.UNKNOWN)) {
            out.writeByte(NOTES_SUFFIX);
            out.writeInt(entry.synced().disk());
            out.writeLong(entry.synced().index());
            out.writeInt(lifetimes.size());
            for (int each : lifetimes) {
                out.writeInt(each);
            }
        }
    }

    private static Timed readNotes(Command command, LogTime time, DataInputStream in) throws IOException {
        if (in.read() != NOTES_SUFFIX) {
            return new Timed(command, time);
        }
        Synced synced = new Synced(in.readInt(), in.readLong());
        List<Integer> lifetimes = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            lifetimes.add(in.readInt());
        }
        return new Timed(
                lifetimes.isEmpty() ? command : RetryNotes.restore(command, lifetimes.iterator()), time, synced);
    }

    /** What these bytes say about their proposer's log; nothing if they are no command. */
    public static Synced synced(byte[] bytes) {
        try {
            return decodeTimed(bytes).synced();
        } catch (IOException noCommand) {
            return Synced.UNKNOWN;
        }
    }

    /** Writes the kind and the fields of a command, and returns the stream. */
    private record Encoder(DataOutputStream out) implements CommandVisitor<DataOutputStream, IOException> {
        @Override
        public DataOutputStream write(Command.Write write) throws IOException {
            out.writeByte(WRITE);
            encodeWrite(write, out);
            return out;
        }

        @Override
        public DataOutputStream together(Command.Together together) throws IOException {
            out.writeByte(TOGETHER);
            out.writeInt(together.writes().size());
            for (Command.Write write : together.writes()) {
                encodeWrite(write, out);
            }
            return out;
        }

        @Override
        public DataOutputStream shared(Command.Shared shared) throws IOException {
            out.writeByte(SHARED);
            out.writeInt(shared.commands().size());
            for (Command each : shared.commands()) {
                writeBytes(encode(each), out);
            }
            return out;
        }

        @Override
        public DataOutputStream txn(Command.Txn txn) throws IOException {
            out.writeByte(TXN);
            writeTransaction(txn.transaction(), out);
            out.writeInt(txn.maxValueBytes());
            writeSession(txn.session(), out);
            return out;
        }

        @Override
        public DataOutputStream deletePrefix(Command.DeletePrefix delete) throws IOException {
            out.writeByte(DELETE_PREFIX);
            writeBytes(delete.prefix(), out);
            writeSession(delete.session(), out);
            return out;
        }

        @Override
        public DataOutputStream grantLease(Command.GrantLease grant) throws IOException {
            out.writeByte(GRANT_LEASE);
            out.writeLong(grant.ttlMillis());
            out.writeLong(grant.nowMillis());
            out.writeUTF(grant.owner());
            out.writeInt(grant.group());
            out.writeInt(grant.groups());
            writeSession(grant.session(), out);
            return out;
        }

        @Override
        public DataOutputStream keepAlive(Command.KeepAlive keepAlive) throws IOException {
            out.writeByte(KEEP_ALIVE);
            out.writeLong(keepAlive.lease());
            out.writeLong(keepAlive.nowMillis());
            return out;
        }

        @Override
        public DataOutputStream grace(Command.Grace grace) throws IOException {
            // Builds without grace periods ignore the last byte, and so extend the lease to the same deadline.
            keepAlive(new Command.KeepAlive(grace.lease(), grace.fromMillis()));
            out.writeByte(GRACE_SUFFIX);
            return out;
        }

        @Override
        public DataOutputStream revokeLease(Command.RevokeLease revoke) throws IOException {
            out.writeByte(REVOKE_LEASE);
            out.writeLong(revoke.lease());
            writeSession(revoke.session(), out);
            return out;
        }

        @Override
        public DataOutputStream consul(Command.Consul consul) throws IOException {
            out.writeByte(CONSUL);
            ConsulFields.write(consul.request(), out);
            return out;
        }

        @Override
        public DataOutputStream setQuota(Command.SetQuota quota) throws IOException {
            out.writeByte(SET_QUOTA);
            out.writeLong(quota.bytes());
            return out;
        }

        @Override
        public DataOutputStream expire(Command.Expire expire) throws IOException {
            out.writeByte(EXPIRE);
            out.writeLong(expire.nowMillis());
            return out;
        }

        @Override
        public DataOutputStream setMeta(Command.SetMeta meta) throws IOException {
            out.writeByte(SET_META);
            out.writeUTF(meta.name());
            writeBytes(meta.value(), out);
            return out;
        }

        @Override
        public DataOutputStream barrier(Command.Barrier barrier) throws IOException {
            out.writeByte(BARRIER);
            return out;
        }
    }

    /** @throws IOException when the bytes are no command of a format that this node knows */
    public static Command decode(byte[] bytes) throws IOException {
        return decodeTimed(bytes).command();
    }

    /** As {@link #decode}, with the time. */
    public static Timed decodeTimed(byte[] bytes) throws IOException {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int format = in.readUnsignedByte();
            if (format < 1 || format > FORMAT) {
                throw new IOException(
                        "a log entry of format " + format + "; this node supports formats 1 to " + FORMAT);
            }
            int kind = in.readUnsignedByte();
            Command command = switch (kind) {
                case WRITE -> decodeWrite(in);
                case BARRIER -> new Command.Barrier();
                case TOGETHER -> decodeTogether(in);
                case SHARED -> decodeShared(in);
                case EXPIRE -> new Command.Expire(in.readLong());
                case SET_META -> new Command.SetMeta(in.readUTF(), requiredBytes(in));
                case TXN -> new Command.Txn(readTransaction(in), in.readInt(), readSession(in));
                case DELETE_PREFIX -> new Command.DeletePrefix(requiredBytes(in), readSession(in));
                case GRANT_LEASE ->
                    new Command.GrantLease(
                            in.readLong(), in.readLong(), in.readUTF(), in.readInt(), in.readInt(), readSession(in));
                case KEEP_ALIVE -> decodeKeepAlive(in);
                case REVOKE_LEASE -> new Command.RevokeLease(in.readLong(), readSession(in));
                case SET_QUOTA -> new Command.SetQuota(in.readLong());
                case CONSUL -> new Command.Consul(ConsulFields.read(in));
                default -> throw new IOException("a log entry of unknown kind " + kind);
            };
            LogTime time = in.available() < LogTime.BYTES ? null : LogTime.decode(bytes);
            return time == null ? new Timed(command, null) : readNotes(command, time, in);
        }
    }

    private static Command decodeShared(DataInputStream in) throws IOException {
        List<Command> commands = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            commands.add(decode(requiredBytes(in)));
        }
        return new Command.Shared(commands);
    }

    private static Command decodeKeepAlive(DataInputStream in) throws IOException {
        long lease = in.readLong();
        long millis = in.readLong();
        in.mark(1);
        if (in.read() == GRACE_SUFFIX) {
            return new Command.Grace(lease, millis);
        }
        in.reset();
        return new Command.KeepAlive(lease, millis);
    }

    private static void encodeWrite(Command.Write write, DataOutputStream out) throws IOException {
        out.writeInt(write.conditions().size());
        for (Condition condition : write.conditions()) {
            writeCondition(condition, out);
        }
        out.writeInt(write.changes().size());
        for (Change change : write.changes()) {
            writeChange(change, out);
        }
        writeSession(write.session(), out);
    }

    private static Command.Write decodeWrite(DataInputStream in) throws IOException {
        List<Condition> conditions = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            conditions.add(readCondition(in));
        }
        List<Change> changes = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            changes.add(readChange(in));
        }
        return new Command.Write(changes, conditions, readSession(in));
    }

    private static Command.Together decodeTogether(DataInputStream in) throws IOException {
        List<Command.Write> writes = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            writes.add(decodeWrite(in));
        }
        return new Command.Together(writes);
    }
}
