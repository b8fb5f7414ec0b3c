package dev.minos.scenario;

import dev.minos.history.Operation;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives a client access to the system and to the history. A session belongs to one thread at a time. Minos implements
 * it, and opens and closes its connections.
 *
 * <p>Recorded arguments and results must be JSON values: null, strings, booleans, numbers, lists, and maps with string
 * keys. Whole numbers come back from the history as {@code Long}. As in Jepsen, the names {@code write} and {@code cas}
 * are reserved for registers: they have no result, and the argument of {@code cas} is {@code [expected, new]}.
 */
public interface ClientSession {
    /**
     * An operation as the history records its invocation.
     *
     * @param f the name of the operation
     * @param key null for an operation on several keys, which names them in its argument
     * @param mode the read mode; null for a write that has none
     * @param isFinal whether the history marks it as a {@linkplain #finalRead final read}
     */
    record Invocation(
            String f,
            @Nullable String key,
            @Nullable Object argument,
            @Nullable String mode,
            boolean isFinal) {
        public Invocation {
            if (isFinal && (!f.equals(Operation.READ) || argument != null)) {
                throw new IllegalArgumentException("only a read without an argument can be final");
            }
        }

        /** Creates an invocation that is not a final read. */
        public Invocation(String f, @Nullable String key, @Nullable Object argument, @Nullable String mode) {
            this(f, key, argument, mode, false);
        }

        /** Returns a read that follows all faults and writes. Models such as {@code counter-final} check such reads. */
        public static Invocation finalRead(@Nullable String key, @Nullable String mode) {
            return new Invocation(Operation.READ, key, null, mode, true);
        }

        /** Returns the invocation that records a request as one operation. */
        public static Invocation of(Request request) {
            String key = request instanceof Request.MultiKey ? null : request.key();
            return new Invocation(request.f(), key, request.argument(), request.mode());
        }
    }

    /**
     * Returns the client's number, from 0. The session for the set-up and the final reads has the number after the last
     * client's.
     */
    int number();

    /** Returns the scenario's client group to which this client belongs. */
    ClientGroup group();

    /** Returns the client's only source of randomness, which is derived from the run's seed. */
    SplittableRandom random();

    /** Returns the node to which this session sends its requests. */
    String node();

    /** Returns a view of this session that sends its requests to another node. */
    ClientSession at(String node);

    /** Sends a request once and records it as one operation, whose result is {@link Reply#result}. */
    default Reply execute(Request request) {
        return record(Invocation.of(request), () -> send(request), Reply::result);
    }

    /** Sends a request once without recording it. Use it inside {@link #record}. */
    Reply send(Request request);

    /**
     * Records one operation that may consist of several requests: its invocation before {@code action} runs, and its
     * outcome afterwards. The action must return a definite failure only if the operation certainly had no effect.
     * After an indeterminate outcome the session continues as a new process of the history.
     *
     * @param result maps a successful reply to the result that is recorded
     */
    Reply record(Invocation invocation, Supplier<Reply> action, Function<Reply, @Nullable Object> result);

    /** Returns a session of the same client that records its operations as a new process. This session stays usable. */
    ClientSession newProcess();

    /** Waits, but returns early when the clients are told to stop. */
    void pause(Duration duration);
}
