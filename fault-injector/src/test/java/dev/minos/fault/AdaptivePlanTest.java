package dev.minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Trigger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Plans whose steps depend on the run: triggers, relative starts, counts of writes and aliases. */
final class AdaptivePlanTest {
    private static final List<String> CHAIN = List.of(
            "2s +1s until 50 writes within 4s: kill follower-1",
            "with 0s +1s on restart after 300ms within 8s: kill it",
            "then 200ms +1s cut others>it",
            "then 1s +1s on log error: (a|b) after \\d+ within 2s until 3 writes within 5s: pause n1");

    @Test
    void linesAreReadBack() {
        Plan plan = Plan.parse(CHAIN);
        assertEquals(CHAIN, plan.lines());
        assertEquals(
                new Trigger(Trigger.Event.LOG, "error: (a|b) after \\d+", Duration.ZERO, Duration.ofSeconds(2)),
                plan.steps().get(3).trigger());
        assertEquals(Duration.ofMillis(6500), plan.length());
    }

    @Test
    void relativeStepsStayBehindTheirPredecessor() {
        assertEquals(
                List.of("2s +1s kill n3", "6s +1s kill n1", "then 0s +1s kill n2"),
                Plan.parse(List.of("5s +1s kill n1", "then 0s +1s kill n2", "1s +1s kill n3"))
                        .after(Duration.ofSeconds(1))
                        .lines());
    }

    @Test
    void droppingATriggerDropsTheStepsThatNeedItsNode() {
        Plan rest = Plan.parse(CHAIN).retain(step -> !step.line().contains("restart"));
        assertEquals(List.of(CHAIN.get(0), CHAIN.get(3).replace("then 1s", "then 1200ms")), rest.lines());
    }

    @Test
    void aStepTakesThePlaceOfADroppedOneThatCameInstead() {
        Plan plan = Plan.parse(List.of("0s +2s pause n1", "instead 1s +2s kill n2", "with 0s +1s pause n3"));
        assertEquals(
                List.of("0s +2s pause n1", "instead 1s +1s pause n3"),
                plan.retain(step -> !step.line().contains("kill")).lines());
    }

    @Test
    void mistakesAreRefused() {
        for (String conditions : List.of(
                "on election",
                "on elections:",
                "on log:",
                "on log (:",
                "on file chmod:",
                "on restart soon:",
                "on restart within 0s:",
                "on restart or anyway:",
                "on log ready or anyway:",
                "until 0 writes within 1s:",
                "until 5 writes:")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> Plan.Step.parse("1s +1s " + conditions + " kill n1"),
                    conditions);
        }
    }

    @Test
    void aFileTriggerMatchesOperationAndPath() {
        Predicate<String> matcher = Trigger.parse("file rename snap/*").matcher();
        assertTrue(matcher.test("rename snap/1.db"));
        assertFalse(matcher.test("create snap/1.db"));
        assertFalse(matcher.test("rename wal/1.db"));
    }

    @Test
    void aSnapshotTriggerCanWaitForTheReceiver() {
        Trigger trigger = Trigger.parse("snapshot received after 50ms");
        assertEquals("snapshot received after 50ms", trigger.text());
        assertTrue(trigger.matcher().test("received: applying snapshot"));
        assertFalse(trigger.matcher().test("sending snapshot"));
        assertTrue(Trigger.parse("snapshot").matcher().test("received: applying snapshot"));
        assertEquals(
                "expected 'snapshot [received] [after DELAY] [within LIMIT]', not 'snapshot sent'",
                assertThrows(IllegalArgumentException.class, () -> Trigger.parse("snapshot sent"))
                        .getMessage());
    }

    @Test
    void aliasesStandWhereNamesDo() throws CannotInjectException {
        Map<String, String> aliases = Map.of("it", "n1", "first-leader", "n2", "follower-2", "n3");
        Scope scope = new Scope(List.of("n1", "n2", "n3"), () -> null, new Random(0), aliases::get);
        assertEquals(
                "partition n2,n3 | n1",
                Fault.parse("partition first-leader,follower-2").resolve(scope).line());
        assertEquals("cut n2,n3>n1", Fault.parse("cut others>it").resolve(scope).line());
        assertThrows(
                CannotInjectException.class,
                () -> Fault.parse("kill last-restarted").resolve(scope));
    }
}
