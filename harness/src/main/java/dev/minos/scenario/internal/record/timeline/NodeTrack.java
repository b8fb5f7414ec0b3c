package dev.minos.scenario.internal.record.timeline;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one node said of itself during the run: its roles as spans, its commit index as samples. */
public record NodeTrack(String node, List<NodeSpan> spans, List<Commit> commits) {
    /** A node that was not asked for this long is not drawn as if it had gone on saying the same. */
    private static final long SILENCE_NANOS = 3_000_000_000L;

    public NodeTrack {
        spans = List.copyOf(spans);
        commits = List.copyOf(commits);
    }

    public record Commit(long nanos, long index) {}

    public static List<NodeTrack> of(List<String> nodes, List<StatusSample> samples) {
        Map<String, List<StatusSample>> byNode = new LinkedHashMap<>();
        nodes.forEach(node -> byNode.put(node, new ArrayList<>()));
        samples.forEach(sample ->
                byNode.computeIfAbsent(sample.node(), n -> new ArrayList<>()).add(sample));
        // Nodes of a store that reports no commit index are sampled with 0.
        boolean hasIndex = samples.stream().anyMatch(sample -> sample.commit() > 0);
        List<NodeTrack> tracks = new ArrayList<>();
        byNode.forEach((node, its) -> tracks.add(of(node, its, hasIndex)));
        return tracks;
    }

    private static NodeTrack of(String node, List<StatusSample> samples, boolean hasIndex) {
        List<NodeSpan> spans = new ArrayList<>();
        List<Commit> commits = new ArrayList<>();
        @Nullable NodeSpan open = null;
        for (StatusSample sample : samples) {
            NodeSpan now = span(sample);
            if (open == null) {
                open = now;
            } else {
                long until = Math.min(now.fromNanos(), open.toNanos() + SILENCE_NANOS);
                boolean agree = open.role().equals(now.role()) && open.term() == now.term();
                long sure = agree ? until : open.toNanos();
                open = new NodeSpan(
                        node, open.fromNanos(), sure, open.role(), open.term(), open.leader(), open.ready());
                if (!agree
                        || !Objects.equals(open.leader(), now.leader())
                        || open.ready() != now.ready()
                        || until < now.fromNanos()) {
                    spans.add(open);
                    if (!agree) {
                        spans.add(new NodeSpan(node, sure, now.fromNanos(), NodeSpan.CHANGING, -1, null, true));
                    }
                    open = now;
                }
            }
            if (hasIndex && sample.error() == null) {
                commits.add(new Commit(now.fromNanos(), sample.commit()));
            }
        }
        if (open != null) {
            spans.add(open);
        }
        return new NodeTrack(node, spans, commits);
    }

    private static NodeSpan span(StatusSample status) {
        return new NodeSpan(
                status.node(),
                status.nanos(),
                status.nanos(),
                status.role(),
                status.term(),
                status.leader(),
                status.ready());
    }

    /** Returns the role between two moments if the samples around them agree, or else each that they show; empty if they show none. */
    public String during(long fromNanos, long toNanos) {
        NodeSpan first = at(fromNanos);
        NodeSpan last = at(Math.max(fromNanos, toNanos));
        if (first == null || last == null) {
            return "";
        }
        int from = spans.indexOf(first) - (first.role().equals(NodeSpan.CHANGING) ? 1 : 0);
        int to = spans.indexOf(last) + (last.role().equals(NodeSpan.CHANGING) ? 1 : 0);
        List<String> roles = spans.subList(from, to + 1).stream()
                .filter(span -> !span.role().equals(NodeSpan.CHANGING))
                .map(NodeSpan::text)
                .distinct()
                .toList();
        if (roles.size() > 1) {
            return String.join(" or ", roles);
        }
        boolean hasRole = !first.role().equals(NodeSpan.DOWN) && !first.role().equals(NodeSpan.UNKNOWN);
        return hasRole ? roles.get(0) : "";
    }

    public @Nullable NodeSpan at(long nanos) {
        return spans.stream().filter(span -> span.covers(nanos)).findFirst().orElse(null);
    }
}
