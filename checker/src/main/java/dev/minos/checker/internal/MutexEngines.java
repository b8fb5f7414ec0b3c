package dev.minos.checker.internal;

import dev.minos.checker.internal.monitor.Monitor;
import dev.minos.checker.internal.monitor.MutexMonitor;
import dev.minos.checker.internal.monitor.Subject;
import java.util.function.Function;

/** The engines of {@link MutexModel}. */
public final class MutexEngines extends Engines {
    @Override
    public Function<Subject, Monitor> monitor() {
        return MutexMonitor::new;
    }
}
