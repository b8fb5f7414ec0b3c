package dev.minos.search.strategy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.Target;
import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.StoreProfile;
import dev.minos.system.internal.spi.Promises;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DiskErrorsTest {
    private static final StoreProfile SPEED = StoreProfile.assumed(300, 300, 300);
    private static final ClusterSettings ONE = new ClusterSettings(1, Map.of(), Set.of(Need.DISK));

    private final List<String> plans = new ArrayList<>();

    @BeforeEach
    void draw() {
        Generator generator = CrashPointsTest.generator(Promises.DEFAULT);
        DiskErrors errors = new DiskErrors(List.of(new AdminFault("checkpoint", Target.Role.ONE)));
        for (int number = 0; number < 16; number++) {
            Generator.Episode drawn = generator.draw(number, ONE, SPEED, errors::draw);

            plans.add(String.join("; ", drawn.scenario().plan().lines()));
        }
    }

    private boolean isDrawn(String expression) {
        return plans.stream().anyMatch(Pattern.compile(expression).asPredicate());
    }

    @Test
    void anOperationMeetsErrorsAndMayRunAgain() {
        assertTrue(isDrawn("fsync[^;]*; with [^;]*admin checkpoint n1"), plans::toString);
        assertTrue(
                isDrawn("disk-[^;]*; with [^;]*admin checkpoint n1; instead [^;]*admin checkpoint n1"),
                plans::toString);
    }

    @Test
    void aStoreThatLosesWritesInAFailoverGetsNoErrorAtAllNodes() {
        Generator generator = CrashPointsTest.generator(new Promises(true, 1, Set.of(Promises.Hazard.CRASH)));
        ClusterSettings three = new ClusterSettings(3, Map.of(), Set.of(Need.DISK));
        plans.clear();
        DiskErrors errors = new DiskErrors(List.of());
        for (int number = 0; number < 16; number++) {
            plans.addAll(generator
                    .draw(number, three, SPEED, errors::draw)
                    .scenario()
                    .plan()
                    .lines());
        }
        assertTrue(isDrawn("disk-error follower"), plans::toString);
        assertFalse(isDrawn("disk-(error|full) all"), plans::toString);
    }

    @Test
    void theFirstFullDiskDoesNotGoAheadOfTheOtherFaultsOfAReplicatedStore() {
        Generator generator = CrashPointsTest.generator(Promises.DEFAULT, false);
        DiskErrors errors = new DiskErrors(List.of());
        double untried = errors.share(generator.context(ONE, SPEED));
        generator.draw(0, ONE, SPEED, errors::draw);
        assertEquals(errors.share(generator.context(ONE, SPEED)), untried);
    }

    @Test
    void aRecoveryCannotReadItsLog() {
        assertTrue(isDrawn("unsync-drop \\w+; with [^;]*read"), plans::toString);
    }

    @Test
    void aPowerFailureThatWaitsForNoEventEndsEachEpisode() {
        plans.forEach(plan -> assertTrue(plan.matches(".*; (instead|then) \\w+ \\+1ms unsync-drop all"), plan));
    }
}
