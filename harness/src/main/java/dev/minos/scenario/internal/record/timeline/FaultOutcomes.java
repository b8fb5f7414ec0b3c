package dev.minos.scenario.internal.record.timeline;

import dev.minos.fault.FaultLog;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.process.GracefulStop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the fault log while a run goes on. It keeps the spans of the faults, and a sentence for each fault that did
 * not go as planned. The class is thread-safe.
 */
public final class FaultOutcomes {
    /** The reason in the log for a fault that a person has healed. */
    public static final String BY_HAND = "by hand, on the live page";

    private static final int MOST_REMEMBERED = 10;

    private final Map<Integer, FaultSpan> spans = new LinkedHashMap<>();

    /** The times in which a node was missing although no fault had taken it away. */
    private final List<FaultSpan> absences = new ArrayList<>();

    /** What fired each active fault that has a trigger, by its id. */
    private final Map<Integer, String> causes = new HashMap<>();

    private final List<String> skipped = new ArrayList<>();
    private final List<String> forcedStops = new ArrayList<>();
    private final List<String> unshown = new ArrayList<>();
    private final List<String> late = new ArrayList<>();
    private final List<String> cutShort = new ArrayList<>();
    /** The faults that could not be healed, by id. */
    private final Map<Integer, FaultSpan> unhealed = new LinkedHashMap<>();

    /** How many faults were active and met nothing, and how many were healed after they had met something. */
    private int fruitless;

    private int fruitful;
    private final boolean forgetful;

    /** @param forgetful whether what has been healed is forgotten, as it must be in a run without end */
    public FaultOutcomes(boolean forgetful) {
        this.forgetful = forgetful;
    }

    public synchronized void add(FaultLog.Entry entry) {
        FaultSpan fault = spans.merge(entry.id(), FaultSpan.of(entry), FaultSpan::then);
        if (entry.phase() != FaultLog.Phase.INSTALLED) {
            causes.remove(entry.id());
            if (forgetful) {
                spans.remove(entry.id());
            }
        }
        switch (entry.phase()) {
            case INSTALLED -> {
                noteForcedStop(fault);
                if (entry.armed() != null && entry.armed().node() != null) {
                    causes.put(
                            entry.id(),
                            " (on " + entry.armed().trigger().event().text() + " at "
                                    + entry.armed().node() + ")");
                }
            }
            case HEALED -> {
                unhealed.remove(entry.id());
                fruitful++;
                if (BY_HAND.equals(entry.reason())) {
                    add(cutShort, "'" + entry.fault() + "' was healed " + BY_HAND);
                }
            }
            case SKIPPED -> {
                String on = entry.armed() == null
                        ? ""
                        : "on " + entry.armed().trigger().text() + ": ";
                add(skipped, "'" + on + entry.intent() + "' did not apply: " + entry.reason());
            }
            case FAILED -> {
                String sentence = failure(fault);
                if (!fault.wasActive()) {
                    add(unshown, sentence);
                } else if (entry.evidence().proven()) {
                    // Healed for certain, and failed all the same: it was active, and met nothing.
                    add(skipped, sentence);
                    fruitless++;
                } else {
                    unhealed.put(entry.id(), fault);
                }
            }
        }
    }

    /**
     * Records a stop that needed SIGKILL. The node was down, so the span stays. An upgrade takes effect however the old
     * build has ended.
     */
    private void noteForcedStop(FaultSpan stop) {
        String forced = stop.log().evidence().get(GracefulStop.FORCED);
        if (forced == null) {
            return;
        }
        String sentence = "'" + stop.fault() + "' was not graceful: " + forced;
        add(forcedStops, sentence);
        FaultKind kind = stop.kind();
        if (kind != null && kind.withSigkill() != kind) {
            add(skipped, sentence);
        }
    }

    private void add(List<String> sentences, String sentence) {
        if (!forgetful || sentences.size() < MOST_REMEMBERED) {
            sentences.add(sentence);
        }
    }

    /** Returns what is broken at this moment, as one line, or null when nothing is. */
    public synchronized @Nullable String inForce() {
        String lines = spans.values().stream()
                .filter(span -> span.toNanos() == Interval.OPEN)
                .map(span -> span.fault() + causes.getOrDefault(span.id(), ""))
                .collect(Collectors.joining(", "));
        return lines.isEmpty() ? null : lines;
    }

