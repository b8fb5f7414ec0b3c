package dev.minos.scenario.internal.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.Evidence;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Link;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SilentLinksProperties {
    private static final Link LINK = Link.parse("n1>n2");
    private static final long SECOND = 1_000_000_000;

    enum Target {
        THE_LINK,
        ITS_REVERSE,
        SENDER,
        RECEIVER,
        ANOTHER_NODE
    }

    @Property
    void namesALinkOnlyIfItWasUsedHealedAndNeverUsedAgain(
            @ForAll Target target, @ForAll boolean usedBefore, @ForAll boolean overlapped, @ForAll boolean usedAfter) {
        SilentLinks links = new SilentLinks(List.of(LINK));
        long bytes = usedBefore ? 100 : 0;
        links.sample(SECOND, Map.of(LINK, bytes));
        links.fault(entry(2, 1, FaultLog.Phase.INSTALLED, target));
        if (overlapped) {
            links.fault(entry(2, 2, FaultLog.Phase.INSTALLED, Target.RECEIVER));
        }
        bytes += target == Target.THE_LINK ? 16 : 0; // the probes
        links.fault(entry(3, 1, FaultLog.Phase.HEALED, target));
        links.sample(4 * SECOND, Map.of(LINK, bytes));
        assertEquals("", links.remark(), "too early to tell");
        bytes += usedAfter ? 1 : 0;
        links.sample(5 * SECOND, Map.of(LINK, bytes));
        links.sample(9 * SECOND, Map.of(LINK, bytes));

        boolean isHealed = target != Target.ITS_REVERSE && target != Target.ANOTHER_NODE && !overlapped;
        assertEquals(
                usedBefore && isHealed && !usedAfter
                        ? "After healing, the link n1>n2 carried nothing for the last 5.0 s of the run."
                        : "",
                links.remark());
    }

    private static FaultLog.Entry entry(int second, int id, FaultLog.Phase phase, Target target) {
        List<String> links = switch (target) {
            case THE_LINK -> List.of("n1>n2");
            case ITS_REVERSE -> List.of("n2>n1");
            default -> List.of();
        };
        String node = switch (target) {
            case SENDER -> "n1";
            case ANOTHER_NODE -> "n3";
            default -> "n2";
        };
        Evidence proven = new Evidence(true, new TreeMap<>());
        long nanos = second * SECOND;
        return new FaultLog.Entry(nanos, nanos, id, phase, "", "", links, List.of(node), proven, null, null);
    }
}
