package dev.minos.bugs.planted;

import dev.minos.bugs.Hunt;
import dev.minos.bugs.Place;
import dev.minos.bugs.PlantedBug;
import dev.minos.kv.store.Event;
import net.bytebuddy.asm.Advice;

/** A resumed watch delivers some events again. */
public final class WatchRepeatsEvents extends PlantedBug {
    public WatchRepeatsEvents() {
        super(
                "A resumed watch delivers some events again",
                Place.of("dev.minos.kv.http.watch.WatchCursor", "place", 2),
                Hunt.by("resumed-watches.yaml").orAnyFailure());
    }

    @Advice.OnMethodExit
    static void end(@Advice.Return(readOnly = false) Event.Cursor returned) {
        returned = Event.Cursor.endOf(Math.max(0, returned.index() - 5));
    }
}
