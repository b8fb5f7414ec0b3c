package dev.minos.report.internal.section;

import dev.minos.checker.internal.text.Excerpts;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.anomaly.OperationText;
import dev.minos.report.internal.data.OperationGroups;
import dev.minos.report.internal.data.Selection;
import dev.minos.report.internal.data.Timing;
import dev.minos.report.internal.html.Formats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Single operations as the JSON that {@code operations.js} reads: a dictionary of keys and one of nodes, and one row an
 * operation: seconds, ms until it was answered or given up (null: neither), kind, outcome, index, events until its
 * completion (null: none), client, what it did, key, node (-1: none), and, unless it is 3, a sum of 1 (a chart shows it)
 * and 2 (all its neighbours are here).
 */
final class OperationRows {
    private static final int BOTH = 3;

    private final OperationGroups kinds;
    private final History history;
    private final Timing timing;
    private final Excerpts excerpts;
    private final Map<String, Integer> keys = new LinkedHashMap<>();
    private final Map<String, Integer> nodes = new LinkedHashMap<>();

    record Rows(int total, List<List<@Nullable Object>> rows, List<String> keys, List<String> nodes) {}

    private OperationRows(OperationGroups kinds, Timing timing, Stream<Operation> shown) {
        this.excerpts = Formats.excerpts(shown, Formats.VALUE_LENGTH);
        this.timing = timing;
        this.kinds = kinds;
        this.history = kinds.history();
    }

    /** About how many bytes one operation of this history takes. */
    static int bytesPerRow(OperationGroups kinds, Timing timing) {
        int n = kinds.history().size();
        int looked = Math.min(n, 400);
        OperationRows rows = new OperationRows(kinds, timing, Stream.empty());
        String sample = ChartData.text(IntStream.range(0, looked)
                .mapToObj(k -> rows.row((int) ((long) k * n / looked), BOTH))
                .toList());
        return Math.max(40, ChartData.bytes(sample) / Math.max(1, looked) + 2);
    }

    static Rows of(OperationGroups kinds, Timing timing, Selection selection) {
        OperationRows rows = new OperationRows(
                kinds, timing, IntStream.of(selection.carried()).mapToObj(kinds.history()::operation));
        List<List<@Nullable Object>> all = new ArrayList<>();
        for (int i : selection.carried()) {
            all.add(rows.row(i, (selection.isDrawn(i) ? 1 : 0) + (selection.isWhole(i) ? 2 : 0)));
        }
        return new Rows(
                rows.history.size(),
                all,
                ChartData.strings(rows.keys.keySet()),
                ChartData.strings(rows.nodes.keySet()));
    }

    private List<@Nullable Object> row(int i, int flags) {
        Operation op = timing.shown(history.operation(i));
        boolean ended = op.completed() != History.NEVER;
        boolean answered = op.completedNanos() >= 0;
        List<@Nullable Object> row = Arrays.asList(
                ChartData.seconds(op.invokedNanos()),
                ChartData.number(
                        answered ? Math.max(0.001, ChartData.millis(op.completedNanos() - op.invokedNanos())) : -1),
                kinds.of(i),
                (op.refused() ? Outcome.OK : op.outcome()).ordinal(),
                op.index(),
                ChartData.number(ended ? op.completed() - op.invoked() : -1),
                op.process(),
                OperationText.label(excerpts.in(op)),
                number(keys, Formats.key(op.key())),
                op.node() == null ? -1 : number(nodes, Formats.visible(op.node(), 20)),
                flags);
        return flags == BOTH ? row.subList(0, row.size() - 1) : row;
    }

    private static int number(Map<String, Integer> dictionary, String text) {
        return dictionary.computeIfAbsent(text, unused -> dictionary.size());
    }
}
