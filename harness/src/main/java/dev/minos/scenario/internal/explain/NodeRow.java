package dev.minos.scenario.internal.explain;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.internal.describe.TrafficKinds;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.log.LogExcerpts;
import dev.minos.scenario.internal.record.log.LogTemplates;
import dev.minos.scenario.internal.record.timeline.NodeSpan;
import dev.minos.scenario.internal.record.timeline.Served;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import dev.minos.system.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of one node at the end of a run in which the store stalled, crashed or diverged. All texts are bounded, and
 * have no control characters.
 *
 * @param failing since when its status, its process and each kind of request have been failing
 * @param errors the most frequent error of those requests, or else of all its requests; empty if there is none
 */
public record NodeRow(String node, String status, List<String> failing, List<String> errors, List<String> log) {
    private static final int QUOTED = 300;

    /** Fewer requests may have met the last fault. */
    private static final int FEWEST_FAILURES = 3;

    /**
     * Returns whether the rows may explain the run. They say nothing about other failures, such as an exceeded limit.
     */
    public static boolean areDue(RunVerdict verdict) {
        return verdict.isStoreFailure()
                && verdict.recorded().failures().stream().anyMatch(reason -> reason.kind() != Clause.Kind.OTHER);
    }

    /** Returns the first occurrence of each crash of which something was logged. */
    public static List<Note> traces(RunVerdict verdict) {
        Set<String> seen = new HashSet<>();
        return verdict.recorded().failures().stream()
                .filter(reason -> !reason.trace().isEmpty() && seen.add(reason.symptom()))
                .toList();
    }

    /** @param history the run's, or an empty one if that is too long to read */
    public static List<NodeRow> of(RecordedRun run, History history) throws IOException {
        Timeline timeline = run.timeline();
        Map<String, StatusSample> last = timeline.statusesAt(Long.MAX_VALUE);
        Map<String, String> outages = new HashMap<>();
        for (StatusSample sample : timeline.statuses()) {
            if (sample.error() != null || !sample.ready()) {
                outages.putIfAbsent(sample.node(), "not ready since " + Phrases.seconds(sample.nanos()));
            } else {
                outages.remove(sample.node());
            }
        }
        timeline.crashes()
                .forEach(crash -> outages.put(
                        crash.node(),
                        "exited with code " + crash.exitCode() + " at " + Phrases.seconds(crash.nanos())));
        List<String> nodes = run.info().nodes();
        LogExcerpts logs = new LogExcerpts(run.files().nodes(), nodes);
        boolean namesLeaders = last.values().stream().anyMatch(sample -> sample.leader() != null);
        List<NodeRow> rows = new ArrayList<>();
        for (String node : nodes) {
            StatusSample sample = last.get(node);
            String status = sample == null ? "not sampled" : status(sample, namesLeaders ? "no leader" : "");
            Requests requests = Requests.of(history, node);
            List<String> failing = Stream.concat(Stream.ofNullable(outages.get(node)), requests.failing())
                    .toList();
            List<String> log = Stream.concat(
                            logs.onlyAt(node).stream().map(line -> counted(line.count(), line.text())),
                            logs.sharedError(node)
                                    .map(line -> "(other nodes too) " + counted(line.count(), line.text())))
                    .toList();
            rows.add(new NodeRow(quoted(node), quoted(status), failing, requests.error(), log));
        }
        return rows;
    }

    static String status(StatusSample sample, String withoutLeader) {
        if (sample.error() != null) {
            return "the status request fails: " + sample.error();
        }
        String leader = sample.leader() != null ? "follows " + sample.leader() : withoutLeader;
        return Stream.of(
                        sample.role().equals(NodeSpan.UNKNOWN) ? "running" : sample.role(),
                        sample.leads() ? "" : leader,
                        number("term", sample.term()),
                        number("commit", sample.commit()),
                        number("applied", sample.applied()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String number(String name, long value) {
        return value > 0 ? name + " " + value : "";
    }

    /** The rows of a node's requests that failed or are indeterminate: all, and those since each kind's last success. */
    private record Requests(History history, List<Integer> all, Map<String, List<Integer>> latest) {
        static Requests of(History history, String node) {
            Requests found = new Requests(history, new ArrayList<>(), new TreeMap<>());
            for (int i = 0; i < history.size(); i++) {
                boolean isOwn = node.equals(history.node(i));
                if (!isOwn && !node.equals(history.askedNode(i))) {
                    continue;
                }
                String kind = kindOf(history, i);
                if (Served.is(history, i)) {
                    found.latest.remove(kind);
                } else if (isOwn && history.error(i) != null) {
                    found.all.add(i);
                    found.latest
                            .computeIfAbsent(kind, none -> new ArrayList<>())
                            .add(i);
                }
            }
            found.latest.values().removeIf(rows -> rows.size() < FEWEST_FAILURES);
            return found;
        }

        Stream<String> failing() {
            return latest.entrySet().stream()
                    .map(kind -> "0 of " + kind.getValue().size() + " " + quoted(kind.getKey()) + " ok since "
                            + Phrases.seconds(
                                    history.invokedNanos(kind.getValue().get(0))));
        }

        List<String> error() {
            List<Integer> rows = latest.isEmpty()
                    ? all
                    : latest.values().stream().flatMap(List::stream).sorted().toList();
            return mostFrequentError(history, rows).stream()
                    .map(same -> (latest.isEmpty() ? "(earlier) " : "") + counted(history, same) + " (last at "
                            + Phrases.seconds(history.invokedNanos(same.get(same.size() - 1))) + ")")
                    .toList();
        }
    }

    /** Names the kind of a request in the plural. A node may still serve requests that change nothing, so writes count apart. */
    static String kindOf(History history, int i) {
        String f = history.f(i);
        Object argument = history.values().get(history.argument(i));
        return (history.mode(i) == null ? "" : history.mode(i) + " ")
                + switch (TrafficKinds.isReadOnlyTransaction(f, argument) ? Operation.READ : f) {
                    case Operation.READ -> "reads";
                    case Operation.WRITE, Operation.CAS, Operation.DELETE, Transaction.F -> "writes";
                    default -> f + " requests";
                };
    }

    /** Returns those of the rows that have the most frequent error, apart from its numbers. */
    static Optional<List<Integer>> mostFrequentError(History history, List<Integer> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(i -> LogTemplates.of(String.valueOf(history.error(i)))))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size));
    }

    /** Returns the error of the last of these rows, after their number. */
    static String counted(History history, List<Integer> rows) {
        return counted(rows.size(), String.valueOf(history.error(rows.get(rows.size() - 1))));
    }

    private static String counted(int count, String text) {
        return (count > 1 ? count + " x " : "") + quoted(text);
    }

    private static String quoted(String text) {
        return LogTemplates.printable(text, QUOTED);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(node + "  " + status));
        if (!failing.isEmpty()) {
            lines.add("    fails  " + String.join("; ", failing));
        }
        errors.forEach(text -> lines.add("    error  " + text));
        log.forEach(text -> lines.add("    log    " + text));
        return lines;
    }
}
