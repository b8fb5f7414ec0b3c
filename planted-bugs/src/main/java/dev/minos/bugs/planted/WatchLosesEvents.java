package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.kv.store.Event;
import net.bytebuddy.asm.Advice;

/** A resumed watch skips events after the last one that its client received. */
public final class WatchLosesEvents extends PlantedBug {
    public WatchLosesEvents() {
        super(
                "A resumed watch skips some log entries after the last one that its client received",
                Place.of("dev.minos.kv.http.watch.WatchCursor", "place", 2),
                Hunt.by("resumed-watches.yaml").orAnyFailure());
    }

    @Advice.OnMethodExit
    static void end(@Advice.Return(readOnly = false) Event.Cursor returned) {
        returned = Event.Cursor.endOf(returned.index() + 5);
    }
}
