package dev.minos.history.internal.format;

import static dev.minos.history.internal.format.MappedResponses.says;

import dev.minos.history.ReadOptions.Keys;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.RuleMatcher.Match;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.rows.Rows;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Meanings;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the events or rows of a table into the standard fields, as {@code --field} says. An instance serves one
 * thread and one file.
 */
final class FieldMapping {
    private final List<String> written;
    private final List<FieldRule> rules = new ArrayList<>();
    private final List<FieldRule> renamings = new ArrayList<>();
    private final List<RuleMatcher> matchers = new ArrayList<>();
    private final MappedResponses responses;
    private final Keys keys;
    private final EventMapping events;
    private final Set<String> seen = new HashSet<>();
    private final Set<String> meanings = new HashSet<>();

    /** The paths of the maps and lists that hold a field of a rule. */
    private final Set<String> parents = new HashSet<>();

    private @Nullable Boolean ofRows;

    FieldMapping(List<String> rules, Keys keys) {
        this.keys = keys;
        written = rules;
        for (String rule : rules) {
            this.rules.add(FieldRule.parse(rule));
        }
        for (FieldRule rule : this.rules) {
            meanings.add(rule.meaning());
            for (String field : rule.fields(List.of())) {
                for (int dot = field.indexOf('.'); dot >= 0; dot = field.indexOf('.', dot + 1)) {
                    parents.add(field.substring(0, dot));
                }
            }
            if (rule.renames()) {
                renamings.add(rule);
            } else {
                matchers.add(new RuleMatcher(rule, this.rules));
            }
        }
        responses = new MappedResponses(this.rules, matchers);

        events = new EventMapping(responses, meanings);
    }

    /** Returns a fresh mapping with the same rules, which leaves unknown outcomes as they are. */
    FieldMapping forSample() {
        FieldMapping sample = new FieldMapping(written, keys);
        sample.responses.sample();
        return sample;
    }

    boolean hasRules() {
        return !rules.isEmpty();
    }

    /** Returns whether a rule names the field, or one inside it. */
    boolean names(String field) {
        return parents.contains(field)
                || rules.stream()
                        .anyMatch(rule -> rule.field().equals(field)
                                || rule.fields(List.of()).contains(field));
    }

    /** Returns the standard fields that had content where the field that is named in their place was null. */
    List<String> shadowed() {
        return responses.shadowed();
    }

    boolean has(String meaning) {
        return meanings.contains(meaning);
    }

    /** Returns a copy of the table with the rules applied. */
    Table apply(Table table) {
        if (rules.isEmpty() || table.size() == 0) {
            return table.copy(table.size());
        }
        Set<String> nested = new HashSet<>(parents);
        nested.add("");
        Table flat = table.flattened(nested, (path, inner) -> parents.contains(path));
        Table to = flat.copy(flat.size());
        renamings.forEach(rule -> rule.fields(flat.names()).forEach(to::remove));
        Map<String, Field> renamed = renamed(flat);
        renamed.forEach((name, field) -> replace(to, name, field));
        ofRows = ofRows != null ? ofRows : !has("invoke") && JsonHistoryReader.isRow(to.record(0));
        Batch batch = new Batch(flat, renamed, to, ofRows);
        for (int record = 0; record < to.size(); record++) {
            try {
                batch.map(record);
            } catch (IllegalArgumentException e) {
                throw new BadInput(to.line(record), String.valueOf(e.getMessage()));
            }
        }
        return to;
    }

    /**
     * Returns the standard fields that the rules fill. Of several fields with one meaning, the first that is not empty
     * counts.
     */
    private Map<String, Field> renamed(Table from) {
        Map<String, Field> renamed = new LinkedHashMap<>();
        for (FieldRule rule : renamings) {
            String name = standardName(rule);
            List<Field> parts =
                    rule.fields(from.names()).stream().map(from::field).toList();
            Field source = parts.size() == 1 ? parts.get(0) : from.combined(parts);
            if (parts.stream().allMatch(part -> part.occurs(from.size()))) {
                seen.add(rule.field());
            }
            Field earlier = name.equals("ignore") ? null : renamed.putIfAbsent(name, source.copy());
            for (int record = 0; earlier != null && record < from.size(); record++) {
                if (source.has(record) && FieldRule.text(earlier.get(record)).isEmpty()) {
                    earlier.take(record, source);
                }
            }
            if (name.equals("output")) {
                takeNullParents(from, rule.field(), Objects.requireNonNull(renamed.get(name)));
            }
        }
        return renamed;
    }

