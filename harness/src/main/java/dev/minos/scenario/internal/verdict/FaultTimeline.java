package dev.minos.scenario.internal.verdict;

import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Services;
import dev.minos.fault.internal.process.GracefulStop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The faults of a run as the log tells them. Safe for use by many threads. */
public final class FaultTimeline {
    /** The reason in the log for a fault that a person has healed. */
    public static final String BY_HAND = "by hand, on the live page";

    private static final int MOST_REMEMBERED = 10;

    private final Map<Integer, Span> spans = new LinkedHashMap<>();
    /** What was begun and given up; it may have held the cluster up for long. */
    private final Map<Integer, Span> attempts = new LinkedHashMap<>();

    /** What fired each active fault that has a trigger, by its id. */
    private final Map<Integer, String> causes = new HashMap<>();

    private final List<String> skipped = new ArrayList<>();
    private final List<String> forcedStops = new ArrayList<>();
    private final List<String> unshown = new ArrayList<>();
    private final List<String> late = new ArrayList<>();
    private final List<String> cutShort = new ArrayList<>();
    /** By the fault's id. */
    private final Map<Integer, FaultLog.Entry> unhealed = new LinkedHashMap<>();

    /** How many were in force and met nothing, and how many were healed after they had met something. */
    private int fruitless;

    private int fruitful;
    private final boolean forgetful;

    /** When a fault was in force, or on its way; {@code toNanos} is {@link Long#MAX_VALUE} until it is healed. */
    public record Span(
            int id, String fault, Impact impact, long fromNanos, long toNanos, List<String> links, List<String> nodes) {
        public Span(int id, String fault, long fromNanos, long toNanos, List<String> links, List<String> nodes) {
            this(id, fault, Impact.of(fault), fromNanos, toNanos, links, nodes);
        }

        /** Of a fault that has been installed: some, like a rolling restart, are over by then. */
        static Span of(FaultLog.Entry installed) {
            // Who is added was not there before, and takes nothing away by coming.
            long from = Impact.of(installed.fault()) == Impact.ADDS_MEMBER ? installed.nanos() : installed.begunNanos();
            return new Span(
                    installed.id(), installed.fault(), from, Long.MAX_VALUE, installed.links(), installed.nodes());
        }

        /** Of a fault that was begun and given up: nobody knows what it took away meanwhile. */
        static Span attempt(FaultLog.Entry entry) {
            return new Span(
                    entry.id(),
                    entry.fault(),
                    Impact.MAY_END,
                    entry.begunNanos(),
                    entry.nanos(),
                    entry.links(),
                    entry.nodes());
        }

        public Span until(long nanos) {
            return new Span(id, fault, impact, fromNanos, nanos, links, nodes);
        }

        /** An isolated node loses the services too, but the other nodes keep them. */
        boolean hitsAService() {
            return namesAService(fault);
        }
    }

    /** Whether a fault's line, as the files of a run have it, names a service. */
    public static boolean namesAService(String line) {
        return line.contains(Services.PREFIX);
    }

    /** @param forgetful whether what has been healed is forgotten, as it must be in a run without end */
    public FaultTimeline(boolean forgetful) {
        this.forgetful = forgetful;
    }

    public synchronized void add(FaultLog.Entry entry) {
        switch (entry.phase()) {
            case INSTALLED -> {
                spans.put(entry.id(), Span.of(entry));
                noteForcedStop(entry);
                if (entry.armed() != null && entry.armed().node() != null) {
                    causes.put(
                            entry.id(),
                            " (on " + entry.armed().trigger().event().text() + " at "
                                    + entry.armed().node() + ")");
                }
            }
            case HEALED -> {
                end(entry);
                unhealed.remove(entry.id());
                fruitful++;
                if (BY_HAND.equals(entry.reason())) {
                    add(cutShort, "'" + entry.fault() + "' was healed " + BY_HAND);
                }
            }
            case SKIPPED -> {
                attempted(entry);
                String on = entry.armed() == null
                        ? ""
                        : "on " + entry.armed().trigger().text() + ": ";
                add(skipped, "'" + on + entry.intent() + "' did not apply: " + entry.reason());
            }
            case FAILED -> {
                boolean wasInForce = spans.containsKey(entry.id());
                end(entry);
                String sentence = failure(entry);
                if (!wasInForce) {
                    attempted(entry);
                    add(unshown, sentence);
                } else if (entry.evidence().proven()) {
                    // Healed for certain, and failed all the same: it was in force, and met nothing.
                    add(skipped, sentence);
                    fruitless++;
                } else {
                    unhealed.put(entry.id(), entry);
                }
            }
        }
    }

