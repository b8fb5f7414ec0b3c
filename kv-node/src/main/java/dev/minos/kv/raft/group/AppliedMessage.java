package dev.minos.kv.raft.group;

import dev.minos.kv.store.Result;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command on its way back to who proposed it, in the same process: it needs no bytes. Ratis keeps an answer for
 * some seconds, and a result may hold a value of any size; so it is gone once it has been taken.
 */
public final class AppliedMessage implements Message {
    private final AtomicReference<@Nullable Result> result;

    AppliedMessage(Result result) {
        this.result = new AtomicReference<>(result);
    }

    /** Null the second time. */
    public @Nullable Result take() {
        return result.getAndSet(null);
    }

    @Override
    public ByteString getContent() {
        return ByteString.EMPTY;
    }
}
