package dev.minos.cli.run;

import dev.minos.cli.support.Narration;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.describe.Reason;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.explain.Story;
import dev.minos.scenario.internal.judge.mode.Figures;
import dev.minos.scenario.internal.judge.mode.FurtherSends;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.Saturation;
import dev.minos.scenario.internal.shrink.Replay;
import dev.minos.scenario.internal.shrink.ReplayLine;
import dev.minos.system.internal.spi.UnexplainedResponses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Prints a row for each scenario, and then compares the read modes or explains the worst outcome. It belongs to one thread. */
final class SuiteText {
    private final Narration narration;
    private final Console console;
    private final Suite suite;
    private final Function<Scenario, String> labels;
    private final Map<Path, List<Story>> stories = new HashMap<>();

    /** @param labels names each scenario in its row */
    SuiteText(Narration narration, Suite suite, Function<Scenario, String> labels) {
        this.narration = narration;
        this.console = narration.console();
        this.suite = suite;
        this.labels = labels;
    }

    void row(RunResult result) {
        int width = suite.scenarios().stream()
                .map(labels)
                .mapToInt(String::length)
                .max()
                .orElse(0);
        Conclusion outcome = result.conclusion();
        String label = StringUtils.rightPad(labels.apply(result.scenario()), width) + "  "
                + narration.painted(outcome, Narration.word(outcome)) + "  ";
        console.say(label, outcome == Conclusion.EXPECTED ? ScenarioRow.ofPass(result, isAlone()) : title(result));
        result.verdict().warnings().forEach(warning -> console.say("  ", warning));
    }

    private String title(RunResult result) {
        if (!stories(result).isEmpty()) {
            return stories(result).get(0).title();
        }
        return isAlone() ? "" : ScenarioRow.firstReason(result);
    }

    private boolean isAlone() {
        return suite.scenarios().size() == 1;
    }

    private List<Story> stories(RunResult result) {
        return stories.computeIfAbsent(result.directory(), run -> {
            try {
                return result.verdict().isStoreFailure() ? Story.ofForbidden(new RecordedRun(run)) : List.of();
            } catch (IOException unreadable) {
                // The verdict's own sentence then explains the failure.
                return List.of();
            }
        });
    }

    /**
     * Prints what follows the rows.
     *
     * @param whyUnexplained begins the warning about a response that nothing explains
     */
    void conclude(List<RunResult> begun, boolean compares, String whyUnexplained) {
        explainWorst(begun);
        unexplained(begun, whyUnexplained);
        if (compares) {
            compare(begun);
        }
        console.line("");
    }

    /** Prints the next command after a failure, and the result. */
    void end(List<RunResult> results, List<RunResult> begun, Path out) {
        begun.stream()
                .filter(result -> result.verdict().isStoreFailure() && Replay.isRun(result.directory()))
                .findFirst()
                .ifPresent(failed -> narration.labelled(
                        "next", ReplayLine.command("replay", failed.directory(), out) + " --times 3"));
        Conclusion outcome =
                Conclusion.worst(results.stream().map(RunResult::conclusion).toList());
        narration.result(outcome, result(outcome, results, begun.size()));
    }

    /** Explains the first of the runs with the worst outcome. */
    private void explainWorst(List<RunResult> results) {
        RunResult worst = results.stream()
                .max(Comparator.comparing(RunResult::conclusion))
                .orElse(null);
        if (worst == null || worst.conclusion() == Conclusion.EXPECTED) {
            return;
        }
        List<Story> told = stories(worst);
        if (!isAlone()) {
            console.line("");
            console.say(labels.apply(worst.scenario()) + ":"
                    + (told.isEmpty() ? "" : " " + told.get(0).title()));
        }
        if (told.isEmpty()) {
            console.say("  ", worst.sentence());
        } else {
            narration.explain(
                    told.get(0).summary(), told.get(0).text(), told.get(0).trace());
            doubts(worst).forEach(doubt -> console.say("  ", doubt));
            told.stream().skip(1).forEach(other -> console.say("  also: ", other.title()));
        }
        tellFailureOfProgram(worst);
    }

