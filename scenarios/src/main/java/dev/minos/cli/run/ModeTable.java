package dev.minos.cli.run;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.ModeResult.StaleReads;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.StalenessBound;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.service.Availability.Scope;
import dev.minos.scenario.internal.judge.service.Availability.Share;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The terminal's comparison of the read modes over one run or several: staleness, latency and availability. */
final class ModeTable {
    private static final String ROW = "%11s %13s %9s %9s  %9s";

    private final List<RunResult> results;
    private final List<Availability> runs;
    private final boolean isPartial;

    /**
     * Compares these runs. If some use registers, the others are left out, because their modes also name scans and
     * transactions.
     */
    ModeTable(List<RunResult> all) {
        List<RunResult> registers = all.stream()
                .filter(result -> result.scenario().workload().kind().isOfRegisters())
                .toList();
        this.results = registers.isEmpty() ? all : registers;
        this.isPartial = results.size() < all.size();
        this.runs = results.stream().map(RunResult::availability).toList();
    }

    /** Returns the lines of the table, or none if no read mode was measured. */
    List<String> rows() {
        List<String> modes = new ArrayList<>(Matrix.columns(results));
        modes.removeIf(mode -> results.stream()
                .noneMatch(result -> result.scenario().workload().readModes().contains(mode)));
        modes.add(Workload.WRITE);
        modes.removeIf(mode -> runs.stream().noneMatch(run -> run.modes().contains(mode)));
        if (modes.stream().allMatch(Workload.WRITE::equals)) {
            return List.of();
        }
        int width = modes.stream().mapToInt(String::length).reduce("writes".length(), Math::max);
        List<Scope> scopes = Stream.of(Scope.values())
                .filter(scope ->
                        scope == Scope.OVERALL || share(modes.get(0), scope).wholeNanos() > 0)
                .toList();
        String format = "%-" + width + "s  " + ROW + "  %13s".repeat(scopes.size() - 1);
        List<String> head = new ArrayList<>(List.of("mode", "stale reads", "max staleness", "p50", "p99", "available"));
        scopes.stream().skip(1).forEach(scope -> head.add(scope.title));
        List<String> lines = new ArrayList<>(List.of(format.formatted(head.toArray())));
        for (String mode : modes) {
            List<String> cells = new ArrayList<>(List.of(mode.equals(Workload.WRITE) ? "writes" : mode));
            cells.addAll(staleness(mode));
            cells.add(millis(Availability.latencyMillis(runs, mode, 50)));
            cells.add(millis(Availability.latencyMillis(runs, mode, 99)));
            scopes.forEach(scope -> cells.add(share(mode, scope).text(scope)));
            lines.add(format.formatted(cells.toArray()));
        }
        return lines;
    }

    /**
     * Returns the notes below the table: each staleness bound that was checked, with its source, and what the table
     * leaves out.
     */
    List<String> notes() {
        Map<String, List<String>> bounds = new LinkedHashMap<>();
        for (RunResult result : results) {
            for (ModeResult mode : result.modes()) {
                StalenessBound bound = mode.bound();
                if (bound != null && bound.status() != StalenessBound.Status.UNCHECKED) {
                    String text = RunInfo.of(result).boundSentence(mode.mode(), bound);
                    bounds.computeIfAbsent(text, first -> new ArrayList<>())
                            .add(result.scenario().name());
                }
            }
        }
        List<String> lines = new ArrayList<>();
        bounds.forEach((text, names) ->
                lines.add("in " + (names.size() == 1 ? names.get(0) : names.size() + " scenarios") + ", " + text));
        if (isPartial) {
            lines.add("only the scenarios of registers are compared");
        }
        if (runs.stream()
                .anyMatch(run -> run.share(Workload.WRITE, Scope.FAULTS).wholeNanos() > 0)) {
            lines.add(
                    "available: the share of time in which a node served the mode, averaged over the nodes with clients");
        }
        return lines;
    }

    private Share share(String mode, Scope scope) {
        return runs.stream().map(run -> run.share(mode, scope)).reduce(Share.NONE, Share::plus);
    }

    /** Returns the share of stale reads, and the greatest staleness. */
    private List<String> staleness(String name) {
        List<StaleReads> all = results.stream()
                .flatMap(result -> result.modes().stream())
                .filter(mode -> mode.mode().equals(name))
                .flatMap(mode -> Stream.ofNullable(mode.staleness()))
                .toList();
        long reads = all.stream().mapToLong(StaleReads::reads).sum();
        long stale = all.stream().mapToLong(StaleReads::stale).sum();
        if (stale == 0) {
            return reads == 0 ? List.of("-", "-") : List.of("0 %", "0");
        }
        double millis = all.stream().mapToDouble(StaleReads::maxMillis).max().orElseThrow();
        return List.of(Formats.percent(stale, reads), millis(millis));
    }

    private static String millis(double value) {
        return value < 0 ? "-" : Formats.duration(Math.round(value * 1e6));
    }
}
