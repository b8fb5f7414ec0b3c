package dev.minos.fault.internal.language;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.Mechanism.Help;
import dev.minos.fault.internal.language.Mechanism.InContainers;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The sets of verbs are those on which the verdicts of release 0.3.0 rest. */
final class FaultKindTest {
    private static final String PACKETS = "lose duplicate reorder corrupt";
    private static final String DAMAGE = "flip-bit truncate tear copy-chunk lose-file";
    private static final String ENDING = "kill stop wipe unsync-drop torn-write";

    @Test
    void everyExampleReadsBackAsItsOwnKind() {
        assertEquals(50, Fault.VERBS.size());
        for (FaultKind kind : FaultKind.values()) {
            for (String example : kind.examples()) {
                assertEquals(example, Fault.parse(example).line());
                assertEquals(kind, FaultKind.of(Fault.parse(example)));
                assertFalse(Fault.parse(example).targets().isEmpty(), example);
            }
        }
    }

    @Test
    void impacts() {
        assertVerbs(ENDING + " pause", kind -> kind.impact().stopsNodes());
        assertVerbs(
                ENDING + " restart roll upgrade downgrade",
                kind -> kind.impact().restartsNodes());
        assertVerbs(
                ENDING + " disk-full disk-error memory", kind -> kind.impact().mayStartNodesOnHealing());
        assertVerbs("partition isolate cut", kind -> Fault.cutsLinks(kind.verb()));
        assertVerbs("partition isolate cut stall", kind -> kind.impact().silencesLinks());
        assertVerbs(
                "partition isolate cut stall slow throttle reset slow-close ramp flaky " + PACKETS,
                kind -> kind.impact().isOnLinks());
        assertVerbs("add", kind -> kind.impact() == Impact.ADDS_MEMBER);
        assertVerbs("remove replace", kind -> kind.impact() == Impact.REMOVES_MEMBER);
    }

    @Test
    void remains() {
        assertVerbs(
                "partition isolate cut slow pause kill stop restart roll transfer",
                kind -> kind.remains() == Remains.NOTHING);
        assertVerbs(DAMAGE, kind -> kind.remains() == Remains.DAMAGED_FILES);
        assertVerbs("restore", kind -> kind.remains() == Remains.OLD_FILES);
        assertVerbs("wipe", kind -> kind.remains() == Remains.NO_FILES);
        assertVerbs(
                DAMAGE + " fail disk-error disk-full unsync-drop torn-write restore memory",
                kind -> kind.remains().excusesErrors());
    }

    @Test
    void needs() {
        assertVerbs(PACKETS, kind -> needs(kind, Need.PACKETS));
        assertVerbs("unsync-drop torn-write disk-error disk-full slow-fsync", kind -> needs(kind, Need.DISK));
        assertVerbs("clock", kind -> needs(kind, Need.CLOCK));
        assertVerbs("wipe add remove replace", kind -> kind.mechanism().help() == Help.MEMBERSHIP);
        assertVerbs("transfer snapshot purge", kind -> kind.mechanism().help() == Help.RAFT_CONTROL);
        assertVerbs("admin", kind -> kind.mechanism().help() == Help.OPERATION);
        assertVerbs("block delay fail crash", kind -> kind.mechanism().help() == Help.FAILPOINTS);
    }

    @Test
    void containers() {
        assertVerbs(
                "kill pause stop restart roll transfer snapshot purge wipe add remove replace admin",
                by(InContainers.ENGINE));
        assertVerbs("partition isolate flaky cut", by(InContainers.FIREWALL));
        assertVerbs("slow throttle stall reset slow-close ramp " + PACKETS, by(InContainers.SHAPER));
    }

    @Test
    void anUnknownVerbPromisesNothing() {
        assertEquals(Impact.OTHER, Impact.of("melt n1"));
        assertEquals(Remains.STATE, Remains.of(""));
    }

    @Test
    void rolesAreFoundInEveryTarget() {
        for (String line : List.of(
                "isolate leader",
                "partition leader-minority",
                "cut all>leader",
                "pause followers",
                "block appends n1 from leader")) {
            assertTrue(Targets.dependOnTheCurrentLeader(Fault.parse(line)), line);
        }
        for (String line : List.of("kill first-leader", "kill previous-leader", "partition n1 | follower-2")) {
            assertTrue(Targets.dependOnALeader(Fault.parse(line)), line);
            assertFalse(Targets.dependOnTheCurrentLeader(Fault.parse(line)), line);
        }
        assertFalse(Targets.dependOnALeader(Fault.parse("kill n1")));
        assertFalse(Targets.dependOnALeader(Fault.parse("partition halves")));
        assertTrue(Targets.maySpareTheLeader(Fault.parse("partition halves")));
        assertTrue(Targets.maySpareTheLeader(Fault.parse("kill minority-third")));
        assertFalse(Targets.maySpareTheLeader(Fault.parse("cut leader>one")));
    }

    @Test
    void theNameOfAFileIsNoTarget() {
        assertFalse(Targets.dependOnALeader(Fault.parse("truncate n1 **/leader-epoch-checkpoint")));
        assertFalse(Targets.maySpareTheLeader(Fault.parse("truncate n1 one")));
        assertEquals(List.of(), Services.in(Fault.parse("truncate n1 **/service.log")));
        assertEquals(List.of("it"), Alias.in("truncate it others"));
    }

    private static boolean needs(FaultKind kind, Need need) {
        return Fault.parse(kind.examples().get(0)).needs().contains(need);
    }

    private static Predicate<FaultKind> by(InContainers means) {
        return kind -> kind.mechanism().inContainers() == means;
    }

    private static void assertVerbs(String expected, Predicate<FaultKind> filter) {
        assertEquals(Set.of(expected.split(" ", -1)), Set.copyOf(FaultKind.verbs(filter)));
    }

    /** A new fault that restarts nodes joins these lists unless its kind says that it is graceful, or takes turns. */
    @Test
    void theseRestartNodesWithoutGraceOrAllAtOnce() {
        Predicate<FaultKind> restarts = kind -> kind.impact().restartsNodes();
        assertVerbs(
                "kill restart wipe upgrade downgrade unsync-drop torn-write",
                restarts.and(kind -> kind.withSigkill() == kind));
        assertVerbs(ENDING + " restart", restarts.and(kind -> !kind.takesTurns()));
    }
}
