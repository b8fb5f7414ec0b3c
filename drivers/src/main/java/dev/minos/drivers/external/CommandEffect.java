package dev.minos.drivers.external;

import dev.minos.drivers.external.FaultCommands.Change;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Effect;
import dev.minos.fault.Evidence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A fault that commands inject. An effect that does not show is an exception, which names the command. Undoing lasts until
 * the cluster is seen to be back, so that no liveness is demanded of a node that is still starting.
 */
abstract class CommandEffect implements Effect {
    final ExternalFaults faults;

    private final List<Change> applied = new ArrayList<>();
    private boolean isVerified;
    private @Nullable IOException unhealed;

    CommandEffect(ExternalFaults faults) {
        this.faults = faults;
    }

    abstract void inject() throws IOException, CannotInjectException;

    /** Waits for the effect, and says what was seen. */
    abstract SortedMap<String, String> verify() throws IOException;

    /** Marks the fault as no longer active, and its undoing as owed. */
    abstract void release();

    /** Whether the cluster shows no trace of the fault right now. */
    abstract boolean isAbsent() throws IOException;

    /** What was seen after undoing. */
    abstract SortedMap<String, String> recovery() throws IOException;

    final void apply(Change change) throws IOException {
        applied.add(change);
        faults.changes.apply(change);
    }

    @Override
    public final void install() throws IOException, CannotInjectException {
        synchronized (faults) {
            inject();
        }
    }

    @Override
    public final Evidence installed() throws IOException {
        synchronized (faults) {
            Evidence evidence = new Evidence(true, verify());
            isVerified = true;
            return evidence;
        }
    }

    /** After a failure the commands are not repeated here, but once more when the cluster is closed. */
    @Override
    public final void undo() throws IOException {
        synchronized (faults) {
            if (unhealed != null) {
                throw unhealed;
            }
            try {
                revert();
            } catch (IOException e) {
                unhealed = new IOException(e.getMessage() + "; the fault may still be active, so check the cluster", e);
                throw unhealed;
            }
        }
    }

    final void revert() throws IOException {
        List<Change> changes = List.copyOf(applied);
        applied.clear();
        release();
        try {
            faults.changes.revert(changes);
        } catch (IOException e) {
            // A command may well refuse to undo what never happened.
            if (isVerified || !isAbsent()) {
                throw e;
            }
        }
        faults.awaitOwed();
    }

    @Override
    public final Evidence undone() throws IOException {
        synchronized (faults) {
            return new Evidence(true, recovery());
        }
    }
}
