package dev.minos.cli.run;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.ModeResult.StaleReads;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.TextTable;
import dev.minos.scenario.internal.judge.service.Availability;
import dev.minos.scenario.internal.judge.service.Availability.Scope;
import dev.minos.scenario.internal.judge.service.Availability.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The terminal's comparison of the read modes over one run or several: staleness, latency and availability. */
final class ModeTable {

    private final List<RunResult> results;
    private final List<Availability> runs;

    /**
     * Compares these runs. If some use registers, the others are left out, because their modes also name scans and
     * transactions.
     */
    ModeTable(List<RunResult> all) {
        List<RunResult> registers = all.stream()
                .filter(result -> result.scenario().workload().kind().isOfRegisters())
                .toList();
        this.results = registers.isEmpty() ? all : registers;

        this.runs = results.stream().map(RunResult::availability).toList();
    }

    /** Returns the lines of the table, or none if no read mode was measured. */
    List<String> rows() {
        List<String> modes = new ArrayList<>(modes());
        modes.removeIf(mode -> results.stream()
                .noneMatch(result -> result.scenario().workload().readModes().contains(mode)));
        modes.add(Workload.WRITE);
        modes.removeIf(mode -> runs.stream().noneMatch(run -> run.modes().contains(mode)));
        if (modes.stream().allMatch(Workload.WRITE::equals)) {
            return List.of();
        }
        List<Scope> scopes = Stream.of(Scope.OVERALL, Scope.FAULTS, Scope.MINORITY)
                .filter(scope ->
                        scope == Scope.OVERALL || share(modes.get(0), scope).wholeNanos() > 0)
                .toList();
        List<String> head = new ArrayList<>(List.of("mode", "stale reads", "stalest", "p50", "p99", "available"));
        scopes.stream().skip(1).forEach(scope -> head.add(scope.title));
        List<List<String>> rows = new ArrayList<>(List.of(head));
        for (String mode : modes) {
            List<String> cells = new ArrayList<>(List.of(mode.equals(Workload.WRITE) ? "writes" : mode));
            cells.addAll(staleness(mode));
            cells.add(millis(Availability.latencyMillis(runs, mode, 50)));
            cells.add(millis(Availability.latencyMillis(runs, mode, 99)));
            scopes.forEach(scope -> cells.add(share(mode, scope).text(scope)));
            rows.add(cells);
        }
        return TextTable.lines(rows, column -> column > 0);
    }

    /** Returns the modes in the order of each result. A mode that earlier results lack goes before the next one that they have. */
    private List<String> modes() {
        List<String> modes = new ArrayList<>();
        for (RunResult result : results) {
            int next = modes.size();
            for (int i = result.modes().size() - 1; i >= 0; i--) {
                String mode = result.modes().get(i).mode();
                if (!modes.contains(mode)) {
                    modes.add(next, mode);
                }
                next = modes.indexOf(mode);
            }
        }
        return modes;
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
            return reads == 0 ? List.of("-", "-") : List.of("0 %", "-");
        }
        double millis = all.stream().mapToDouble(StaleReads::maxMillis).max().orElseThrow();
        return List.of(Formats.percent(stale, reads), millis(millis));
    }

    private static String millis(double value) {
        return value < 0 ? "-" : Formats.duration(Math.round(value * 1e6));
    }
}
