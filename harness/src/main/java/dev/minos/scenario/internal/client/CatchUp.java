package dev.minos.scenario.internal.client;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** With everything healed and nobody writing any more, nodes have a while to answer again and to become equal. */
public final class CatchUp {
    private CatchUp() {}

    /** What is wrong still when that while is over, or the run was stopped or has failed; null as soon as nothing is. */
    public static @Nullable String after(ClientContext shift, Supplier<@Nullable String> wrong)
            throws InterruptedException {
        long deadline = System.nanoTime() + shift.settleWithin().toNanos();
        String found = wrong.get();
        RunState state = shift.state();
        while (found != null && System.nanoTime() < deadline && !state.interrupted() && !state.hasFailed()) {
            Thread.sleep(100);
            found = wrong.get();
        }
        return found;
    }

    static String difference(ClientContext shift, String where) {
        return "the replicas still differ " + shift.settleWithin().toSeconds() + " s after the last write: " + where;
    }
}
