package dev.minos.history.internal.format;

import static dev.minos.history.internal.format.MappedResponses.says;

import dev.minos.history.ReadOptions.Keys;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.Fields;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.text.BadInput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Rewrites each event or row of a file into the standard fields, as {@code --field} says. One thread, one file. */
public final class FieldMapping implements CsvTable.Mapping {
    private final List<FieldRule> rules = new ArrayList<>();
    private final List<FieldRule> renamings = new ArrayList<>();
    private final List<RuleMatcher> matchers = new ArrayList<>();
    private final MappedResponses responses;
    private final RowMapping rows;
    private final EventMapping events;
    private final List<String> unexplained = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    private final Set<String> meanings = new HashSet<>();

    /** The paths of the maps and lists that hold a field of a rule. */
    private final Set<String> parents = new HashSet<>();

    private final Fields noFields = new Fields();

    private @Nullable ObjLongConsumer<Fields> observer;
    private @Nullable Boolean ofRows;
    private long linesBefore;

    public FieldMapping(List<String> rules, Keys keys) {
        for (String rule : rules) {
            this.rules.add(FieldRule.parse(rule));
        }
        for (FieldRule rule : this.rules) {
            meanings.add(rule.meaning());
            for (int dot = rule.field().indexOf('.');
                    dot >= 0;
                    dot = rule.field().indexOf('.', dot + 1)) {
                parents.add(rule.field().substring(0, dot));
            }
            if (rule.renames()) {
                renamings.add(rule);
            } else {
                matchers.add(new RuleMatcher(rule, this.rules));
            }
        }
        responses = new MappedResponses(this.rules, matchers);
        rows = new RowMapping(responses, keys);
        events = new EventMapping(responses, meanings);
    }

    /** The observer receives the records and their lines in place of the reader. */
    void divert(ObjLongConsumer<Fields> to) {
        observer = to;
    }

    /** The same for a sample of the file, in which unknown outcomes stay as they are. */
    void sample(ObjLongConsumer<Fields> to) {
        observer = to;
        responses.sample();
    }

    /** The records that follow are of a joined file, whose lines are counted on from this one. */
    void continueAfter(long line) {
        linesBefore = line;
    }

    /** What the rules leave open, so that they cannot support a pass. {@link #finish} finds it. */
    List<String> unexplained() {
        return unexplained;
    }

    /** Whether the records stay as they are, so that a reader may take its fast path. */
    public boolean isIdentity() {
        return rules.isEmpty() && observer == null;
    }

    /** The standard fields that had content where the field that is named in their place was null. */
    List<String> shadowed() {
        return responses.shadowed();
    }

    boolean has(String meaning) {
        return meanings.contains(meaning);
    }

    /** The fields of a record that no scanner has read. */
    Fields adopt(Map<String, @Nullable Object> record) {
        return noFields.adopt(record);
    }

    @Override
    public @Nullable Fields apply(long line, Fields record) {
        Fields mapped = rules.isEmpty() ? record : map(linesBefore + line, record);
        if (observer == null) {
            return mapped;
        }
        observer.accept(mapped, line);
        return null;
    }

    /** Adds the entries of a map or list to {@code to}; those that {@code opens} accepts get paths such as {@code in.key}. */
    public static void flatten(
            String path,
            @Nullable Object content,
            BiPredicate<String, Object> opens,
            Map<String, @Nullable Object> to) {
        if (content instanceof Map<?, ?> map && (path.isEmpty() || opens.test(path, map))) {
            String prefix = path.isEmpty() ? "" : path + ".";
            map.forEach((name, inner) -> flatten(prefix + JepsenEvents.name(name), inner, opens, to));
        } else if (content instanceof List<?> list && opens.test(path, list)) {
            for (int i = 0; i < list.size(); i++) {
                flatten(path + "." + i, list.get(i), opens, to);
            }
        } else {
            to.put(path, content);
        }
    }

    private Fields flattened(Fields record) {
        // A field without a name is opened like the record itself.
        if (parents.isEmpty() && !record.containsKey("")) {
            return record;
        }
        Map<String, @Nullable Object> flat = new LinkedHashMap<>();
        flatten("", record, (path, inner) -> parents.contains(path), flat);
        return adopt(flat);
    }

