package dev.minos.search.internal.crash;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Need;
import dev.minos.fault.Target;
import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.Generator;
import dev.minos.scenario.internal.generate.StoreProfile;
import dev.minos.scenario.internal.generate.Strategy;
import dev.minos.scenario.internal.result.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.system.internal.spi.Promises;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskErrorsTest {
    private static final StoreProfile SPEED = StoreProfile.assumed(300, 300, 300);
    private static final ClusterSettings ONE = new ClusterSettings(1, Map.of(), Set.of(Need.DISK));

    private final List<String> plans = new ArrayList<>();

    @BeforeEach
    void drawAfterARunWithACheckpoint(@TempDir Path run) throws IOException {
        Files.writeString(run.resolve(RunEvents.STEPS), """
                {"write N.log following fsync N.log": {"count": 900, "first": 1},
                 "fsync N.log following write N.log": {"count": 900, "first": 1},
                 "create N.log following start": {"count": 1, "first": 11},
                 "write MAIN/N following start": {"count": 40, "first": 11},
                 "fsync MAIN/N following write MAIN/N": {"count": 2, "first": 12}}""");
        Files.writeString(run.resolve("faults.jsonl"), """
                {"time": 10, "id": 1, "phase": "installed", "fault": "admin checkpoint n1"}
                """);
        Generator generator = CrashPointsTest.generator(Promises.DEFAULT);
        DiskErrors errors = new DiskErrors(List.of(new AdminFault("checkpoint", Target.Role.ONE)));
        for (int number = 0; number < 16; number++) {
            Generator.Episode drawn = generator.draw(number, ONE, SPEED, errors::draw);
            errors.learn(new Strategy.Outcome(
                    drawn.draft(),
                    drawn.scenario(),
                    RunEvents.read(run),
                    CrashRecord.read(run),
                    Duration.ofSeconds(3),
                    true));
            plans.add(String.join("; ", drawn.scenario().plan().lines()));
        }
    }

    private boolean isDrawn(String expression) {
        return plans.stream().anyMatch(Pattern.compile(expression).asPredicate());
    }

    @Test
    void anOperationMeetsErrorsInItsOwnFilesAndNotInTheLog() {
        assertTrue(isDrawn("fsync MAIN/\\*[^;]*; with [^;]*admin checkpoint n1"), plans::toString);
        assertTrue(
                isDrawn("disk-[^;]*; with [^;]*admin checkpoint n1; instead [^;]*admin checkpoint n1"),
                plans::toString);
        assertFalse(isDrawn("log.*admin"), plans::toString);
    }

    @Test
    void aStoreThatLosesWritesInAFailoverGetsNoErrorAtAllNodes() {
        Generator generator = CrashPointsTest.generator(new Promises(true, 1, Set.of(Promises.Hazard.CRASH)));
        ClusterSettings three = new ClusterSettings(3, Map.of(), Set.of(Need.DISK));
        plans.clear();
        for (int number = 0; number < 16; number++) {
            plans.addAll(generator
                    .draw(number, three, SPEED, new DiskErrors(List.of())::draw)
                    .scenario()
                    .plan()
                    .lines());
        }
        assertTrue(isDrawn("disk-error follower"), plans::toString);
        assertFalse(isDrawn("disk-(error|full) all"), plans::toString);
    }

    @Test
    void aRecoveryCannotReadItsLog() {
        assertTrue(isDrawn("unsync-drop \\w+; with [^;]*read \\*.log"), plans::toString);
    }

    @Test
    void aPowerFailureThatWaitsForNoEventEndsEachEpisode() {
        plans.forEach(plan -> assertTrue(plan.matches(".*; (instead|then) \\w+ \\+1ms unsync-drop all"), plan));
    }
}
