package dev.minos.history.internal.format;

import dev.minos.history.Operation;
import dev.minos.history.ReadOptions.Keys;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.column.HistoryDraft.Trait;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.IndependentValue;
import dev.minos.history.internal.format.OutcomeRules.Completion;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.Fields;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.text.BadInput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** Rewrites each event or row of a file into the standard fields, as {@code --field} says. One thread, one file. */
public final class FieldMapping implements CsvTable.Mapping {
    private static final int FIRST_NAMED_PROCESS = 1_000_000;

    private final List<FieldRule> rules = new ArrayList<>();
    private final Keys keys;
    private final boolean namesOutput;
    private final boolean namesOutcome;
    private final boolean namesNew;
    private final List<FieldRule> renamings = new ArrayList<>();
    private final List<RuleMatcher> matchers = new ArrayList<>();
    private final OutcomeRules outcomes;
    private final List<String> unexplained = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    /** The fields that lost their content, each with the meaning whose field was null. */
    private final Map<String, String> erased = new TreeMap<>();

    private final Set<String> meanings = new HashSet<>();

    /** The paths of the maps and lists that hold a field of a rule. */
    private final Set<String> parents = new HashSet<>();

    private final Fields noFields = new Fields();
    private final Map<String, Long> processes = new LinkedHashMap<>();

    /** By the name of a process, and by each number that has such a name. */
    private final Map<Object, Client> clients = new HashMap<>();

    private @Nullable ObjLongConsumer<Fields> observer;
    private @Nullable Boolean ofRows;
    private boolean hasInvocations;
    private boolean hasEmptyReads;
    private boolean isSampling;
    private long linesBefore;

    /** What is remembered of a process that records events. */
    private static final class Client {
        /** Null unless it has a name in place of a number. */
        @Nullable
        Long number;

        @Nullable
        String function;

