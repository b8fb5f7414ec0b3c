package dev.minos.cli.check;

import dev.minos.checker.Doubt;
import dev.minos.cli.support.ExitCode;
import dev.minos.history.History;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.guess.GuessingReader;
import dev.minos.history.internal.guess.Proposal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Asks once for all that keeps a file from being checked: it shows the whole reading, and the options that state it. */
final class OwnerQuestion extends IOException {
    private static final long serialVersionUID = 1;
    private static final String INDEPENDENT = "--independent";

    private final int code;
    private final transient List<String> lines;
    private final transient List<String> options;

    private OwnerQuestion(String problem, int code, List<String> lines, List<String> options) {
        super(problem);
        this.code = code;
        this.lines = lines;
        this.options = options;
    }

    /** Reads a file that belongs to no run, and asks if that needs its owner. */
    static History read(HistoryJudge judge, HistoryFile source, Path file) throws IOException {
        History history;
        try {
            history = new GuessingReader(source)
                    .read(judge.naming(), judge.progress().reading(Files.size(source.file())));
        } catch (HistoryFormatException refusal) {
            HistoryFormatException named = source.joined().isEmpty() ? refusal.in(file.toString()) : refusal;
            ask(judge, source, refusal.problem(), String.valueOf(named.getMessage()), ExitCode.UNREADABLE_INPUT);
            throw refusal;
        }
        boolean asks = !judge.options().ignoredDoubts().contains(Doubt.Kind.FIELDS);
        String need = asks ? Proposal.needOf(history, source, judge.naming()) : null;
        if (need != null) {
            ask(judge, source, need, file + ": " + need, ExitCode.UNREADABLE_INPUT);
        }
        return history;
    }

    /**
     * Throws the question for a problem of a file. It returns if no proposal gets past that problem.
     *
     * @param message the problem with its place
     */
    static void ask(HistoryJudge judge, HistoryFile source, String problem, String message, int code)
            throws IOException {
        // Of the two meanings that this refusal names, a model of the user's own mostly needs the first.
        List<String> first = problem.equals(HistoryFile.FALSE_RESULT) ? List.of("output=result") : List.of();
        Proposal proposal = Proposal.of(source.with(first), judge.naming());
        List<String> rules =
                Stream.concat(first.stream(), proposal.rules().stream()).toList();
        List<String> options = new ArrayList<>();
        HistoryFile trial = source.with(first).with(proposal.rulesForTrial());
        String obstacle = rules.isEmpty() ? problem : judge.obstacle(trial);
        if (obstacle != null && obstacle.endsWith("read them with " + INDEPENDENT)) {
            options.add(INDEPENDENT);
            obstacle = judge.asking(judge.reading().independent(), judge.models(), judge.transactions())
                    .obstacle(new HistoryFile(
                            trial.file(), judge.reading().independent(), trial.fields(), trial.joined()));
        }
        if (obstacle != null && obstacle.endsWith(problem)) {
            return;
        }
        options.addAll(rules.isEmpty() ? List.of() : List.of(FieldRule.option(rules)));
        List<String> lines =
                new ArrayList<>(HistoryFile.hasNamedFields(source.format()) ? proposal.lines() : List.of());
        if (obstacle != null) {
            lines.add("This reading is not enough: " + obstacle + ".");
        }
        lines.add(
                "An outcome is ok, fail (no effect), info (unknown), absent (not found) or mismatch; ignore drops a field or a function.");
        boolean hasGaps = rules.stream().anyMatch(rule -> rule.startsWith(FieldRule.GAP));
        lines.add(
                hasGaps
                        ? "Replace each " + FieldRule.GAP + ", correct what is wrong, and run:"
                        : "Correct what is wrong, and run:");
        throw new OwnerQuestion(message, code, lines, options);
    }

    int code() {
        return code;
    }

    /** Returns the lines below the problem. The last is the whole command, which begins with the given words. */
    List<String> lines(List<String> command) {
        List<String> words =
                new ArrayList<>(command.stream().map(FieldRule::quoted).toList());
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), options);
        return Stream.concat(lines.stream(), Stream.of("minos " + String.join(" ", words)))
                .toList();
    }
}
