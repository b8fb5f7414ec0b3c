package dev.minos.history.internal.guess;

import dev.minos.history.Format;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.column.Origin.Basis;
import dev.minos.history.internal.column.Origin.Reading;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.format.HistoryFile.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The other ways to read a file: with its named processes, its times, its ignored fields and its words. Thread-safe. */
final class OtherReadings implements Origin.File {
    private static final List<String> NAMED = List.of("process=process");

    private final Report report;
    private final History history;
    private final Naming naming;
    private @Nullable FieldGuesses guesses;

    private OtherReadings(Report report, Naming naming) {
        this.report = report;
        this.naming = naming;
        history = report.history();
    }

    static Origin origin(Report report, Naming naming) {
        var format = report.format();
        boolean isHomeMade = HistoryFile.isHomeMade(format);
        OtherReadings readings = new OtherReadings(report, naming);
        boolean takesFields = HistoryFile.hasNamedFields(format);
        List<String> unexplained = takesFields
                ? report.unexplained()
                : readings.namedProcesses().stream()
                        .map(one -> "the check ignores " + one.subject())
                        .toList();
        return new Origin(
                isHomeMade, report.hasProcesses(), report.sources(), unexplained, takesFields ? readings : null);
    }

    @Override
    public History read(List<String> rules) throws IOException {
        return report.source().with(rules).read(naming, bytes -> {}).history();
    }

    @Override
    public List<Reading> readings(boolean ofViolation) throws IOException {
        List<Reading> readings = new ArrayList<>(namedProcesses());
        if (report.firstLineOutOfOrder() > 0) {
            String times = "the times, which contradict the order of the lines (first on line "
                    + report.firstLineOutOfOrder() + ")";
            readings.add(new Reading(Basis.STATED, times, List.of("order=time")));
        }
        for (String field : report.shadowed()) {
            String subject = '"' + field + "\" where the field that is named in its place is null";
            readings.add(new Reading(Basis.GUESSED, subject, List.of(field + "=" + field)));
        }
        if (report.hasIgnoredFields() || (ofViolation && readsAnAnswer())) {
            for (List<String> rules : GuessingReader.groups(ofViolation ? guesses() : guessesOfPass(), ofViolation)) {
                if (!rules.isEmpty() && !rules.equals(NAMED) && isWorthTrying(rules.get(0), ofViolation)) {
                    readings.add(guessed(rules));
                }
            }
        }
        if (namesLocks()) {
            String subject = "the values of acquire and release, which may name several locks";
            readings.add(new Reading(
                    Basis.CONVENTION, subject, List.of("key=" + guesses().field("value"))));
        }
        return readings;
    }

    @Override
    public String resultField() throws IOException {
        return guesses().resultField();
    }

    private synchronized FieldGuesses guesses() throws IOException {
        guesses = guesses == null ? GuessingReader.guesses(report.source()) : guesses;
        return guesses;
    }

    /** A column that takes many values from the start, such as a latency, marks no outcome in a later row either. */
    private FieldGuesses guessesOfPass() throws IOException {
        if (report.format() != Format.CSV || history.size() <= FieldSample.FIRST) {
            return guesses();
        }
        FieldGuesses first = GuessingReader.guesses(report.source(), FieldSample.FIRST);
        boolean allVary = first.fieldsWithoutMeaning().stream()
                .allMatch(field -> first.contents(field).size() > FieldGuesses.MOST_WORDS
                        && first.where(r -> first.cell(r, field).isEmpty()).isEmpty());
        return allVary ? first : guesses();
    }

    private List<Reading> namedProcesses() {
        return history.events().stream()
                .filter(event -> event.type().equals("ok") && !event.process().equals("nemesis"))
                .limit(1)
                .map(event -> "the operations of named processes, such as the " + event.f() + " by \"" + event.process()
                        + "\" at index " + event.index())
                .map(subject -> new Reading(Basis.STATED, subject, NAMED))
                .toList();
    }

    /** Less certainty cannot convict, and a guess that a word of unknown meaning is a refusal is too weak to acquit. */
    private boolean isWorthTrying(String text, boolean ofViolation) {
        FieldRule rule = FieldRule.parse(text);
        return ofViolation
                ? !rule.meaning().equals("fail") || rule.namedOutcome() != null
                : !rule.meaning().equals("info") && !"".equals(rule.content());
    }

    private Reading guessed(List<String> rules) throws IOException {
        FieldRule first = FieldRule.parse(rules.get(0));
        String names = rules.stream()
                .map(rule -> '"' + FieldRule.parse(rule).field() + '"')
                .distinct()
                .collect(Collectors.joining(", "));
        if (first.content() == null) {
            boolean holdsOutcomes = rules.stream().anyMatch(rule -> rule.startsWith("outcome="));
            String subject = first.meaning().equals("order") ? "the times in " : "the meaning of ";
            return new Reading(holdsOutcomes ? Basis.STATED : Basis.GUESSED, subject + names, rules);
        }
        return first.field().equals(resultField())
                ? new Reading(
                        Basis.CONVENTION, "that \"" + first.content() + "\" in " + names + " may be no value", rules)
                : new Reading(Basis.GUESSED, "how " + names + " varies with the outcome", rules);
    }

    /** Whether one of the first results that nothing wrote is a word such as NotFound or timeout. */
    private boolean readsAnAnswer() {
        BitSet written = new BitSet();
        IntStream.range(0, history.size())
                .filter(op -> !history.f(op).equals(Operation.READ))
                .forEach(op -> written.set(history.argument(op)));
        return IntStream.range(0, history.size())
                .filter(op -> history.outcome(op) == Outcome.OK)
                .map(history::result)
                .filter(result -> result != Values.NULL && !written.get(result))
                .distinct()
                .limit(FieldGuesses.MOST_WORDS)
                .anyMatch(result ->
                        Answers.meaning(FieldRule.text(history.values().get(result))) != null);
    }

    /** Whether operations on a lock have no key, but values that differ, that acquires have too, and that are not processes. */
    private boolean namesLocks() {
        if (history.keys().size() > 1 || !history.functions().contains("acquire")) {
            return false;
        }
        BitSet acquired = new BitSet();
        BitSet named = new BitSet();
        boolean namesOwners = true;
        for (int op = 0; op < history.size(); op++) {
            named.set(history.argument(op));
            if (history.f(op).equals("acquire")) {
                acquired.set(history.argument(op));
            }
            namesOwners &=
                    Long.valueOf(history.process(op)).equals(history.values().get(history.argument(op)));
        }
        return !namesOwners && named.equals(acquired) && !named.get(Values.NULL) && named.cardinality() > 1;
    }
}
