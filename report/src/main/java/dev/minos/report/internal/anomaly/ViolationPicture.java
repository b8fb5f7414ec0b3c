package dev.minos.report.internal.anomaly;

import static dev.minos.report.internal.html.Formats.number;

import dev.minos.checker.internal.text.Excerpts;
import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.report.internal.data.Violation;
import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.html.StoredText;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import dev.minos.scenario.internal.record.timeline.NodeSpan;
import dev.minos.scenario.internal.record.timeline.NodeTrack;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Draws the few operations of a violation: clients as lanes, a bar from invocation to completion, behind them the
 * faults in force, below them who led as each node saw it. Drawn without script, so that it prints.
 */
final class ViolationPicture {
    private static final double LEFT = 92;
    /** The width of a small picture; the page scales it to fit, within limits. */
    private static final double FITTING = 900;

    /** The height of the time axis with its labels. */
    private static final double AXIS = 62;

    private static final double LANE = 56;
    private static final double STRIP = 22;
    private static final double BAND_LABEL = 18;
    private static final double CHARACTER = 7.2;
    private static final int VALUE_LENGTH = 56;

    private final List<Operation> operations;
    private final int culprit;
    private final Violation violation;
    private final Excerpts excerpts;
    private final Map<Integer, Integer> groups;
    private final boolean severalKeys;
    private final List<FaultSpan> faults;
    private final List<NodeTrack> tracks;
    private final Map<Integer, Integer> laneOf = new LinkedHashMap<>();
    private final TimeAxis axis;
    private final double right;
    private final double top;

    ViolationPicture(Scene scene, Violation violation) {
        this.operations = scene.operations();
        this.culprit = scene.culprit();
        this.violation = violation;
        this.groups = scene.groups();
        excerpts = Formats.excerpts(operations.stream(), VALUE_LENGTH);
        severalKeys = operations.stream().map(Operation::key).distinct().count() > 1;
        this.faults = scene.faults();
        this.tracks = scene.tracks();
        operations.forEach(op -> laneOf.putIfAbsent(op.process(), laneOf.size()));
        axis = TimeAxis.of(operations, moments(), LEFT + 24, FITTING - lastWidth(), labels());
        double labelsEnd = operations.stream()
                .mapToDouble(op -> axis.ofEvent(op.invoked()) + width(op))
                .max()
                .orElse(0);
        right = Math.max(FITTING, Math.max(axis.end() + 36, labelsEnd + 8));
        top = 6 + BAND_LABEL * faults.size();
    }

    /**
     * What one picture shows: operations by invocation, the faults of that time, and the nodes worth showing.
     *
     * @param culprit the index of the read that the violation turns on; -1 when it turns on none
     * @param groups the group of each operation by its index, which gives it its colour in the timeline and the charts too
     */
    record Scene(
            List<Operation> operations,
            int culprit,
            List<FaultSpan> faults,
            List<NodeTrack> tracks,
            Map<Integer, Integer> groups) {
        Scene {
            operations = List.copyOf(operations);
            faults = List.copyOf(faults);
            tracks = List.copyOf(tracks);
        }
    }

    private List<Long> moments() {
        if (operations.isEmpty()) {
            return List.of();
        }
        long last = operations.stream()
                .mapToLong(op -> Math.max(op.invokedNanos(), op.completedNanos()))
                .max()
                .orElse(0);
        List<Long> moments = new ArrayList<>();
        for (FaultSpan fault : faults) {
            moments.add(fault.fromNanos());
            if (fault.toNanos() <= last) {
                moments.add(fault.toNanos());
            }
        }
        return moments;
    }

    private TimeAxis.Labels labels() {
        Map<Integer, Operation> before = new HashMap<>();
        Map<Integer, Operation> last = new HashMap<>();
        for (Operation op : operations) {
            Operation previous = last.put(op.process(), op);
            if (previous != null) {
                before.put(op.invoked(), previous);
            }
        }
        return (event, placed) -> {
            Operation previous = before.get(event);
            return previous == null ? 0 : placed.getOrDefault(previous.invoked(), 0.0) + width(previous) + 14;
        };
    }

