package dev.minos.kv.store.state;

import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.Session;
import dev.minos.kv.store.txn.Transaction;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The binary form of the parts that commands consist of. */
public final class Fields {
    /** In place of a change's lifetime: its attributes come first. No lease has this id. */
    private static final long ATTRIBUTES_FOLLOW = Long.MIN_VALUE;

    private Fields() {}

    public static void writeTransaction(Transaction transaction, DataOutputStream out) throws IOException {
        out.writeInt(transaction.compares().size());
        for (Transaction.Compare compare : transaction.compares()) {
            writeBytes(compare.key(), out);
            writeCondition(compare.condition(), out);
        }
        for (List<Transaction.Operation> branch : List.of(transaction.success(), transaction.failure())) {
            out.writeInt(branch.size());
            for (Transaction.Operation operation : branch) {
                out.writeByte(operation.kind().ordinal());
                writeChange(operation.change(), out);
            }
        }
    }

    public static Transaction readTransaction(DataInputStream in) throws IOException {
        List<Transaction.Compare> compares = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            compares.add(new Transaction.Compare(requiredBytes(in), readCondition(in)));
        }
        return new Transaction(compares, readOperations(in), readOperations(in));
    }

    private static List<Transaction.Operation> readOperations(DataInputStream in) throws IOException {
        Transaction.Kind[] kinds = Transaction.Kind.values();
        List<Transaction.Operation> operations = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            int kind = in.readUnsignedByte();
            if (kind >= kinds.length) {
                throw new IOException("an operation of unknown kind " + kind);
            }
            operations.add(new Transaction.Operation(kinds[kind], readChange(in)));
        }
        return operations;
    }

    public static void writeChange(Change change, DataOutputStream out) throws IOException {
        writeBytes(change.key(), out);
        writeBytes(change.value(), out);
        Attributes attributes = change.attributes();
        if (attributes != null) {
            out.writeLong(ATTRIBUTES_FOLLOW);
            writeBytes(Records.encode(attributes), out);
        }
        out.writeLong(Records.lifetime(change.expiresMillis(), change.lease()));
    }

    public static Change readChange(DataInputStream in) throws IOException {
        byte[] key = requiredBytes(in);
        byte[] value = readBytes(in);
        long lifetime = in.readLong();
        Attributes attributes = null;
        if (lifetime == ATTRIBUTES_FOLLOW) {
            attributes = Records.attributes(ByteBuffer.wrap(requiredBytes(in)));
            lifetime = in.readLong();
        }
        return new Change(key, value, Records.expiresMillis(lifetime), Records.leaseId(lifetime), attributes);
    }

    public static void writeSession(@Nullable Session session, DataOutputStream out) throws IOException {
        out.writeBoolean(session != null);
        if (session != null) {
            out.writeUTF(session.client());
            out.writeLong(session.sequence());
        }
    }

    public static @Nullable Session readSession(DataInputStream in) throws IOException {
        return in.readBoolean() ? new Session(in.readUTF(), in.readLong()) : null;
    }

    public static void writeCondition(Condition condition, DataOutputStream out) throws IOException {
        if (condition instanceof Condition.Present) {
            out.writeByte(1);
        } else if (condition instanceof Condition.Absent) {
            out.writeByte(2);
        } else if (condition instanceof Condition.VersionIn in) {
            out.writeByte(3);
            writeVersions(in.versions(), out);
        } else if (condition instanceof Condition.VersionNotIn notIn) {
            out.writeByte(4);
            writeVersions(notIn.versions(), out);
        } else if (condition instanceof Condition.ValueIs is) {
            out.writeByte(5);
            writeBytes(is.value(), out);
        }
    }

    public static Condition readCondition(DataInputStream in) throws IOException {
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case 1 -> new Condition.Present();
            case 2 -> new Condition.Absent();
            case 3 -> new Condition.VersionIn(readVersions(in));
            case 4 -> new Condition.VersionNotIn(readVersions(in));
            case 5 -> new Condition.ValueIs(requiredBytes(in));
            default -> throw new IOException("a condition of unknown kind " + kind);
        };
    }

    /** In their order: the same command has the same bytes on every node. */
    private static void writeVersions(Set<Long> versions, DataOutputStream out) throws IOException {
        out.writeInt(versions.size());
        for (long version : new TreeSet<>(versions)) {
            out.writeLong(version);
        }
    }

    private static Set<Long> readVersions(DataInputStream in) throws IOException {
        Set<Long> versions = new HashSet<>();
        for (int i = in.readInt(); i > 0; i--) {
            versions.add(in.readLong());
        }
        return versions;
    }

    public static void writeBytes(byte @Nullable [] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes == null ? -1 : bytes.length);
        if (bytes != null) {
            out.write(bytes);
        }
    }

    static byte @Nullable [] readBytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    public static byte[] requiredBytes(DataInputStream in) throws IOException {
        byte[] bytes = readBytes(in);
        if (bytes == null) {
            throw new IOException("a log entry is truncated");
        }
        return bytes;
    }
}
