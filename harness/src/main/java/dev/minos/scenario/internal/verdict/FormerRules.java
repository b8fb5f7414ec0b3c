package dev.minos.scenario.internal.verdict;

import dev.minos.scenario.Check;
import dev.minos.scenario.Clause;
import dev.minos.scenario.Clause.Kind;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.Observations;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WriteModeResult;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The assembly that the list of rules replaces. Every run computes both, and fails if they differ. */
public record FormerRules(Map<String, Window.Counts> whole, List<Window> windows) {
    public static final Map<Object, Observations> FOUND = Collections.synchronizedMap(new IdentityHashMap<>());
    private static final int LEAST_OKS = 10;
    private static final long INSTANT_NANOS = 250_000_000;

    public List<Clause> gaps(Scenario scenario, boolean failsOver) {
        List<Clause> gaps = new ArrayList<>();
        whole.forEach((kind, counts) -> {
            if (matters(kind, scenario) && counts.oks() < LEAST_OKS) {
                Kind few = kind.equals(Workload.WRITE) ? Kind.TOO_FEW_WRITES : Kind.TOO_FEW_READS;
                gaps.add(few.saying(
                        "only " + counts.oks() + " " + name(kind, scenario) + "s succeeded in the whole run"));
            }
        });
        if (scenario.breaks() && windows.isEmpty()) {
            gaps.add(Kind.FAULT_NOT_VERIFIED.saying("no fault took effect"));
        }
        WorkloadKind workload = scenario.workload().kind();
        // Nodes that get a task's own messages need not respond during a fault.
        if (workload.word().equals(MaelstromTasks.WORKLOAD) && !workload.takesFreshKeys()) {
            if (!windows.isEmpty() && untried(windows).size() == whole.size()) {
                gaps.add(Kind.IDLE_DURING_FAULTS.saying("while faults were active, no client sent a request"));
            }
            return gaps;
        }
        if (scenario.plan().steps().isEmpty() && scenario.triggers().isEmpty()) {
            for (Window window : windows) {
                untried(List.of(window))
                        .forEach(kind -> gaps.add(Kind.IDLE_DURING_FAULTS.saying("while '" + window.fault()
                                + "' was active, no client attempted a " + name(kind, scenario))));
            }
        } else if (windows.stream().anyMatch(window -> !isInstant(window, scenario))) {
            // Faults overlap: whoever waited for an answer all the time, because of others, had no turn for each kind.
            windows.stream()
                    .filter(window -> !isInstant(window, scenario))
                    .filter(window -> window.traffic().values().stream().allMatch(counts -> counts.invocations() == 0))
                    .forEach(window -> gaps.add(Kind.IDLE_DURING_FAULTS.saying(
                            "while '" + window.fault() + "' was active, no client sent a request")));
            untried(windows)
                    .forEach(kind -> gaps.add(Kind.IDLE_DURING_FAULTS.saying(
                            "while faults were active, no client attempted a " + name(kind, scenario))));
        }
        if (!failsOver || isMeantToBeBrief(scenario)) {
            return gaps;
        }
        List<Window> answerable = windows.stream()
                .filter(window -> window.left() != Window.Left.NO_MAJORITY)
                .toList();
        List<Window> serving = windows.stream()
                .filter(window -> window.left() == Window.Left.A_SERVING_MAJORITY)
                .toList();
        boolean wasTime = answerable.stream()
                .anyMatch(window -> window.toNanos() - window.fromNanos() >= MajorityHealth.SERVING_NANOS);
        // What a node answers from its own state says nothing of a cluster that serves.
        List<String> local = whole.keySet().stream()
                .filter(kind -> scenario.workload().role(kind) == ReadMode.Role.NODE_LOCAL)
                .toList();
        List<String> telling =
                whole.keySet().stream().filter(kind -> !local.contains(kind)).toList();
        if (wasTime && !telling.isEmpty() && telling.stream().noneMatch(kind -> succeeded(kind, answerable))) {
            String what = local.isEmpty() ? "no request" : "only " + String.join(" and ", local) + " reads";
            gaps.add(Kind.IDLE_DURING_FAULTS.saying(what + " succeeded while faults were active"));
        } else if (!serving.isEmpty()) {
            telling.stream()
                    .filter(kind -> matters(kind, scenario) && !succeeded(kind, answerable))
                    .forEach(kind -> gaps.add(Kind.IDLE_DURING_FAULTS.saying(
                            "no " + name(kind, scenario) + " succeeded while faults were active")));
        }
        return gaps;
    }

