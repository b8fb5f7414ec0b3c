package dev.minos.system.internal.spi;

import dev.minos.history.History;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A system under test that measures what a history does not show, such as its messages. Asked at the end of a run. */
public interface FigureSource {
    /** By name, since the system started. */
    Map<String, Number> figures(History history);

    /** A sentence on why the run's latencies are those of the machine and not of the system; null if they are the system's. */
    @Nullable
    String latencyWarning();
}