    /** Returns the name that a rule gives its field. Beside a duration, times keep the units that their names have. */
    private String standardName(FieldRule rule) {
        return switch (rule.meaning()) {
            case "order" -> "time";
            case "start", "end", "duration" ->
                rule.meaning() + (has("duration") ? Header.unitSuffix(rule.field()) : "");
            default -> rule.meaning();
        };
    }

    /** Sets an output to null where a map that would hold it is null. */
    private static void takeNullParents(Table from, String path, Field outputs) {
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            Field parent = from.field(path.substring(0, dot));
            for (int record = 0; record < from.size(); record++) {
                if (!outputs.has(record) && parent.code(record) == Cells.NULL) {
                    outputs.set(record, Cells.NULL);
                }
            }
        }
    }

    /**
     * Puts a renamed field in the place of a standard one. A standard field keeps its content where the record lacks
     * the one that is named in its place.
     */
    private void replace(Table table, String name, Field renamed) {
        Field standard = table.field(name);
        for (int record = standard.occurs(table.size()) ? 0 : table.size(); record < table.size(); record++) {
            if (!renamed.has(record)) {
                renamed.take(record, standard);
            } else if (renamed.code(record) == Cells.NULL
                    && !FieldRule.text(standard.get(record)).isEmpty()) {
                responses.noteShadowed(name);
            }
        }
        table.put(name, renamed);
    }

    /** A rule with a content, and where it finds its field: as that is written, or as it is renamed. */
    private record Place(RuleMatcher matcher, Meanings<Match> matches, Field written, Field renamed, Field mapped) {}

    /** Applies the rules with contents to the records of one table, whose fields have been renamed. */
    private final class Batch {
        private final Rows rows;
        private final Spellings words;
        private final boolean isOfRows;
        private final RowMapping ofRow;
        private final EventMapping.OfTable ofEvent;
        private final List<Place> places = new ArrayList<>();

        /** For each flag of failure, the functions that have values but never the flag, as the file spells them. */
        private final Map<RuleMatcher, Set<String>> withoutFlag = new HashMap<>();

        Batch(Table written, Map<String, Field> renamed, Table to, boolean isOfRows) {
            this.isOfRows = isOfRows;
            rows = new Rows(to);
            words = new Spellings(to);
            ofRow = new RowMapping(responses, keys, words);
            ofEvent = events.new OfTable(words);
            for (RuleMatcher matcher : matchers) {
                String name = matcher.rule.field();
                Field asRenamed = renamed.getOrDefault(name, written.field(name));
                if (written.field(name).occurs(to.size())
                        || asRenamed.occurs(to.size())
                        || (name.equals("error") && rows.has(Column.ERROR))) {
                    seen.add(name);
                }
                places.add(new Place(
                        matcher,
                        new Meanings<>(to.cells(), matcher::match),
                        written.field(name),
                        asRenamed,
                        to.field(name)));
            }
            places.stream()
                    .filter(place -> place.matcher.rule.isFlag() && place.matcher.rule.holds(null))
                    .filter(place -> place.matcher.rule.meaning().matches("fail|info"))
                    .forEach(place -> withoutFlag.put(place.matcher, functionsWithout(place)));
        }

        private Set<String> functionsWithout(Place flag) {
            Set<String> withValue = new HashSet<>();
            Set<String> withFlag = new HashSet<>();
            for (int record = 0; isOfRows && record < words.table.size(); record++) {
                Row row = rows.get(record);
                if (!flag.matches.of(code(flag, row)).text().isEmpty()) {
                    withFlag.add(row.word(Column.F));
                } else if (hasResult(row)) {
                    withValue.add(row.word(Column.F));
                }
            }
            withValue.removeAll(withFlag);
            return withValue;
        }

        private static boolean hasResult(Row row) {
            return FieldRule.isSet(row.get(row.header().has(Column.RESULT) ? Column.RESULT : Column.VALUE));
        }

        void map(int record) {
            Row row = rows.get(record);
            List<RuleMatcher> matched = places.isEmpty() ? List.of() : match(row);
            if (says(matched, "ignore")) {
                (isOfRows ? row.field(Column.PROCESS) : words.table.field("process")).put(record, "nemesis");
                return;
            } else if (!matched.isEmpty()) {
                markFunction(row, isOfRows ? row.field(Column.F) : words.table.field("f"), matched);
            }
            if (rows.table().cells().whole(row.code(Column.PROCESS)) == Cells.NOT_WHOLE
                    && row.word(Column.PROCESS).equals("nemesis")) {
                return;
            }
            if (isOfRows) {
                ofRow.apply(row, matched);
            } else {
                ofEvent.apply(row, matched);
            }
        }

        /**
         * Returns the rules that match a row, and removes the fields that the rules account for, so that they are not
         * reported as ignored.
         */
        private List<RuleMatcher> match(Row row) {
            List<RuleMatcher> matched = new ArrayList<>();
            for (Place place : places) {
                if (place.matcher.meet(place.matches.of(code(place, row)))) {
                    matched.add(place.matcher);
                }
            }
            for (Place place : places) {
                FieldRule rule = place.matcher.rule;
                if ((rule.isFlag() || matched.contains(place.matcher))
                        && row.header().ignored().contains(rule.field())) {
                    place.mapped.remove(row.record());
                }
            }
            return matched;
        }

        private int code(Place place, Row row) {
            int code = place.written.code(row.record());
            code = Cells.isNull(code) ? place.renamed.code(row.record()) : code;
            return Cells.isNull(code) && place.matcher.rule.field().equals("error") ? row.code(Column.ERROR) : code;
        }

        private void markFunction(Row row, Field functions, List<RuleMatcher> matched) {
            String spelled = row.word(Column.F);
            // A completion that lacks the flag of a function has that of its invocation.
            boolean completes = !isOfRows
                    && !says(matched, "invoke")
                    && !words.of(words.table.field("type"), row.record()).text().equalsIgnoreCase("invoke");
            for (RuleMatcher matcher : matched) {
                if (Functions.KNOWN.contains(matcher.rule.meaning())
                        && (matcher.hasContent() || !matcher.rule.isFlag() || !completes)) {
                    functions.put(row.record(), matcher.rule.meaning());
                    break;
                }
            }
            if (Functions.isQuery(words.of(functions, row.record()).function())) {
                // An empty flag does not fail a read that returned a value, nor one whose function has no such flag.
                matched.removeIf(
                        matcher -> withoutFlag.getOrDefault(matcher, Set.of()).contains(spelled)
                                || (matcher.rule.meaning().equals("fail")
                                        && matcher.rule.isFlag()
                                        && !matcher.hasContent()
                                        && hasResult(row)));
            }
        }
    }

    /** Notes what became of the rules. A misspelled flag would be false in every record, and a misspelled key would merge all keys. */
    void finish(HistoryDraft to) {
        if (rules.isEmpty()) {
            return;
        }
        List<String> unexplained = to.unexplained;
        to.traits.add(Trait.ANY_SPELLING);
        if (responses.hasEmptyReads) {
            to.traits.add(Trait.EMPTY_READS);
        }
        // A rule that found nothing may be misspelled, but that matters only if the file has something left to mean.
        Consumer<String> unused = to.columns.hasIgnoredFields ? unexplained::add : to::note;
        for (RuleMatcher matcher : matchers) {
            if (seen.contains(matcher.rule.field())) {
                matcher.report(to::note, unused, unexplained::add);
            }
        }
        boolean hasKeys = has("key")
                && rules.stream().anyMatch(rule -> rule.meaning().equals("key") && seen.contains(rule.field()));
        for (FieldRule rule : rules) {
            String missing = "--field names \"" + BadInput.brief(rule.field()) + "\", which is not in the file";
            if (seen.add(rule.field())) {
                if (rule.renames() ? rule.meaning().equals("key") && !hasKeys : rule.holds(null)) {
                    throw new BadInput(1, missing);
                }
                unused.accept(missing);
            }
        }
        responses.report(to::note, unexplained::add);
        unexplained.forEach(to::note);
        events.report(to::note);
    }
}
