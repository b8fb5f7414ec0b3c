package dev.minos.kv.raft.group;

import dev.minos.kv.store.Command;
import dev.minos.kv.store.CommandCodec;
import dev.minos.kv.store.state.LogTime;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A command on its way into the log of this node. The object itself (not a copy) reaches the state machine just before
 * Ratis appends, which is how an error can later be told apart: before that moment the command certainly had no effect.
 */
public final class Proposal implements Message {
    private final ByteString content;
    private final BooleanSupplier admission;
    private volatile boolean appending;

    /** The command was kept out of the log. The leader stays in office. */
    public static final class OutdatedException extends StateMachineException {
        private static final long serialVersionUID = 1;

        OutdatedException() {
            super("a concurrent change outdated the check of this request; try again", false);
        }
    }

    /** @param admission asked in log order, while no entry can be appended and the term cannot change */
    public Proposal(Command command, LogTime time, BooleanSupplier admission) {
        this.admission = admission;
        content = UnsafeByteOperations.unsafeWrap(CommandCodec.encode(new CommandCodec.Timed(command, time)));
    }

    @Override
    public ByteString getContent() {
        return content;
    }

    void beginAppending() throws OutdatedException {
        if (!admission.getAsBoolean()) {
            throw new OutdatedException();
        }
        appending = true;
    }

    /** False says that the command has not been put into any log. */
    public boolean mayBeInLog() {
        return appending;
    }
}
