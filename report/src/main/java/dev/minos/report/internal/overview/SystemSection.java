package dev.minos.report.internal.overview;

import dev.minos.report.internal.html.Formats;
import dev.minos.report.internal.html.Markup;
import dev.minos.report.internal.section.RunOverview;
import dev.minos.report.internal.section.VerdictMarkup;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Names the system under test and explains each of its read modes in a line. */
record SystemSection(List<RunOverview> runs) {
    /** The roles of the standard names of read modes, for a run that declares no modes. */
    private static final Map<String, String> STANDARD_ROLES =
            Map.of("consistent", "strongest", "default", "leader-local", "stale", "node-local");

    private static final Map<String, String> ROLES = Map.of(
            "strongest", "The strongest mode that the system offers.",
            "leader-local", "The leader responds from its own state, without asking a quorum.",
            "node-local", "Any node responds from its own replica, which may lag.");

    Markup markup() {
        List<Markup> modes = RunOverview.modes(runs).stream()
                .map(mode ->
                        Markup.of("<dt><code>{}</code></dt><dd>{}</dd>", Formats.visible(mode, 40), explanation(mode)))
                .toList();
        return Markup.of(
                "<section class=\"system\"><p>System under test: {}{}</p>{}</section>",
                name(),
                size(),
                Markup.when(!modes.isEmpty(), Markup.of("<dl>{}</dl>", modes)));
    }

    private Markup name() {
        List<String> names = runs.stream()
                .map(run -> run.info().system())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        if (names.isEmpty()) {
            return Markup.of("not recorded");
        }
        return Markup.of(
                "<b>{}</b>{}",
                Formats.visible(Formats.list(names), 120),
                names.equals(List.of("minos")) ? " (the built-in key-value store on Apache Ratis)" : "");
    }

    private String size() {
        IntSummaryStatistics nodes = runs.stream()
                .mapToInt(run -> run.info().nodes().size())
                .filter(count -> count > 0)
                .summaryStatistics();
        if (nodes.getCount() == 0) {
            return "";
        }
        return ", " + (nodes.getMin() < nodes.getMax() ? nodes.getMin() + " to " : "")
                + Formats.count(nodes.getMax(), "node");
    }

    private String explanation(String mode) {
        RunInfo info = RunOverview.declaring(runs);
        RunInfo.DeclaredMode declared = info.readMode(mode);
        if (declared != null) {
            String guarantee = VerdictMarkup.guarantee(info, mode);
            boolean isBounded = runs.stream()
                    .flatMap(run -> Stream.ofNullable(run.judgement().mode(mode)))
                    .anyMatch(result -> result.bound() != null);
            boolean isRequired = runs.stream()
                    .flatMap(run -> Stream.ofNullable(run.judgement().mode(mode)))
                    .anyMatch(result -> result.expectation() == Expectation.KEPT
                            && !result.subject().claim().isEmpty());
            String claim = declared.guarantee().equals("none")
                    ? (isBounded ? "Claims bounded staleness." : isRequired ? checked(mode) : "Claims no guarantee.")
                    : "Claimed guarantee: " + guarantee + ".";
            return (ROLES.getOrDefault(declared.role(), "") + " " + claim).strip();
        }
        String role = info.readModes().isEmpty() ? STANDARD_ROLES.getOrDefault(mode, "") : "";
        return ROLES.getOrDefault(role, checked(mode));
    }

    /** Returns the explanation of a verdict that belongs to a workload, such as that of locks. */
    private String checked(String mode) {
        return runs.stream()
                .flatMap(run -> Stream.ofNullable(run.judgement().mode(mode)))
                .map(result -> result.subject().claim())
                .filter(promise -> !promise.isEmpty())
                .findFirst()
                .map(promise -> "Guarantee checked: " + Formats.visible(promise, 200) + ".")
                .orElse("The run does not describe this mode.");
    }
}
