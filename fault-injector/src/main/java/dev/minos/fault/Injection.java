package dev.minos.fault;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One fault that was injected, or could not be; closing it heals it. Safe for use by many threads. */
public final class Injection implements AutoCloseable {
    private final Injector injector;
    private final FaultLog.Entry entry;
    private final @Nullable Effect effect;
    private boolean open;
    volatile boolean wasEffective;

    Injection(Injector injector, FaultLog.Entry entry, @Nullable Effect effect) {
        this.injector = injector;
        this.entry = entry;
        this.effect = effect;
        this.open = effect != null;
    }

    /** Whether it was healed on time, after it had met something. */
    public boolean wasEffective() {
        return wasEffective;
    }

    /** The id that ties the lines of the log together. */
    public int id() {
        return entry.id();
    }

    /** Installed, skipped (the reason says why it does not apply) or failed (the reason says what failed). */
    public FaultLog.Phase outcome() {
        return entry.phase();
    }

    public boolean isInstalled() {
        return entry.phase() == FaultLog.Phase.INSTALLED;
    }

    /** The log entry of its installation. */
    public FaultLog.Entry entry() {
        return entry;
    }

    public List<String> nodes() {
        return entry.nodes();
    }

    /** The fault with names in place of roles. */
    public String fault() {
        return entry.fault();
    }

    /** Heals the fault, verifies that and logs it; does nothing once that has succeeded. */
    @Override
    public void close() {
        close(null);
    }

    synchronized void close(@Nullable String whyEarly) {
        if (open && effect != null) {
            open = !injector.heal(this, effect, whyEarly);
        }
    }
}