        @Nullable
        Object value;
    }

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
        this.keys = keys;
        namesOutput = has("output");
        namesOutcome = has("outcome");
        namesNew = has("new");
        outcomes = new OutcomeRules(this.rules);
    }

    /** The observer receives the records and their lines in place of the reader. */
    void divert(ObjLongConsumer<Fields> to) {
        observer = to;
    }

    /** The same for a sample of the file, in which unknown outcomes stay as they are. */
    void sample(ObjLongConsumer<Fields> to) {
        observer = to;
        isSampling = true;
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
        return erased.keySet().stream()
                .filter(name -> name.equals(erased.get(name)))
                .toList();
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
                erased.put(renamed.name(at), renamed.name(at));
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
                markRow(line, to, header, matched);
            } else {
                markEvent(line, to, matched);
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

    private boolean readsNil(Fields record, String f) {
        return namesOutput && record.getOrDefault("output", "") == null && Functions.QUERIES.contains(f);
    }

    private static boolean hasNullParent(Fields record, String path) {
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (record.getOrDefault(path.substring(0, dot), "") == null) {
                return true;
            }
        }
        return false;
    }

    /** Null if the value of the row is no independent {@code [key value]}. */
    private @Nullable IndependentValue pair(Fields row, Header header) {
        Object value = keys == Keys.INDEPENDENT && !header.has(Column.KEY) ? row.get(header.name(Column.VALUE)) : null;
        return IndependentValue.of(Operation.READ, value instanceof String text ? CsvCells.value(text.strip()) : value);
    }

    private void noteErased(String name, @Nullable Object content) {
        if (FieldRule.isSet(content)) {
            erased.putIfAbsent(BadInput.brief(name), "output");
        }
    }

    private Completion completion(
            long line,
            String f,
            Fields record,
            String statedField,
            @Nullable Object content,
            List<RuleMatcher> matched) {
        String stated = FieldRule.text(content);
        return new Completion(
                line,
                f,
                statedField,
                Header.plain(stated).equals("null") ? "" : stated,
                error(record) == null ? null : record.header().name(Column.ERROR),
                matched);
    }

    private static @Nullable String error(Fields record) {
        return record.header().error(position -> {
            Object cell = record.at(position);
            return cell == null || cell instanceof EdnText
                    ? FieldRule.text(cell)
                    : cell.toString().strip();
        });
    }

    /** An unknown word gets a stand-in, so that the reader goes on until {@link #finish} can list all such words. */
    private String outcome(Completion completion) {
        String outcome = outcomes.decide(completion);
        if (outcome != null) {
            return outcome;
        }
        boolean mayBeInvocation = Boolean.FALSE.equals(ofRows) && !hasInvocations;
        return isSampling || mayBeInvocation ? completion.stated() : "info";
    }

    private void markRow(long line, Fields row, Header header, List<RuleMatcher> matched) {
        String f = Functions.standard(FieldRule.text(row.get(header.name(Column.F))));
        String value = header.name(Column.VALUE);
        if (readsNil(row, f)) {
            IndependentValue pair = pair(row, header);
            noteErased(value, pair == null ? row.get(value) : pair.value());
            hasEmptyReads = true;
        }
        String stated = header.name(Column.OUTCOME);
        Completion completion = completion(line, f, row, stated, row.get(stated), matched);
        String outcome = outcome(completion);
        if (says(matched, outcome) || !outcome.equals(OutcomeRules.own(completion))) {
            row.put(completion.statedField(), outcome.equals("absent") ? "ok" : outcome);
        }
        Boolean found = foundByDelete(f, outcome);
        if (found != null) {
            IndependentValue pair = pair(row, header);
            if (header.has(Column.RESULT)) {
                row.put(header.name(Column.RESULT), found);
            } else {
                row.put(value, pair == null ? found : Arrays.asList(pair.key(), found));
            }
        } else if (outcome.equals("absent")) {
            if (namesOutput && header.has(Column.RESULT)) {
                hasEmptyReads = true;
            } else {
                IndependentValue pair = pair(row, header);
                row.replace(value, pair == null ? null : Arrays.asList(pair.key(), null));
            }
            row.replace(header.has(Column.RESULT) ? header.name(Column.RESULT) : "output", null);
        } else if (says(matched, "info") && (completion.errorField() == null || !hasEnd(row, header, matched))) {
            // The end may be a placeholder. A real one stays with an error, which may be a response.
            row.replace(header.name(Column.END), null);
        }
    }

    private static boolean hasEnd(Fields row, Header header, List<RuleMatcher> matched) {
        return matched.stream().noneMatch(matcher -> matcher.concerns(Column.END))
                && FieldRule.time(FieldRule.text(row.get(header.name(Column.END))))
                        >= FieldRule.time(FieldRule.text(row.get(header.name(Column.START))));
    }

    /** What the latest record, if it is a delete, says about whether its key existed. That becomes its result. */
    private @Nullable Boolean foundByDelete(String f, String outcome) {
        if (!f.equals(Operation.DELETE)) {
            return null;
        } else if (outcome.equals("absent")) {
            return false;
        }
        return outcome.equals("ok") && matchers.stream().anyMatch(RuleMatcher::deniesAbsence) ? Boolean.TRUE : null;
    }

    private static boolean says(List<RuleMatcher> matched, String meaning) {
        for (int i = 0; i < matched.size(); i++) {
            if (matched.get(i).rule.meaning().equals(meaning)) {
                return true;
            }
        }
        return false;
    }

    private Client client(@Nullable Object process) {
        Client client = clients.get(process instanceof Long ? process : FieldRule.text(process));
        if (client == null) {
            String name = FieldRule.text(process);
            client = clients.computeIfAbsent(name, unused -> new Client());
            if (has("process") && !name.chars().allMatch(Character::isDigit)) {
                processes.putIfAbsent(name, (long) FIRST_NAMED_PROCESS + processes.size());
                client.number = processes.get(name);
            }
            clients.put(process instanceof Long ? process : name, client);
        }
        return client;
    }

    private void markEvent(long line, Fields event, List<RuleMatcher> matched) {
        Client client = client(event.get("process"));
        if (client.number != null) {
            event.put("process", client.number);
        }
        String open = client.function;
        Object written = event.get("f");
        String name = written == null ? open : FieldRule.text(written);
        if (name == null) {
            return;
        }
        String f = Functions.standard(name);
        String type = FieldRule.text(event.get("type"));
        boolean invokes = type.equalsIgnoreCase("invoke") || says(matched, "invoke");
        // A completion may spell the function in another way.
        name = !invokes && open != null && Functions.standard(open).equals(f) ? open : name;
        client.function = name;
        event.put("f", name.startsWith(":") ? name.substring(1) : name);
        boolean readsNil = readsNil(event, f);
        boolean hasOutput = namesOutput && event.containsKey("output");
        Object output = hasOutput ? event.remove("output") : null;
        Object stated = namesOutcome ? event.remove("outcome") : null;
        Object replacement = namesNew ? event.remove("new") : null;
        Object value = event.get("value");
        if (f.equals(Operation.CAS) && has("expected")) {
            Object expected = event.remove("expected");
            if (invokes) {
                client.value = value;
                event.put("value", Arrays.asList(expected, replacement == null ? value : replacement));
            } else if (Objects.equals(value, client.value)
                    && !(value instanceof Boolean && (namesNew || expected == null))) {
                event.put("value", null); // It repeats the new value, and is no result.
            }
        } else if (value == null && replacement != null && invokes && !Functions.QUERIES.contains(f)) {
            event.put("value", replacement);
        }
        if (invokes) {
            hasInvocations = true;
            event.put("type", "invoke");
            return;
        }
        if (readsNil) {
            noteErased("value", event.put("value", null));
        } else if (hasOutput && !("".equals(output) && f.equals("txn"))) {
            event.put("value", output);
        }
        boolean isInType = FieldRule.text(stated).isEmpty() && !says(matched, "return");
        String outcome =
                outcome(completion(line, f, event, isInType ? "type" : "outcome", isInType ? type : stated, matched));
        if (!isInType && !outcome.equals("ok")) {
            event.putIfAbsent("error", error(event));
        }
        // An event that nothing marks as a completion is left for the reader to refuse.
        if (!isInType || !type.isEmpty() || says(matched, outcome)) {
            complete(event, outcome);
            Boolean found = foundByDelete(f, outcome);
            if (found != null) {
                event.put("value", found);
            }
        }
    }

    private static void complete(Fields event, String outcome) {
        switch (outcome) {
            case "absent" -> {
                event.put("type", "ok");
                event.remove("value");
            }
            case Operation.MISMATCH -> event.putAll(Map.of("type", "fail", "error", outcome));
            default -> event.put("type", outcome);
        }
    }

    /** Notes what became of the rules. A misspelled flag would be false in every record, and a misspelled key would merge all keys. */
    public void finish(HistoryDraft to) {
        if (rules.isEmpty()) {
            return;
        }
        to.traits.add(Trait.ANY_SPELLING);
        if (hasEmptyReads) {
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
        for (String name : erased.keySet()) {
            to.note('"' + name + "\" is ignored where the field that --field names in its place is null");
        }
        outcomes.report(to::note, unexplained::add);
        unexplained.forEach(to::note);
        if (!processes.isEmpty()) {
            to.note("named processes are numbered from " + FIRST_NAMED_PROCESS + ": "
                    + BadInput.brief(String.join(", ", processes.keySet())));
        }
    }
}