    /** Returns every fault in the log, as {@link FaultSpan#read} does. */
    public synchronized List<FaultSpan> all() {
        return List.copyOf(spans.values());
    }

    /** Returns the faults that were active, as the rules on service count them. */
    public synchronized List<FaultSpan> spans() {
        return spans.values().stream()
                .filter(FaultSpan::wasActive)
                .map(FaultSpan::asDisruption)
                .toList();
    }

    /** Returns the other times that may have held up the cluster: the faults that were given up, and the absences of nodes. */
    public synchronized List<FaultSpan> attempts() {
        return Stream.concat(
                        spans.values().stream()
                                .filter(fault ->
                                        !fault.wasActive() && fault.possible().nanos() > 0)
                                .map(FaultSpan::asDisruption),
                        absences.stream())
                .toList();
    }

    /** Notes that a node is gone although no active fault has taken it away. It may have been missing at any time. */
    public synchronized void loses(String node) {
        noteAbsence(node, new Interval(0, Interval.OPEN), Impact.MAY_END);
    }

    /** Notes that a node was down after an excused exit, which may have come after its fault was healed. */
    public synchronized void wasDown(String node, long fromNanos, long toNanos) {
        noteAbsence(node, new Interval(fromNanos, toNanos), Impact.ENDS);
    }

    private void noteAbsence(String node, Interval time, Impact impact) {
        absences.add(FaultSpan.of(0, "absence of " + node, time, List.of(), List.of(node))
                .actingAs(impact));
    }

    /** Notes the steps that were so late that an overlap or an order of the plan did not happen, a clause each. */
    public synchronized void wereLate(List<String> steps) {
        late.addAll(steps);
    }

    public synchronized List<String> late() {
        return List.copyOf(late);
    }

    /** Returns the faults that a person has healed, a sentence each. */
    public synchronized List<String> cutShort() {
        return List.copyOf(cutShort);
    }

    /** Returns the faults that were skipped, failed or were cut short, a sentence each. */
    public synchronized List<String> troubles() {
        List<String> all = new ArrayList<>(skipped);
        all.addAll(unshown);
        all.addAll(cutShort);
        all.addAll(unhealed());
        return all;
    }

    /**
     * Returns the faults that found no target, met nothing while they were active, or were no graceful stop, a sentence
     * each.
     */
    public synchronized List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns the stops that needed SIGKILL, a sentence each. */
    public synchronized List<String> forcedStops() {
        return List.copyOf(forcedStops);
    }

    /**
     * Returns sentences on the stops that needed SIGKILL, apart from those that the verdict has already. The result may
     * be empty.
     */
    public synchronized String forcedStopsApartFrom(List<String> reported) {
        return forcedStops.stream()
                .distinct()
                .filter(stop -> !reported.contains(stop))
                .map(stop -> stop + ".")
                .collect(Collectors.joining(" "));
    }

    /** Returns whether there were faults, and all the time nothing that they could have hit. */
    public synchronized boolean metNothing() {
        return fruitless > 0 && fruitful == 0 && unhealed.isEmpty() && inForce() == null;
    }

    /** Returns the faults that could not be injected or did not show, a sentence each. */
    public synchronized List<String> unshown() {
        return List.copyOf(unshown);
    }

    /** Returns the faults that may still be active, a sentence each. */
    public synchronized List<String> unhealed() {
        return unhealedApartFrom(List.of());
    }

    /**
     * Returns a sentence for each unhealed fault that these nodes' crashes do not explain. A node that cannot start
     * again is the store's failure.
     */
    public synchronized List<String> unhealedApartFrom(List<String> crashed) {
        return unhealed.values().stream()
                .filter(fault -> Collections.disjoint(fault.nodes(), crashed)
                        || !fault.impact().mayRestartNodes())
                .map(FaultOutcomes::failure)
                .toList();
    }

    private static String failure(FaultSpan fault) {
        return "'" + fault.fault() + "' failed: " + fault.log().reason();
    }
}