    private static boolean isInstant(Window window, Scenario scenario) {
        return scenario.generated() && window.toNanos() - window.fromNanos() <= INSTANT_NANOS;
    }

    /** A search also draws faults that end before the failover does. Those that must outlast it wait for writes. */
    private static boolean isMeantToBeBrief(Scenario scenario) {
        return scenario.generated()
                && !scenario.plan().steps().isEmpty()
                && scenario.plan().steps().stream().allMatch(step -> step.until() == null);
    }

    private List<String> untried(List<Window> windows) {
        return whole.keySet().stream()
                .filter(kind -> windows.stream()
                        .map(window -> window.traffic().get(kind))
                        .allMatch(counts -> counts != null && counts.invocations() == 0))
                .toList();
    }

    private static boolean succeeded(String kind, List<Window> windows) {
        return windows.stream()
                .map(window -> window.traffic().get(kind))
                .anyMatch(counts -> counts != null && counts.oks() > 0);
    }

    private static boolean matters(String kind, Scenario scenario) {
        return kind.equals(Workload.WRITE) || scenario.expected(kind) != Expectation.ANY;
    }

    /** One operation of this kind, such as {@code write} or {@code strong read}. */
    private static String name(String kind, Scenario scenario) {
        return kind.equals(Workload.WRITE)
                ? kind
                : scenario.workload().title(kind).replaceFirst("s$", "");
    }

    public static Observations listed(String name, Observations found, @Nullable String obstacle) {
        return found.and(listing(List.of(Checks.of(
                name,
                "",
                found.storeFailures().stream().findFirst().orElse(null),
                found.untested().stream().findFirst().orElse(obstacle)))));
    }

    public static Observations listing(List<Check> checks) {
        return new Observations(List.of(), List.of(), List.of(), false, "", List.of(), checks);
    }

    public static Observations ofUnusedModes(Workload workload) {
        List<Check> checks = new ArrayList<>();
        for (ReadMode mode : workload.systemModes()) {
            if (!workload.readModes().contains(mode.name())) {
                Stream.of(
                                mode.guarantee() == Guarantee.NONE
                                        ? null
                                        : mode.guarantee().text(),
                                mode.maxStaleness() == null ? null : Checks.STALENESS_BOUND)
                        .filter(Objects::nonNull)
                        .forEach(
                                name -> checks.add(Checks.of(name, mode.name(), null, "no client reads in this mode")));
            }
        }
        return listing(checks);
    }

    public static Observations observations(List<WriteModeResult> results) {
        List<Clause> untested = new ArrayList<>();
        List<Check> checks = new ArrayList<>();
        for (WriteModeResult result : results) {
            long unread = result.acknowledged() - result.checked();
            String gap = result.acknowledged() == 0
                    ? "no write in the mode '" + result.mode() + "' was acknowledged"
                    : unread == 0
                            ? null
                            : unread + " of " + result.acknowledged() + " writes in the mode '" + result.mode()
                                    + "' could not be read back";
            if (gap != null && (result.checked() == 0 || result.durable())) {
                untested.add(Clause.Kind.OTHER.saying(gap));
            }
            checks.add(Checks.of(Checks.DURABILITY, result.mode(), result.lost() > 0 ? result.text() : null, gap));
        }
        return Observations.of(List.of(), untested).and(listing(checks));
    }
}
