package dev.minos.scenario.internal.judge.rule;

import dev.minos.scenario.Expectation;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.RunPolicy;
import dev.minos.scenario.internal.judge.service.MajorityHealth;
import dev.minos.scenario.internal.judge.service.Traffic;
import dev.minos.scenario.internal.record.Clause.Kind;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The rules that keep a run in which nothing was asked, or nothing succeeded, from passing. */
public record TrafficRules(Traffic traffic, Scenario scenario, RunPolicy policy) {
    /** Fewer responses than this show nothing. */
    private static final int LEAST_OKS = 10;
    /** A drawn fault that is as brief may fall between two requests. What it leaves behind is tested afterwards. */
    private static final long INSTANT_NANOS = 250_000_000;

    static TrafficRules of(FinishedRun run) {
        return new TrafficRules(run.traffic(), run.scenario(), run.policy());
    }

    static Notes links(FinishedRun run) {
        String detour = run.hasHistory()
                ? run.traffic().detour(run.observed().faults(), run.observed().linkBytes())
                : null;
        return untested(Kind.FAULT_NOT_VERIFIED, Stream.ofNullable(detour).toList());
    }

    public Notes enough() {
        List<Note> notes = new ArrayList<>();
        traffic.whole().forEach((kind, counts) -> {
            if (matters(kind) && counts.oks() < LEAST_OKS) {
                Kind few = kind.equals(Workload.WRITE) ? Kind.TOO_FEW_WRITES : Kind.TOO_FEW_READS;
                notes.add(Effect.UNTESTED.of(
                        few.saying("only " + counts.oks() + " " + name(kind) + "s succeeded in the whole run")));
            }
        });
        return new Notes(notes);
    }

    static Notes duringFaults(FinishedRun run) {
        int nodes = run.observed().voters().size();
        return of(run).duringFaults(run.circumstances().liveness().promises().servesWithAnyMajority(nodes));
    }

    /** @param failsOver whether the store must serve during faults */
    public Notes duringFaults(boolean failsOver) {
        List<Window> windows = traffic.windows();
        WorkloadKind workload = scenario.workload().kind();
        List<String> gaps = new ArrayList<>();
        if (workload.word().equals(MaelstromTasks.WORKLOAD) && !workload.takesFreshKeys()) {
            // Nodes that get a task's own messages need not respond during a fault.
            if (!windows.isEmpty() && untried(windows).size() == traffic.whole().size()) {
                gaps.add("while faults were active, no client sent a request");
            }
        } else {
            gaps.addAll(unsent(windows));
            if (failsOver && !isMeantToBeBrief()) {
                gaps.addAll(unserved(windows));
            }
        }
        return untested(Kind.IDLE_DURING_FAULTS, gaps);
    }

    private List<String> unsent(List<Window> windows) {
        List<String> gaps = new ArrayList<>();
        if (scenario.plan().steps().isEmpty() && scenario.triggers().isEmpty()) {
            for (Window window : windows) {
                untried(List.of(window))
                        .forEach(kind -> gaps.add(
                                "while '" + window.fault() + "' was active, no client attempted a " + name(kind)));
            }
        } else if (windows.stream().anyMatch(window -> !isInstant(window))) {
            // Where faults overlap, a client may wait for one response all the time, and so cannot try each kind.
            windows.stream()
                    .filter(window -> !isInstant(window))
                    .filter(window -> window.traffic().values().stream().allMatch(counts -> counts.invocations() == 0))
                    .forEach(window -> gaps.add("while '" + window.fault() + "' was active, no client sent a request"));
            untried(windows).forEach(kind -> gaps.add("while faults were active, no client attempted a " + name(kind)));
        }
        return gaps;
    }

    private List<String> unserved(List<Window> windows) {
        List<Window> answerable = windows.stream()
                .filter(window -> window.left() != Window.Left.NO_MAJORITY)
                .toList();
        boolean wasTime = answerable.stream()
                .anyMatch(window -> window.toNanos() - window.fromNanos() >= MajorityHealth.SERVING_NANOS);
        // What a node returns from its own state says nothing of a cluster that serves.
        List<String> local = traffic.whole().keySet().stream()
                .filter(kind -> scenario.workload().role(kind) == ReadMode.Role.NODE_LOCAL)
                .toList();
        List<String> telling = traffic.whole().keySet().stream()
                .filter(kind -> !local.contains(kind))
                .toList();
        if (wasTime && !telling.isEmpty() && telling.stream().noneMatch(kind -> succeeded(kind, answerable))) {
            String what = local.isEmpty() ? "no request" : "only " + String.join(" and ", local) + " reads";
            return List.of(what + " succeeded while faults were active");
        }
        boolean owedService = windows.stream().anyMatch(window -> window.left() == Window.Left.A_SERVING_MAJORITY);
        return telling.stream()
                .filter(kind -> owedService && matters(kind) && !succeeded(kind, answerable))
                .map(kind -> "no " + name(kind) + " succeeded while faults were active")
                .toList();
    }

    private static Notes untested(Kind kind, List<String> sentences) {
        return new Notes(
                sentences.stream().map(kind::saying).map(Effect.UNTESTED::of).toList());
    }

    private boolean isInstant(Window window) {
        return policy.allowsBriefFaults() && window.toNanos() - window.fromNanos() <= INSTANT_NANOS;
    }

    /**
     * Returns whether the scenario's faults may be too brief for a request. A search also draws faults that end before
     * the failover does. Those that must outlast it wait for writes.
     */
    private boolean isMeantToBeBrief() {
        return policy.allowsBriefFaults()
                && !scenario.plan().steps().isEmpty()
                && scenario.plan().steps().stream().allMatch(step -> step.until() == null);
    }

    private List<String> untried(List<Window> windows) {
        return traffic.whole().keySet().stream()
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

    private boolean matters(String kind) {
        return kind.equals(Workload.WRITE) || scenario.expected(kind) != Expectation.ANY;
    }

    /** Returns the name of one operation of this kind, such as {@code write} or {@code strong read}. */
    private String name(String kind) {
        return kind.equals(Workload.WRITE)
                ? kind
                : scenario.workload().title(kind).replaceFirst("s$", "");
    }
}
