package dev.minos.testbed.maelstrom;

import dev.minos.checker.txn.TransactionModel;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The workloads of Maelstrom that Minos runs. */
public enum Task {
    KAFKA(null, new KafkaWorkload()),
    LIN_KV(null, null),
    TXN_LIST_APPEND(TransactionModel.LIST_APPEND, null),
    TXN_RW_REGISTER(TransactionModel.RW_REGISTER, null),
    ECHO(null, new EchoWorkload()),
    UNIQUE_IDS(null, new UniqueIdsWorkload()),
    BROADCAST(null, Replicated.BROADCAST),
    G_SET(null, Replicated.G_SET),
    G_COUNTER(null, Replicated.G_COUNTER),
    PN_COUNTER(null, Replicated.PN_COUNTER);

    private final @Nullable TransactionModel model;

    @SuppressWarnings("ImmutableEnumChecker") // a protocol has no state
    private final @Nullable Protocol protocol;

    Task(@Nullable TransactionModel model, @Nullable Protocol protocol) {
        this.model = model;
        this.protocol = protocol;
    }

    /** Null for {@code lin-kv} and the workloads of transactions. */
    @Nullable
    Protocol protocol() {
        return protocol;
    }

    /** Null unless it is a workload of transactions. */
    @Nullable
    TransactionModel model() {
        return model;
    }

    /** Whether it reads a whole set, and so has stable latencies. */
    public boolean isOfASet() {
        return protocol instanceof Replicated object && object.isSet();
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
