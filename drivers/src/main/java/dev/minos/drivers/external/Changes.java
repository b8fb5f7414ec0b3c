package dev.minos.drivers.external;

import dev.minos.drivers.external.FaultCommands.Change;
import dev.minos.fault.internal.support.ForEach;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What commands have done to a cluster and not yet undone. Each has a {@link Watchdog}. One thread at a time. */
final class Changes {
    /** Once for each fault that needs it. */
    private final List<Change> active = new ArrayList<>();

    /** By the command that they run, which can undo several changes. */
    private final Map<Command, Watchdog> watchdogs = new HashMap<>();

    /** The change must be reverted even if this fails: a failed command may have had its effect. */
    void apply(Change change) throws IOException {
        boolean isNew = !active.contains(change);
        active.add(change);
        if (isNew) {
            run(change);
        }
    }

    private void run(Change change) throws IOException {
        Watchdog watchdog = watchdogs.get(change.undo());
        if (watchdog == null) {
            watchdog = new Watchdog(change.undo());
            watchdogs.put(change.undo(), watchdog);
        }
        change.apply().run(watchdog::follow);
    }

    /** Tries every command, and throws the first failure. A command that failed keeps its watchdog. */
    void revert(List<Change> changes) throws IOException {
        changes.forEach(active::remove);
        List<Command> undos = changes.stream()
                .filter(change -> !active.contains(change))
                .map(Change::undo)
                .distinct()
                .toList();
        ForEach.forEach(undos, this::undo);
    }

    private void undo(Command undo) throws IOException {
        undo.run(pid -> {});
        // A command such as "flush all rules" also undoes the changes of other faults.
        List<Change> others = active.stream()
                .filter(change -> change.undo().equals(undo))
                .distinct()
                .toList();
        for (Change other : others) {
            run(other);
        }
        Watchdog watchdog = others.isEmpty() ? watchdogs.remove(undo) : null;
        if (watchdog != null) {
            watchdog.dismiss();
        }
    }

    /** Runs the commands that are still owed, once and side by side. */
    void close() {
        watchdogs.values().forEach(Watchdog::trigger);
        watchdogs.values().forEach(Watchdog::await);
        watchdogs.clear();
        active.clear();
    }
}
