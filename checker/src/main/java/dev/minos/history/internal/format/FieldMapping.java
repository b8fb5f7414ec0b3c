package dev.minos.history.internal.format;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions.Keys;
import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.text.BadInput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Rewrites each event or row of a file into the standard fields, as {@code --field} says. One thread, one file. */
public final class FieldMapping implements CsvTable.Mapping {
    private static final int FIRST_NAMED_PROCESS = 1_000_000;

    private final List<FieldRule> rules = new ArrayList<>();
    private final Keys keys;
    private final @Nullable Consumer<Map<String, @Nullable Object>> observer;
    private final Set<String> seen = new HashSet<>();
    /** The fields that lost their content, each with the meaning whose field was null. */
    private final Map<String, String> erased = new TreeMap<>();

    private final Map<List<String>, Header> headers = new HashMap<>();
    private final Map<String, Long> processes = new LinkedHashMap<>();
    private final Map<String, String> openFunctions = new HashMap<>();
    /** Whether an {@code ok} rule names a field that has no other meaning, so that success is no longer the default. */
    private boolean needsOk;

    private int notOk;
    private @Nullable Boolean ofRows;

    /** An observer receives the records in place of the reader. */
    public FieldMapping(List<String> rules, Keys keys, @Nullable Consumer<Map<String, @Nullable Object>> observer) {
        for (String rule : rules) {
            this.rules.add(FieldRule.parse(rule));
        }
        this.keys = keys;
        this.observer = observer;
        for (FieldRule ok : this.rules) {
            needsOk |= ok.meaning().equals("ok")
                    && Header.columnOf(ok.field()) == null
                    && this.rules.stream()
                            .allMatch(rule ->
                                    !rule.field().equals(ok.field()) || FieldRule.OUTCOMES.contains(rule.meaning()));
        }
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
        return !rules.isEmpty()
                && rules.stream().anyMatch(rule -> rule.meaning().equals(meaning));
    }

    @Override
    public @Nullable Map<String, @Nullable Object> apply(Map<String, @Nullable Object> record) {
        Map<String, @Nullable Object> mapped = rules.isEmpty() ? record : map(record);
        if (observer == null) {
            return mapped;
        }
        observer.accept(mapped);
        return null;
    }

