package dev.minos.scenario;

import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The result of one scenario.
 *
 * @param directory where the run's files are
 * @param verdict not API: {@code verdict.json} is written from it and from {@code availability}
 * @param availability not API; empty for an endless run, which keeps no history in memory
 */
public record RunResult(
        Scenario scenario, Path directory, Duration took, RunVerdict verdict, Availability availability) {
    public Conclusion conclusion() {
        return verdict.conclusion();
    }

    /** Returns the reason for the run's conclusion. */
    public Cause cause() {
        return verdict.cause();
    }

    /** Returns the verdict in words, which may change between releases. */
    public String sentence() {
        return verdict.sentence();
    }

    public List<ModeResult> modes() {
        return verdict.modes();
    }

    /** Returns the number of invoked operations, without those of the final checks. */
    public long operations() {
        return verdict.recorded().operations();
    }

    /** Returns a window for each fault that was active. */
    public List<Window> windows() {
        return verdict.recorded().windows();
    }

    public OnlineResult online() {
        return verdict.recorded().online();
    }

    /** Returns the acknowledged writes that the final reads prove to be lost. */
    public LostWrites lostWrites() {
        return verdict.recorded().lostWrites();
    }
}
