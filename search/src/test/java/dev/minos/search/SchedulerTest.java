package dev.minos.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.WorkloadSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SchedulerTest {
    private record Fixed(double share, long millis) implements Strategy {
        @Override
        public String name() {
            return "fixed";
        }

        @Override
        public double share(DrawContext context) {
            return share;
        }

        @Override
        public Draft draw(DrawContext context) {
            return new Draft(TrafficProfile.USUAL, List.of());
        }
    }

    private static final Fixed LONG = new Fixed(0.6, 6_000);
    private static final Fixed SHORT = new Fixed(0.4, 1_000);
    private static final Scenario ANY = Objects.requireNonNull(
                    WorkloadSource.builtIn(name -> Optional.empty()).get(WorkloadSource.REGISTERS))
            .draw(3, 1_000, new Choices());

    private final Scheduler scheduler = new Scheduler(List.of(LONG, SHORT));

    /** The part of the next minutes that the long episodes get. */
    private double share(int minutes, boolean pass, boolean isOverloaded) throws IOException {
        long all = 0;
        long own = 0;
        while (all < minutes * 60_000L) {
            scheduler.credit(one -> ((Fixed) one).share());
            Fixed author = (Fixed) scheduler.first(any -> true).orElseThrow();
            scheduler.began(author);
            scheduler.ended(
                    author,
                    new Strategy.Outcome(
                            new Strategy.Draft(TrafficProfile.USUAL, List.of()),
                            ANY,
                            new RunEvents(List.of(), List.of(), Set.of()),
                            new CrashRecord(List.of(), List.of(), List.of(), List.of()),
                            Duration.ofMillis(author.millis()),
                            pass || author.equals(SHORT),
                            Conclusion.EXPECTED),
                    isOverloaded);
            all += author.millis();
            own += author.equals(LONG) ? author.millis() : 0;
        }
        return (double) own / all;
    }

    @Test
    void timeIsSharedAndNotEpisodes() throws IOException {
        assertEquals(0.6, share(5, true, false), 0.03);
    }

    @Test
    void missesHalveAShareDownToAFloorAndOneSuccessRestoresIt() throws IOException {
        assertEquals(0.075 / 0.475, share(20, false, false), 0.03);
        assertTrue(scheduler.isHeldBack(LONG));
        assertTrue(share(3, true, false) > 0.48);
        assertFalse(scheduler.isHeldBack(LONG));
    }

    @Test
    void overloadIsNoMiss() throws IOException {
        assertEquals(0.6, share(5, false, true), 0.03);
    }
}
