package dev.minos.scenario;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** With everything healed and nobody writing any more, nodes have a while to answer again and to become equal. */
final class CatchingUp {
    private CatchingUp() {}

    /** What is wrong still when that while is over, or the run was stopped; null as soon as nothing is. */
    static @Nullable String after(Shift shift, Supplier<@Nullable String> wrong) throws InterruptedException {
        long deadline = System.nanoTime() + shift.settleWithin().toNanos();
        String found = wrong.get();
        while (found != null && System.nanoTime() < deadline && !shift.state().interrupted()) {
            Thread.sleep(100);
            found = wrong.get();
        }
        return found;
    }

    static String difference(Shift shift, String where) {
        return "the replicas still differ " + shift.settleWithin().toSeconds() + " s after the last write: " + where;
    }
}
