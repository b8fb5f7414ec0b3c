package dev.minos.kv.store.state;

import dev.minos.kv.store.StoreException;
import dev.minos.kv.store.consul.LockSession;
import dev.minos.kv.store.consul.Operation;
import dev.minos.kv.store.consul.Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The binary form of the requests and sessions of Consul's API. Part of format 3. */
public final class ConsulFields {
    private static final int TRANSACT = 1;
    private static final int CREATE = 2;
    private static final int RENEW = 3;
    private static final int DESTROY = 4;

    private ConsulFields() {}

    public static void write(Request request, DataOutputStream out) throws IOException {
        out.writeLong(request.nowMillis());
        if (request instanceof Request.Transact transaction) {
            out.writeByte(TRANSACT);
            out.writeInt(transaction.operations().size());
            for (Operation operation : transaction.operations()) {
                out.writeByte(operation.verb().ordinal());
                Fields.writeBytes(operation.key(), out);
                Fields.writeBytes(operation.value(), out);
                out.writeLong(operation.flags());
                out.writeLong(operation.index());
                out.writeUTF(operation.session());
            }
        } else if (request instanceof Request.Create create) {
            out.writeByte(CREATE);
            out.writeLong(create.random());
            write(create.terms(), out);
            out.writeLong(create.leaseMillis());
        } else if (request instanceof Request.Renew renew) {
            out.writeByte(RENEW);
            write(renew.id(), out);
        } else {
            out.writeByte(DESTROY);
            write(((Request.Destroy) request).id(), out);
        }
    }

    public static Request read(DataInputStream in) throws IOException {
        long nowMillis = in.readLong();
        int kind = in.readUnsignedByte();
        return switch (kind) {
            case TRANSACT -> new Request.Transact(readOperations(in), nowMillis);
            case CREATE -> new Request.Create(in.readLong(), readTerms(in), in.readLong(), nowMillis);
            case RENEW -> new Request.Renew(readId(in), nowMillis);
            case DESTROY -> new Request.Destroy(readId(in), nowMillis);
            default -> throw new IOException("a request of unknown kind " + kind);
        };
    }

    private static List<Operation> readOperations(DataInputStream in) throws IOException {
        Operation.Verb[] verbs = Operation.Verb.values();
        List<Operation> operations = new ArrayList<>();
        for (int i = in.readInt(); i > 0; i--) {
            int verb = in.readUnsignedByte();
            if (verb >= verbs.length) {
                throw new IOException("an operation of unknown kind " + verb);
            }
            operations.add(new Operation(
                    verbs[verb],
                    Fields.requiredBytes(in),
                    Fields.requiredBytes(in),
                    in.readLong(),
                    in.readLong(),
                    in.readUTF()));
        }
        return operations;
    }

    static byte[] encode(LockSession session) {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(record)) {
            write(session.id(), out);
            write(session.terms(), out);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return record.toByteArray();
    }

    static LockSession session(byte[] record) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(record))) {
            return new LockSession(readId(in), readTerms(in));
        } catch (IOException e) {
            throw new StoreException("reading a session failed", e);
        }
    }

    private static void write(UUID id, DataOutputStream out) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    private static UUID readId(DataInputStream in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    private static void write(LockSession.Terms terms, DataOutputStream out) throws IOException {
        out.writeUTF(terms.name());
        out.writeUTF(terms.node());
        out.writeLong(terms.lockDelayNanos());
        out.writeBoolean(terms.deletes());
        out.writeUTF(terms.ttl());
        out.writeBoolean(terms.hasNodeCheck());
        out.writeUTF(terms.owner());
    }

    private static LockSession.Terms readTerms(DataInputStream in) throws IOException {
        return new LockSession.Terms(
                in.readUTF(),
                in.readUTF(),
                in.readLong(),
                in.readBoolean(),
                in.readUTF(),
                in.readBoolean(),
                in.readUTF());
    }
}
