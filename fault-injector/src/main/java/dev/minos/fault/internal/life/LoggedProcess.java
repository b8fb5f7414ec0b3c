package dev.minos.fault.internal.life;

import dev.minos.fault.NodeProcess;

/** One of Minos' own kinds of process, which keep what they know of their exits in a {@link ProcessLog}. */
public interface LoggedProcess extends NodeProcess {
    @Override
    ProcessLog lives();

    @Override
    default void foreseeEnd() {
        lives().requestExit(ProcessEvent.ANY_CODE);
    }

    @Override
    default void damaged(boolean damaged) {
        lives().damaged(damaged);
    }

    @Override
    default boolean isDamaged() {
        return lives().isDamaged();
    }
}