    /** Returns what besides the store may have caused a failure. */
    private static List<String> doubts(RunResult result) {
        Stream<String> resent = result.modes().stream()
                .filter(mode -> !mode.met())
                .flatMap(mode -> Stream.ofNullable(mode.details().get(FurtherSends.DETAIL)))
                .limit(1)
                .map(sends -> "Sent more than once: " + String.join("; ", sends));
        Stream<String> beyond = result.verdict().notes().clauses(Note.Effect.FACT).stream()
                .filter(clause -> clause.kind() == Clause.Kind.BEYOND_PROMISE)
                .map(clause -> StringUtils.capitalize(clause.sentence()) + ".");
        return Stream.of(resent, beyond, DiskFaults.harshness(new RunDirectory(result.directory())).stream())
                .flatMap(lines -> lines)
                .toList();
    }

    /** Prints the output of a Maelstrom program that has failed. A signal ends the nodes too, and is no failure. */
    private void tellFailureOfProgram(RunResult result) {
        Path file = new RunDirectory(result.directory()).nodes().resolve(NodeProgram.FAILURE_FILE);
        try {
            if (result.cause() != Cause.INTERRUPTED && Files.exists(file)) {
                String text = Files.readString(file);
                boolean isInVerdict = result.verdict().notes().has(Note.Effect.STORE_FAILED);
                console.say(
                        "  ",
                        text.substring(isInVerdict ? text.indexOf(". ") + 1 : 0).strip());
            }
        } catch (IOException e) {
            console.say("  ", Reason.of(e));
        }
    }

    /** Prints the commonest response that nothing explains. The errors of a store that has failed are its symptoms. */
    private void unexplained(List<RunResult> results, String why) {
        results.stream()
                .filter(result -> result.conclusion() != Conclusion.VIOLATED)
                .flatMap(result -> result.verdict().recorded().unexplained().stream())
                .max(Comparator.comparingLong(UnexplainedResponses::count))
                .ifPresent(one -> {
                    console.say("warning: " + why + " " + one.text());
                    // The rule that the advice ends with is to be copied.
                    one.advice()
                            .ifPresent(advice -> console.line("  " + advice.replace(": errors: ", ":\n    errors: ")));
                });
    }

    /** Prints the figures of runs that have all passed. */
    private void compare(List<RunResult> results) {
        if (isAlone()) {
            RunResult only = results.get(0);
            Stream.concat(
                            Figures.lines(Figures.of(
                                            only.modes(),
                                            only.verdict().conditions().figures()))
                                    .stream(),
                            Stream.of(only.verdict().notes().remarks()))
                    .filter(text -> !text.isEmpty())
                    .forEach(text -> console.say("  ", text));
        }
        List<String> rows = new ModeTable(results).rows();
        if (!rows.isEmpty()) {
            console.line("");
            rows.forEach(console::line);
            if (results.stream()
                    .flatMap(result ->
                            Stream.ofNullable(result.verdict().conditions().saturation()))
                    .anyMatch(Saturation::saturated)) {
                console.say("The machine was saturated, so the latencies are its own.");
            }
        }
    }

    /** Returns the last line after its first word. */
    private String result(Conclusion outcome, List<RunResult> results, int begun) {
        List<String> names = results.stream()
                .filter(result -> result.conclusion() == outcome)
                .map(result -> result.scenario().name())
                .toList();
        String which = isAlone() ? names.get(0) : names.size() + " of " + Plural.count(results.size(), "scenario");
        String text = switch (outcome) {
            case EXPECTED ->
                which + ", "
                        + Plural.groupedCount(
                                results.stream()
                                        .mapToLong(RunResult::operations)
                                        .sum(),
                                "operation");
            case VIOLATED ->
                isAlone()
                        ? stories(results.get(0)).stream()
                                .map(story -> story.title().split(": ", 2)[0])
                                .findFirst()
                                .orElse(which)
                        : which + " (" + String.join(", ", names) + ")";
            case FAILED -> "the testbed failed in " + which;
            case UNKNOWN ->
                results.stream().anyMatch(result -> result.cause() == Cause.INTERRUPTED) || begun < results.size()
                        ? "interrupted" + (isAlone() ? "" : " at scenario " + begun + " of " + results.size())
                        : which + " tested too little";
        };
        return text + (suite.skipped().isEmpty() ? "." : "; " + suite.skipped().size() + " skipped.");
    }
}