    /** The standard fields that the rules fill, each with its content. */
    private Fields renamed(Fields from) {
        Fields renamed = noFields.copy();
        for (int i = 0; i < renamings.size(); i++) {
            FieldRule rule = renamings.get(i);
            String name = rule.meaning().equals("order") ? "time" : rule.meaning();
            int position = from.position(rule.field());
            if (position >= 0) {
                seen.add(rule.field());
                if (!name.equals("ignore")
                        && (renamed.isEmpty()
                                || FieldRule.text(renamed.get(name)).isEmpty())) {
                    renamed.put(name, from.at(position));
                }
            } else if (name.equals("output") && hasNullParent(from, rule.field())) {
                renamed.putIfAbsent(name, null);
            }
        }
        return renamed;
    }

    private void replace(Fields record, Fields renamed) {
        for (int i = 0; i < renamings.size(); i++) {
            record.remove(renamings.get(i).field());
        }
        for (int at = 0; at < renamed.size(); at++) {
            Object standard = record.put(renamed.name(at), renamed.at(at));
            if (renamed.at(at) == null && !FieldRule.text(standard).isEmpty()) {
                responses.noteShadowed(renamed.name(at));
            }
        }
    }

    private Fields map(long line, Fields record) {
        Fields to = flattened(record);
        // A rule with a content may name a field as it is written, or as it is renamed.
        Fields from = matchers.isEmpty() ? to : to.copy();
        Fields renamed = renamed(to);
        replace(to, renamed);
        if (!matchers.isEmpty()) {
            renamed.forEach(from::putIfAbsent);
        }
        boolean isRow = ofRows != null ? ofRows : !has("invoke") && JsonHistoryReader.isRow(to);
        ofRows = isRow;
        Header header = to.header();
        List<RuleMatcher> matched = matchers.isEmpty() ? List.of() : match(from, to, header);
        if (!matched.isEmpty()) {
            markFunction(to, isRow ? header.name(Column.F) : "f", header, matched);
        }
        Object process = to.get(header.name(Column.PROCESS));
        if (process instanceof Long || !Header.plain(FieldRule.text(process)).equals("nemesis")) {
            if (isRow) {
                rows.apply(line, to, header, matched);
            } else {
                events.apply(line, to, matched);
            }
        }
        return to;
    }

    private static void markFunction(Fields record, String f, Header header, List<RuleMatcher> matched) {
        for (RuleMatcher matcher : matched) {
            if (Functions.KNOWN.contains(matcher.rule.meaning())) {
                record.put(f, matcher.rule.meaning());
                break;
            }
        }
        if (says(matched, "fail")
                && Functions.QUERIES.contains(Functions.standard(FieldRule.text(record.get(f))))
                && FieldRule.isSet(record.get(header.name(header.has(Column.RESULT) ? Column.RESULT : Column.VALUE)))) {
            // A read that returned a value has not failed just because it leaves a flag empty.
            matched.removeIf(
                    matcher -> matcher.rule.meaning().equals("fail") && matcher.rule.isFlag() && !matcher.hasContent());
        }
    }

    /** Also removes the fields that the rules account for, so that they are not reported as ignored. */
    private List<RuleMatcher> match(Fields from, Fields to, Header header) {
        if (header.has(Column.ERROR)) {
            from.putIfAbsent("error", to.get(header.name(Column.ERROR)));
        }
        List<RuleMatcher> matched = new ArrayList<>();
        for (int i = 0; i < matchers.size(); i++) {
            RuleMatcher matcher = matchers.get(i);
            String field = matcher.rule.field();
            int position = from.position(field);
            boolean holds = matcher.matches(from.at(position));
            if (holds) {
                matched.add(matcher);
            }
            if (position >= 0) {
                seen.add(field);
            }
            if ((holds || matcher.rule.isFlag()) && header.ignored().contains(field)) {
                to.remove(field);
            }
        }
        return matched;
    }

    private static boolean hasNullParent(Fields record, String path) {
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (record.getOrDefault(path.substring(0, dot), "") == null) {
                return true;
            }
        }
        return false;
    }

    /** Notes what became of the rules. A misspelled flag would be false in every record, and a misspelled key would merge all keys. */
    public void finish(HistoryDraft to) {
        if (rules.isEmpty()) {
            return;
        }
        to.traits.add(Trait.ANY_SPELLING);
        if (rows.hasEmptyReads()) {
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