    /** Adds the entries of a map or list to {@code to}; those that {@code opens} accepts get paths such as {@code in.key}. */
    static void flatten(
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

    private Map<String, @Nullable Object> map(Map<String, @Nullable Object> record) {
        Map<String, @Nullable Object> from = new LinkedHashMap<>();
        flatten(
                "",
                record,
                (path, inner) -> rules.stream().anyMatch(rule -> rule.field().startsWith(path + ".")),
                from);
        Map<String, @Nullable Object> to = new LinkedHashMap<>(from);
        Map<String, @Nullable Object> renamed = new LinkedHashMap<>();
        for (FieldRule rule : rules) {
            String name = rule.meaning().equals("order") ? "time" : rule.meaning();
            if (rule.renames() && from.containsKey(rule.field())) {
                seen.add(rule.field());
                to.remove(rule.field());
                if (!name.equals("ignore") && FieldRule.text(renamed.get(name)).isEmpty()) {
                    renamed.put(name, from.get(rule.field()));
                }
            } else if (name.equals("output") && hasNullParent(from, rule.field())) {
                renamed.putIfAbsent(name, null);
            }
        }
        renamed.forEach((name, content) -> {
            Object standard = to.put(name, content);
            if (content == null && !FieldRule.text(standard).isEmpty()) {
                erased.put(name, name);
            }
        });
        renamed.forEach(from::putIfAbsent);
        boolean isRow = ofRows != null ? ofRows : !has("invoke") && JsonHistoryReader.isRow(to);
        ofRows = isRow;
        Header header = header(to);
        if (header.has(Column.ERROR)) {
            from.putIfAbsent("error", to.get(header.name(Column.ERROR)));
        }
        List<String> words = new ArrayList<>();
        for (FieldRule rule : rules) {
            if (!rule.renames()) {
                boolean holds = rule.holds(from.get(rule.field()));
                words.add(holds ? rule.meaning() : "");
                seen.add(from.containsKey(rule.field()) ? rule.field() : "");
                if ((holds || rule.isFlag()) && header.ignored().contains(rule.field())) {
                    to.remove(rule.field());
                }
            }
        }
        String f = isRow ? header.name(Column.F) : "f";
        words.stream().filter(Functions.KNOWN::contains).findFirst().ifPresent(word -> to.put(f, word));
        if (isRow) {
            String function = Functions.standard(FieldRule.text(to.get(f)));
            if (readsNil(to, function)) {
                noteErased(header.name(Column.VALUE), eraseValue(to, header));
            }
            markRow(to, header, outcome(words, function));
        } else if (!FieldRule.text(to.get("process")).equals("nemesis")) {
            markEvent(to, words);
        }
        return to;
    }

    @Override
    public Header header(Map<String, ?> record) {
        return headers.computeIfAbsent(List.copyOf(record.keySet()), Header::new);
    }

    private boolean readsNil(Map<String, @Nullable Object> record, String f) {
        return record.getOrDefault("output", "") == null && has("output") && RowHistory.QUERIES.contains(f);
    }

    private static boolean hasNullParent(Map<String, @Nullable Object> record, String path) {
        return record.keySet().stream().anyMatch(name -> record.get(name) == null && path.startsWith(name + "."));
    }

    /** Returns the erased value. The key of an independent {@code [key value]} stays. */
    private @Nullable Object eraseValue(Map<String, @Nullable Object> row, Header header) {
        Object value = row.replace(header.name(Column.VALUE), null);
        if (keys == Keys.INDEPENDENT && !header.has(Column.KEY)) {
            Object typed = value instanceof String text ? CsvCells.value(text.strip()) : value;
            IndependentValue pair = IndependentValue.of(Operation.READ, typed);
            row.replace(header.name(Column.VALUE), pair == null ? value : Arrays.asList(pair.key(), null));
            return pair == null ? null : pair.value();
        }
        return value;
    }

    private void noteErased(String name, @Nullable Object content) {
        if (FieldRule.isSet(content)) {
            erased.putIfAbsent(BadInput.brief(name), "output");
        }
    }

    private static String outcome(List<String> words, String f) {
        return FieldRule.OUTCOMES.stream()
                .filter(words::contains)
                .filter(word -> !word.equals("absent") || RowHistory.QUERIES.contains(f))
                .filter(word -> !word.equals(Operation.MISMATCH) || f.equals(Operation.CAS))
                .findFirst()
                .orElse("");
    }

    private void markRow(Map<String, @Nullable Object> row, Header header, String outcome) {
        String stated = header.name(Column.OUTCOME);
        boolean hasError = (needsOk || !outcome.isEmpty())
                && new Row(0, header(row), new ArrayList<>(row.values())).error() != null;
        if (needsOk && outcome.isEmpty() && !hasError && row.get(stated) == null) {
            notOk++;
            row.put(stated, "info");
        }
        if (outcome.isEmpty() || isOverruled(outcome, row, stated, hasError ? header.name(Column.ERROR) : null)) {
            return;
        }
        row.put(stated, outcome.equals("absent") ? "ok" : outcome);
        if (outcome.equals("absent")) {
            eraseValue(row, header);
            row.replace(header.has(Column.RESULT) ? header.name(Column.RESULT) : "output", null);
        } else if (outcome.equals("info")) {
            row.replace(header.name(Column.END), null);
        }
    }

    /** A timeout also leaves {@code found} false, so a flag does not override a failure that another field reports. */
    private boolean isOverruled(
            String outcome, Map<String, @Nullable Object> record, String stated, @Nullable String error) {
        String word = Header.plain(FieldRule.text(record.get(stated)));
        boolean failed = OutcomeWords.of(word) != null && OutcomeWords.of(word) != Outcome.OK;
        String reporting = error != null ? error : failed ? stated : null;
        return reporting != null
                && (outcome.equals("absent") || outcome.equals(Operation.MISMATCH))
                && rules.stream()
                        .filter(rule -> rule.meaning().equals(outcome))
                        .allMatch(rule -> rule.holds(null) && !rule.field().equals(reporting));
    }

    private void markEvent(Map<String, @Nullable Object> event, List<String> words) {
        String process = FieldRule.text(event.get("process"));
        if (has("process") && !process.chars().allMatch(Character::isDigit)) {
            processes.putIfAbsent(process, (long) FIRST_NAMED_PROCESS + processes.size());
            event.put("process", processes.get(process));
        }
        String f = event.get("f") == null
                ? openFunctions.get(process)
                : Functions.standard(FieldRule.text(event.get("f")));
        if (f == null) {
            return;
        }
        openFunctions.put(process, f);
        event.put("f", f);
        boolean readsNil = readsNil(event, f);
        Object output = has("output") ? event.remove("output") : null;
        Object stated = has("outcome") ? event.remove("outcome") : null;
        Object expected = has("expected") ? event.remove("expected") : null;
        Object replacement = has("new") ? event.remove("new") : event.get("value");
        boolean invokes =
                words.contains("invoke") || FieldRule.text(event.get("type")).equalsIgnoreCase("invoke");
        if (f.equals(Operation.CAS) && has("expected")) {
            event.put("value", invokes ? Arrays.asList(expected, replacement) : null);
        }
        if (invokes) {
            event.put("type", "invoke");
            return;
        }
        if (readsNil) {
            noteErased("value", event.put("value", null));
        } else if (output != null
                && (RowHistory.QUERIES.contains(f) || !output.equals(""))
                && !f.equals(Operation.WRITE)) {
            event.put("value", output);
        }
        boolean hasError =
                Row.isError(FieldRule.text(event.get("error"))) || Row.isError(FieldRule.text(event.get("err")));
        String outcome = outcome(words, f);
        if (stated != null) {
            var known = OutcomeWords.of(Header.plain(FieldRule.text(stated)));
            event.put("type", known == null ? stated : known.name());
        } else if (words.contains("return")) {
            boolean lacksOk = needsOk && outcome.isEmpty();
            notOk += lacksOk ? 1 : 0;
            event.put("type", hasError || lacksOk ? "info" : "ok");
        }
        switch (isOverruled(outcome, event, "type", hasError ? "error" : null) ? "" : outcome) {
            case "" -> {}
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
        boolean hasKeys = has("key")
                && rules.stream().anyMatch(rule -> rule.meaning().equals("key") && seen.contains(rule.field()));
        for (FieldRule rule : rules) {
            String missing = "--field names \"" + BadInput.brief(rule.field()) + "\", which is not in the file";
            if (seen.add(rule.field())) {
                if (rule.renames() ? rule.meaning().equals("key") && !hasKeys : rule.holds(null)) {
                    throw new BadInput(1, missing);
                }
                to.note(missing);
            }
        }
        for (String name : erased.keySet()) {
            to.note('"' + name + "\" is ignored where the field that --field names in its place is null");
        }
        if (notOk > 0) {
            to.note("operations to which --field gives no outcome are indeterminate: " + notOk);
        }
        if (!processes.isEmpty()) {
            to.note("named processes are numbered from " + FIRST_NAMED_PROCESS + ": "
                    + BadInput.brief(String.join(", ", processes.keySet())));
        }
    }
}
