package dev.minos.history.internal.guess;

import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.column.Origin.Field;
import dev.minos.history.internal.column.Origin.Layout;
import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.format.HistoryFile.Report;
import dev.minos.history.internal.format.JepsenEvents;
import dev.minos.history.internal.rows.Rows;
import dev.minos.history.internal.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What a history leaves out of its file: named processes, times and unused fields. Thread-safe. */
final class OtherReadings implements Origin.File {
    private static final List<String> NAMED = List.of("process=process");

    private final Report report;
    private final History history;
    private final Naming naming;
    private final boolean isOfRows;
    private @Nullable Table table;
    private @Nullable FieldGuesses guesses;
    private @Nullable List<Field> unused;

    private OtherReadings(Report report, Naming naming) {
        this.report = report;
        this.naming = naming;
        history = report.history();
        isOfRows = IntStream.range(0, history.size())
                .filter(op -> history.ended(op) != History.NEVER)
                .limit(1)
                .anyMatch(op -> history.invokedRecord(op) == history.endedRecord(op));
    }

    static History withOrigin(Report report, Naming naming) {
        OtherReadings readings = new OtherReadings(report, naming);
        boolean takesFields = HistoryFile.hasNamedFields(report.format());
        List<String> unexplained = takesFields
                ? report.unexplained()
                : readings.namedProcesses().stream().map(Layout::evidence).toList();
        HistoryFile source = report.source();
        boolean isIndependent = source.options().forFile(source.file()).keys() == ReadOptions.Keys.INDEPENDENT;
        List<String> rules = source.fields();
        return report.history()
                .with(new Origin(
                        readings.isOfRows,
                        report.hasProcesses(),
                        isIndependent ? "value" : "key",
                        report.sources(),
                        rules,
                        unexplained,
                        takesFields ? readings : null));
    }

    @Override
    public History read(List<String> rules) throws IOException {
        return withOrigin(report.source().with(rules).read(naming, bytes -> {}), naming);
    }

    @Override
    public List<Layout> layouts() {
        List<Layout> layouts = new ArrayList<>(namedProcesses());
        if (report.firstLineOutOfOrder() > 0) {
            String evidence =
                    "the time on line " + report.firstLineOutOfOrder() + " contradicts the order of the lines";
            layouts.add(new Layout(true, evidence, "do the times give the order?", List.of("order=time")));
        }
        for (String field : report.shadowed()) {
            String evidence = '"' + field + "\" is ignored where the field that is named in its place is null";
            layouts.add(new Layout(false, evidence, "does \"" + field + "\" count too?", List.of(field + "=" + field)));
        }
        for (Field field : unused()) {
            if (!isOfRows && isOtherClock(field)) {
                String evidence = "the times in \"" + field.name() + "\" contradict the order of the lines";
                layouts.add(new Layout(false, evidence, "do they give the order?", List.of("order=" + field.name())));
            }
        }
        List<String> guess = unused().isEmpty() ? List.of() : guessedLayout();
        if (!guess.isEmpty()) {
            String names = guess.stream()
                    .map(rule -> '"' + FieldRule.parse(rule).field() + '"')
                    .distinct()
                    .collect(Collectors.joining(", "));
            layouts.add(new Layout(
                    false, "the check does not use " + names, "is a part of each operation in " + names + "?", guess));
        }
        return layouts;
    }

    /** Returns the proposal if it gives an unused field a meaning. Events keep their outcomes. */
    private List<String> guessedLayout() {
        try {
            String parts = "key|value|output|expected" + (isOfRows ? "|outcome" : "");
            Map<String, String> meanings = guesses().sample.meanings();
            if (unused().stream()
                    .noneMatch(field ->
                            meanings.getOrDefault(field.name(), "").matches(parts) && !isAlwaysOk(history, field))) {
                return List.of();
            }
            List<String> rules = Proposal.of(report.source(), naming).rules();
            return rules.stream().anyMatch(rule -> rule.startsWith(FieldRule.GAP)) ? List.of() : rules;
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** Returns whether all operations have usual words of success in the field, which spares counting the whole file. */
    static boolean isAlwaysOk(History history, Field field) {
        return IntStream.range(0, history.size())
                .mapToObj(op -> field.at(history.invokedRecord(op)))
                .distinct()
                .allMatch(word -> UsualNames.meaning(field.name(), word) == Meaning.OK);
    }

    /** Whether the field grows from each invocation to its completion, but not from each event to the next. */
    private boolean isOtherClock(Field field) {
        double[] times = new double[history.eventCount()];
        for (int op = 0; op < history.size(); op++) {
            double start = FieldRule.time(field.at(history.invokedRecord(op)));
            times[history.invoked(op)] = start;
            if (history.ended(op) != History.NEVER) {
                times[history.ended(op)] = FieldRule.time(field.at(history.endedRecord(op)));
                if (!(times[history.ended(op)] > start) || history.invokedNanos(op) >= 0) {
                    return false;
                }
            }
        }
        double[] known = Arrays.stream(times).filter(time -> time > 0).toArray();
        return IntStream.range(1, known.length).anyMatch(at -> known[at] < known[at - 1]);
    }

    @Override
    public synchronized List<Field> unused() {
        if (unused == null) {
            unused = report.hasIgnoredFields() ? readUnused() : List.of();
        }
        return unused;
    }

    private List<Field> readUnused() {
        try {
            Table all = table();
            Set<String> names = new LinkedHashSet<>();
            if (isOfRows) {
                Rows rows = new Rows(all);
                rows.headers().forEach(header -> names.addAll(header.ignored()));

            } else {
                all.names().stream().filter(name -> !JepsenEvents.isField(name)).forEach(names::add);
            }
            Table flat = all.flattened(names, FieldSample::isStruct);
            // Versions and tokens have rules of their own, and no rule could settle a doubt about an unprintable name.
            return flat.names().stream()
                    .filter(name -> names.contains(name) || names.contains(name.split("\\.", 2)[0]))
                    .filter(name -> FieldRule.isPrintable(name) && !name.matches("(?i)version|token|fenc.*|.*:.*"))
                    .map(name -> new Field(name, contents(flat, name)))
                    .toList();
        } catch (IOException unreadable) {
            return List.of(); // The table was dropped for lack of memory, and its file is gone.
        }
    }

    private static IntFunction<String> contents(Table table, String name) {
        var field = table.field(name);
        return record -> {
            synchronized (table.cells()) {
                return FieldRule.text(field.get(record));
            }
        };
    }

    private synchronized Table table() throws IOException {
        table = table == null ? report.source().table() : table;
        return table;
    }

    @Override
    public String nameOf(String meaning) {
        for (String rule : report.source().fields()) {
            if (rule.startsWith(meaning + "=") && !meaning.equals("error")) {
                return FieldRule.parse(rule).field();
            }
        }
        try {
            return meaning.equals("error")
                    ? meaning
                    : meaning.equals("output")
                            ? guesses().sample.resultField()
                            : guesses().sample.field(meaning);
        } catch (IOException unreadable) {
            return meaning;
        }
    }

    private synchronized FieldGuesses guesses() throws IOException {
        guesses = guesses == null ? Proposal.layoutOf(report.source()) : guesses;
        return guesses;
    }

    private List<Layout> namedProcesses() {
        return history.events().stream()
                .filter(event -> event.type().equals("ok") && !event.process().equals("nemesis"))
                .limit(1)
                .map(event -> "the check ignores named processes, such as \"" + event.process() + "\" with #"
                        + event.index() + " " + event.f())
                .map(evidence -> new Layout(true, evidence, "are named processes clients?", NAMED))
                .toList();
    }
}
