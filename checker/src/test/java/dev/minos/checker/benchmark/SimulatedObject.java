package dev.minos.checker.benchmark;

import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A correct object, with the requests that its clients make. */
interface SimulatedObject {
    Call request(int client, SplittableRandom random);

    /** Returns the result. */
    @Nullable
    Object apply(Call call);

    /** Successive operations, with results that no correct object gives. No other operation is open. */
    List<Call> violation();

    /** The requests that end the test. */
    default List<Call> finalRequests() {
        return List.of();
    }
}
