package dev.minos.fault.internal.plan;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Trigger;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What happens in a cluster, for the steps that depend on it. The defaults describe a cluster that is not observed.
 * Implementations are safe for use by many threads.
 */
public interface Events {
    /** An armed trigger. Closing it lets a file operation go on that was held for the fault. */
    interface Watch extends AutoCloseable {
        /** The node of the first event since it was armed; null if none has come by the end of this wait. */
        @Nullable
        String await(Duration patience);

        @Override
        void close();
    }

    /** Arms a trigger; fails with the reason if its event can never be seen in this cluster. */
    default Watch watch(Trigger trigger) throws CannotInjectException {
        throw new CannotInjectException("the events of this cluster are not observed");
    }

    /** The node that an {@link Alias} stands for at the moment; null if there is none. */
    default @Nullable String node(String alias) {
        return null;
    }

    /** Hears that the injection of a fault begins. */
    default void injecting(Fault fault) {}

    /** Counts writes that are invoked and acknowledged from now on. */
    default LongSupplier countWrites() {
        return () -> 0;
    }
}