    private double lastWidth() {
        return operations.isEmpty() ? 40 : width(operations.get(operations.size() - 1)) + 12;
    }

    private double width(Operation op) {
        return CHARACTER * Math.max(StoredText.columns(label(op)), StoredText.columns(note(op)) * 0.95);
    }

    private double bottom() {
        return top + LANE * laneOf.size();
    }

    Markup svg(String title) {
        double height = bottom() + AXIS + STRIP * tracks.size() + 6;
        return Markup.of(
                """
                <div class="picture" tabindex="0" role="group" aria-label="Timeline of the operations">
                <svg class="violation" style="min-width:{}px;max-width:{}px" viewBox="0 0 {} {}" role="group" aria-label="{}">
                <title>{}</title>
                {}{}{}{}{}<g class="names"><path d="M-12 0H{}V{}H-12z"/>{}</g>
                </svg></div>
                """,
                number(0.9 * right),
                number(1.2 * right),
                number(right),
                number(height),
                title,
                title,
                bands(),
                lanes(),
                axis.markup(top, bottom(), LEFT, right),
                bars(),
                strips(),
                number(LEFT - 2),
                number(height),
                names());
    }

    private List<Markup> bands() {
        List<Markup> bands = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            FaultSpan fault = faults.get(i);
            double from = axis.ofMoment(fault.fromNanos(), LEFT, right);
            double to = axis.ofMoment(fault.toNanos(), LEFT, right);
            double y = 4 + BAND_LABEL * i;
            bands.add(Markup.of(
                    "<rect class=\"band\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"/>"
                            + "<text class=\"band-label\" x=\"{}\" y=\"{}\">{}</text>",
                    number(from),
                    number(y),
                    number(Math.max(2, to - from)),
                    number(bottom() - y),
                    number(from + 6),
                    number(y + 13),
                    "fault: " + Formats.visible(fault.fault(), 60)));
        }
        return bands;
    }

    private List<Markup> lanes() {
        List<Markup> lanes = new ArrayList<>();
        for (int lane = 0; lane <= laneOf.size(); lane++) {
            double y = top + LANE * lane;
            lanes.add(Markup.of(
                    "<line class=\"lane\" x1=\"0\" y1=\"{}\" x2=\"{}\" y2=\"{}\"/>",
                    number(y),
                    number(right),
                    number(y)));
        }
        return lanes;
    }

    private List<Markup> names() {
        List<Markup> names = new ArrayList<>();
        laneOf.forEach((process, lane) -> names.add(Markup.of(
                "<text class=\"lane-label\" x=\"4\" y=\"{}\">process {}"
                        + "<title>A client gets a new process number after an indeterminate operation.</title></text>",
                number(top + LANE * lane + 33),
                process)));
        for (int i = 0; i < tracks.size(); i++) {
            names.add(Markup.of(
                    "<text class=\"lane-label\" x=\"4\" y=\"{}\">node {}</text>",
                    number(bottom() + AXIS + STRIP * i + 13),
                    Formats.visible(tracks.get(i).node(), 7)));
        }
        return names;
    }

    private List<Markup> bars() {
        List<Markup> bars = new ArrayList<>();
        for (Operation op : operations) {
            double y = top + LANE * laneOf.getOrDefault(op.process(), 0);
            double from = axis.ofEvent(op.invoked());
            boolean open = op.completed() == History.NEVER;
            double to = open ? right : axis.ofEvent(op.completed());
            String role = violation.roleOf(op.index()).text();
            bars.add(Markup.of(
                    """
                    <g class="op {}{}" data-op="{}"><title>{}</title>
                    <path class="hit" d="M{} {}h{}v{}h-{}z"/>
                    <text class="op-label" x="{}" y="{}">{}</text>
                    <rect x="{}" y="{}" width="{}" height="13" rx="{}" style="color:{}"/>
                    <text class="op-note" x="{}" y="{}">{}</text></g>
                    """,
                    open ? "open" : op.outcome() == Outcome.FAIL ? "fail" : OperationText.reads(op) ? "read" : "write",
                    isCulprit(op) ? " culprit" : "",
                    op.index(),
                    "operation " + op.index() + (role.isEmpty() ? "" : ": " + role),
                    number(from - 2),
                    number(y + 4),
                    number(Math.max(width(op), to - from)),
                    number(LANE - 8),
                    number(Math.max(width(op), to - from)),
                    number(from),
                    number(y + 16),
                    label(op),
                    number(from),
                    number(y + 22),
                    number(Math.max(3, to - from)),
                    open ? 0 : 3,
                    colour(groups.getOrDefault(op.index(), 0)),
                    number(from),
                    number(y + 49),
                    note(op)));
        }
        return bars;
    }

    /** Returns the colour of a group, as {@code kindCss} in {@code common.js} does. */
    private static String colour(int group) {
        return "var(--kind-" + group + ", hsl(" + Math.round(group * 137.5 % 360) + " 60% 50%))";
    }

    private String label(Operation op) {
        return TransactionSteps.label(excerpts.in(op), violation, VALUE_LENGTH);
    }

    private boolean isCulprit(Operation op) {
        return op.index() == culprit;
    }

    private String note(Operation op) {
        List<String> parts = new ArrayList<>(List.of("#" + op.index()));
        if (severalKeys && op.key() != null) {
            parts.add("key " + Formats.key(op.key()));
        }
        String role = violation.roleOf(op.index()).text();
        // The label has the value already.
        String repeated = op.f().equals(Operation.WRITE) || op.f().equals(Operation.CAS)
                ? "writes " + Phrases.value(op.argument())
                : "";
        role = role.startsWith(repeated) ? role.substring(repeated.length()).strip() : role;
        if (!role.isEmpty()) {
            parts.add(StoredText.sentence(role, 60));
        }
        if (op.node() != null) {
            parts.add(StoredText.label(op.node(), 20));
        }
        if (!OperationText.took(op).isEmpty()) {
            parts.add(OperationText.took(op));
        }
        return String.join(" · ", parts);
    }

    private List<Markup> strips() {
        List<Markup> strips = new ArrayList<>();
        double y = bottom() + AXIS;
        for (NodeTrack track : tracks) {

            List<NodeSpan> spans = track.spans();
            for (int i = 0; i < spans.size(); i++) {
                String text = spans.get(i).role().equals(NodeSpan.CHANGING)
                        ? said(spans.get(i - 1)) + " or " + said(spans.get(i + 1))
                        : said(spans.get(i));
                strips.add(strip(spans.get(i), text, y));
            }
            y += STRIP;
        }
        return strips;
    }

    private Markup strip(NodeSpan span, String text, double y) {
        double from = axis.ofMoment(span.fromNanos(), LEFT, right);
        double to = axis.ofMoment(span.toNanos(), LEFT, right);
        if (to - from < 0.5) {
            return Markup.NONE;
        }
        return Markup.of(
                "<rect class=\"role role-{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"><title>{}</title></rect>{}",
                span.role(),
                number(from),
                number(y),
                number(to - from),
                number(STRIP - 4),
                text,
                Markup.when(
                        to - from > CHARACTER * 0.92 * StoredText.columns(text) + 8,
                        Markup.of(
                                "<text class=\"role-label role-label-{}\" x=\"{}\" y=\"{}\">{}</text>",
                                span.role(),
                                number(from + 5),
                                number(y + 13),
                                text)));
    }

    /** Returns the role, leader and term that the node reported. */
    private static String said(NodeSpan span) {
        String leader = span.leader();
        String role = span.role().equals(NodeSpan.DOWN) ? "no response" : span.role();
        return (role.equals("unknown") ? "running" : role)
                + (leader == null || span.leads() ? "" : " of " + Formats.visible(leader, 20))
                + (span.term() > 0 ? ", term " + span.term() : "");
    }
}