    /** The node was down, so the span stays. An upgrade takes effect however the old build has ended. */
    private void noteForcedStop(FaultLog.Entry entry) {
        String forced = entry.evidence().facts().get(GracefulStop.FORCED);
        if (forced == null) {
            return;
        }
        String sentence = "'" + entry.fault() + "' was not graceful: " + forced;
        add(forcedStops, sentence);
        FaultKind kind = FaultKind.find(entry.fault()).orElse(null);
        if (kind != null && kind.withSigkill() != kind) {
            add(skipped, sentence);
        }
    }

    private void add(List<String> sentences, String sentence) {
        if (!forgetful || sentences.size() < MOST_REMEMBERED) {
            sentences.add(sentence);
        }
    }

    private void attempted(FaultLog.Entry entry) {
        if (!forgetful && entry.begunNanos() < entry.nanos()) {
            attempts.putIfAbsent(entry.id(), Span.attempt(entry));
        }
    }

    private void end(FaultLog.Entry entry) {
        causes.remove(entry.id());
        if (forgetful) {
            spans.remove(entry.id());
            return;
        }
        spans.computeIfPresent(entry.id(), (id, span) -> span.until(entry.nanos()));
        // One that could not be undone at once.
        attempts.computeIfPresent(entry.id(), (id, span) -> span.until(entry.nanos()));
    }

    /** What is broken at this moment, as one line; null when nothing is. */
    public synchronized @Nullable String inForce() {
        String lines = spans.values().stream()
                .filter(span -> span.toNanos() == Long.MAX_VALUE)
                .map(span -> span.fault() + causes.getOrDefault(span.id(), ""))
                .collect(Collectors.joining(", "));
        return lines.isEmpty() ? null : lines;
    }

    public synchronized List<Span> spans() {
        return List.copyOf(spans.values());
    }

    /** What was begun and given up, as faults of a kind of their own. */
    public synchronized List<Span> attempts() {
        return List.copyOf(attempts.values());
    }

    /** A node is gone that no fault in force has taken away: from when on it was missing nobody knows. */
    public synchronized void loses(String node) {
        attempts.put(
                -1 - attempts.size(),
                new Span(0, "loss of " + node, Impact.MAY_END, 0, Long.MAX_VALUE, List.of(), List.of(node)));
    }

    /** Notes that a node was down after an excused exit, which may have come after its fault was healed. */
    public synchronized void wasDown(String node, long fromNanos, long toNanos) {
        attempts.put(
                -1 - attempts.size(),
                new Span(0, "exit of " + node, Impact.ENDS, fromNanos, toNanos, List.of(), List.of(node)));
    }

    /** Notes the steps that were so late that an overlap or an order of the plan did not happen, a clause each. */
    public synchronized void wereLate(List<String> steps) {
        late.addAll(steps);
    }

    public synchronized List<String> late() {
        return List.copyOf(late);
    }

    /** Faults that a person has healed, a sentence each. */
    public synchronized List<String> cutShort() {
        return List.copyOf(cutShort);
    }

    /** Faults that were skipped, failed or were cut short, a sentence each. */
    public synchronized List<String> troubles() {
        List<String> all = new ArrayList<>(skipped);
        all.addAll(unshown);
        all.addAll(cutShort);
        all.addAll(unhealed());
        return all;
    }

    /** Faults that found no target, met nothing while they were active, or were no graceful stop, a sentence each. */
    public synchronized List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** The stops that needed SIGKILL, a sentence each. */
    public synchronized List<String> forcedStops() {
        return List.copyOf(forcedStops);
    }

    /** Sentences on the stops that needed SIGKILL, apart from those that the verdict has already; may be empty. */
    public synchronized String forcedStopsApartFrom(List<String> reported) {
        return forcedStops.stream()
                .distinct()
                .filter(stop -> !reported.contains(stop))
                .map(stop -> stop + ".")
                .collect(Collectors.joining(" "));
    }

    /** Whether there were faults, and all the time nothing that they could have hit. */
    public synchronized boolean metNothing() {
        return fruitless > 0 && fruitful == 0 && unhealed.isEmpty() && inForce() == null;
    }

    /** Faults that could not be injected or did not show, a sentence each. */
    public synchronized List<String> unshown() {
        return List.copyOf(unshown);
    }

    /** Faults that are in force still, as far as anybody knows, a sentence each. */
    public synchronized List<String> unhealed() {
        return unhealedApartFrom(List.of());
    }

    /** Those that are not explained by these nodes' crashes. A node that cannot start again is the store's failure. */
    public synchronized List<String> unhealedApartFrom(List<String> crashed) {
        return unhealed.values().stream()
                .filter(entry -> Collections.disjoint(entry.nodes(), crashed)
                        || !Impact.of(entry.fault()).mayRestartNodes())
                .map(FaultTimeline::failure)
                .toList();
    }

    private static String failure(FaultLog.Entry entry) {
        return "'" + entry.fault() + "' failed: " + entry.reason();
    }
}
