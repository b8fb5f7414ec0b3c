package dev.minos.history.internal.guess;

import static dev.minos.history.internal.format.FieldRule.time;

import dev.minos.history.Outcome;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.JepsenEvents;
import dev.minos.history.internal.format.OutcomeWords;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Guesses from their contents which fields hold the parts of an operation, as rules of {@code --field}. A record is known by its position
 * in the sample. One thread, one file.
 */
final class FieldGuesses {
    private static final int MOST_WORDS = 8;
    private static final String UPDATES = "write|append|add|enqueue|txn";
    private static final String DURATIONS =
            "(?i).*(duration|latency|elapsed).*|(.*[._])?(dur|lat|took|rtt)(_?[num]?s)?";

    private final List<Map<String, String>> records;
    private final List<Integer> all;
    private final List<String> free;
    /** The field of each meaning. */
    private final Map<String, String> fields = new HashMap<>();

    private final Map<String, String> codes = new HashMap<>();
    private final List<String> layout = new ArrayList<>();
    private final Map<Integer, Integer> invocations = new HashMap<>();
    private String invoke = "";

    FieldGuesses(FieldSample sample) {
        records = sample.records;
        all = IntStream.range(0, records.size()).boxed().toList();
        Set<String> names = new LinkedHashSet<>();
        records.forEach(record -> names.addAll(record.keySet()));
        free = new ArrayList<>(names.stream()
                .filter(field -> FieldRule.isPrintable(field) && !field.contains(":"))
                .limit(FieldSample.MOST_FIELDS)
                .toList());
        take(
                "type",
                field -> contents(field).size() > MOST_WORDS
                                || invocationWord(field).isEmpty()
                        ? 0
                        : 1);
        invoke = invocationWord(field("type"));
        take("f", field -> !holdsFunctions(field) ? 0 : Header.columnOf(field) == Column.F ? 2 : 1);
        byNames();
        take("f", field -> field.matches("(?i).*(kind|type|op|cmd)") ? 1 : 0);
        if (!knows("f")) {
            return;
        }
        if (invoke.isEmpty()) {
            times();
        } else {
            events();
        }
        functionCodes();
        values();
        Predicate<String> saysOk = word -> outcome(word) == Outcome.OK && !word.equalsIgnoreCase("true");
        take("outcome", field -> contents(field).stream().anyMatch(saysOk) ? 1 : 0);
        renames(new Header(List.copyOf(names)));
        if (layout.contains("output=" + field("output"))) {
            layout.addAll(answers());
        }
    }

    /** The rules that say where the parts of an operation are; empty if the reader finds them by itself. */
    List<String> layout() {
        return layout.stream().filter(FieldRule::isPrintable).toList();
    }

    /** The field that holds the results of reads. */
    String resultField() {
        return field(knows("output") ? "output" : "value");
    }

    /** The rules for the documented words of failure among the results, such as timeout, that no operation wrote. */
    List<String> answers() {
        Set<String> words = contents(where(this::completes), resultField());
        words.removeAll(contents(where(r -> !Functions.QUERIES.contains(f(r))), field("value")));
        return words.stream()
                .filter(word -> outcome(word) != null && outcome(word) != Outcome.OK && !word.equalsIgnoreCase("false"))
                .map(word -> meaning(word) + "=" + resultField() + ":" + word)
                .toList();
    }

    private static String meaning(String outcome) {
        return Header.plain(outcome.equalsIgnoreCase("mismatch") ? outcome : String.valueOf(outcome(outcome)));
    }

    /** The field of durations that the rows have in place of a start or an end; null if there is none. */
    @Nullable
    String duration() {
        return knows("start") && knows("end") ? null : fields.get("duration");
    }

    /** The rule for a top-level field of unknown name whose contents are all functions; null if there is none. */
    @Nullable
    String certain() {
        String rule = "f=" + field("f");
        return layout.contains(rule) && !rule.contains(".") && holdsFunctions(field("f")) ? rule : null;
    }

    private boolean holdsFunctions(String field) {
        return !contents(field).isEmpty() && contents(field).stream().allMatch(Functions::isKnown);
    }

    /** Keeps the fields that the reader would not find, or would take for something else. */
    private void renames(Header header) {
        Map<String, String> found = new LinkedHashMap<>(Map.of("type", "type"));
        for (Column column : Column.values()) {
            boolean ofEvents = column.label().matches("process|f|key|value|error|actual|mode|node");
            String inRows = header.has(column) ? header.name(column) : "";
            found.put(meaning(column), invoke.isEmpty() ? inRows : ofEvents ? column.label() : "");
        }
        found.keySet().removeIf(meaning -> !knows(meaning) || field(meaning).equals("err"));
        found.keySet().removeIf(meaning -> field(meaning).equals(found.get(meaning)));
        Stream<String> rules = found.keySet().stream().map(meaning -> meaning + "=" + field(meaning));
        layout.addAll(0, rules.toList());
    }

    private static String meaning(Column column) {
        return column == Column.RESULT ? "output" : column.label();
    }

    /** A nested field is known by the last part of its path. */
    private void byNames() {
        for (String field : free.stream()
                .sorted(Comparator.comparing((String name) -> name.contains(".")))
                .toList()) {
            Column column = Header.columnOf(field.substring(field.lastIndexOf('.') + 1));
            String meaning = column == null ? "" : meaning(column);
            if (column == Column.VALUE && knows("value") && field.matches("(?i).*new.*")) {
                meaning = "new";
            } else if ((column == Column.VALUE && field.matches("(?i)(out|re[spt]).*\\..*"))
                    || (column == Column.OUTCOME
                            && field.matches("(?i).*result")
                            && !contents(field).stream().allMatch(word -> word.matches("\\D{2,}")))) {
                meaning = "output";
            }
            // Beside a type that states the outcome, a flag such as "ok" means something else.
            boolean isFlag = column == Column.OUTCOME
                    && (field.contains(".") || contents(field("type")).contains("ok"));
            boolean isTime = column == Column.START || column == Column.END;
            if (column != null
                    && !(isFlag && meaning.equals("outcome"))
                    && !(isTime && (!invoke.isEmpty() || contents(field).contains("true")))
                    && fields.putIfAbsent(meaning, field) == null) {
                free.remove(field);
            }
        }
        free.removeIf(field -> !invoke.isEmpty() && JepsenEvents.FIELDS.contains(field));
    }

    private String invocationWord(String field) {
        return contents(field).stream()
                .filter(word -> word.matches("(?i)inv(oke|ocation)?|call|start|begin|req(uest)?"))
                .filter(word -> 3 * where(r -> cell(r, field).equals(word)).size() >= all.size())
                .findFirst()
                .orElse("");
    }

    /** The start and the end are the two numbers or times of a row that are closest to each other. */
    private void times() {
        take("duration", field -> field.matches(DURATIONS) ? 1 : 0);
        List<String> ends = knows("end") ? List.of(field("end")) : free;
        take("start", start -> ends.stream().map(end -> closeness(start, end)).reduce(0.0, Math::max));
        take("end", end -> closeness(field("start"), end));
        contents(where(r -> time(get(r, "end")) <= 0 && time(get(r, "end")) < time(get(r, "start"))), field("end"))
                .stream()
                .limit(1)
                .forEach(never -> layout.add("info=" + field("end") + ":" + never));
    }

    private double closeness(String start, String end) {
        // Beside a duration, a small number is hardly the start that belongs to a large one.
        double least = knows("duration") ? 2 : 1;
        double[] ratios = all.stream()
                .limit(50)
                .mapToDouble(r -> time(cell(r, end)) / (time(cell(r, end)) - time(cell(r, start))))
                .filter(ratio -> ratio >= least && Double.isFinite(ratio))
                .sorted()
                .toArray();
        return 3 * ratios.length < 2 * Math.min(50, all.size()) ? 0 : ratios[ratios.length / 2];
    }

    private void events() {
        for (String word : contents(field("type"))) {
            String condition = "=" + field("type") + ":" + word;
            if (JepsenEvents.isType(Header.plain(word))) {
                continue;
            } else if (word.equals(invoke)) {
                layout.add("invoke" + condition);
            } else if (outcome(word) != null) {
                layout.add(meaning(word) + condition);
            } else if (word.matches("(?i)ret(urn.*)?|res(p.*|ult)?|rep(l.*)?|end|done|comp(let.*)?|fin.*")) {
                layout.add("return" + condition);
            }
        }
        // Without concurrency the events of a key alternate too, but a process is more often a number.
        take("process", field -> !pair(field) ? 0 : cell(0, field).matches("\\d+") ? 2 : 1);
        if (!pair(field("process"))
                && IntStream.range(1, all.size()).anyMatch(r -> time(cell(r, "time")) < time(cell(r - 1, "time")))) {
            layout.add("order=time");
        } else if (!pair(field("process"))) {
            // A client that goes on after a call without a return has two open calls, but their ids still pair.
            free.stream()
                    .filter(field ->
                            pair(field) && 2 * contents(field).size() >= Math.min(all.size(), FieldSample.FIRST))
                    .findFirst()
                    .ifPresent(id -> fields.put("process", id));
            free.remove(field("process"));
            pair(field("process"));
        }
        if (all.stream().anyMatch(r -> !cell(r, "process").matches("\\d*") && Functions.isKnown(f(r)))) {
            layout.add("process=process");
        }
    }

    /** Finds the invocation of each completion; false unless they alternate for each content of the field. */
    private boolean pair(String field) {
        Map<String, Integer> open = new HashMap<>();
        invocations.clear();
        for (int r = 0; r < Math.min(all.size(), FieldSample.FIRST / 2); r++) {
            Integer before = completes(r) ? open.remove(cell(r, field)) : open.put(cell(r, field), r);
            if (completes(r) == (before == null) || cell(r, field).isEmpty()) {
                return false;
            } else if (before != null) {
                invocations.put(r, before);
            }
        }
        return true;
    }

    /** A function that is a digit or a letter is known by the fields that its operations fill. */
    private void functionCodes() {
        for (String code : contents(field("f")).stream()
                .filter(f -> f.length() == 1)
                .sorted()
                .toList()) {
            Predicate<String> fills =
                    meaning -> all.stream().anyMatch(r -> get(r, "f").equals(code) && FieldRule.isSet(get(r, meaning)));
            boolean reads = knows("output") ? fills.test("output") && !fills.test("value") : code.matches("(?i)[0rg]");
            String update = !fills.test("value") && knows("value")
                    ? "delete"
                    : codes.containsValue("write") ? "append" : "write";
            codes.put(code, fills.test("expected") ? "cas" : reads ? "read" : update);
            layout.add(codes.get(code) + "=" + field("f") + ":" + code);
        }
    }

    /** Reads return what was written. The key is left to the doubts, which try every unused field. */
    private void values() {
        List<Integer> writes = where(r -> f(r).matches(UPDATES));
        List<Integer> reads = reads();
        if (contents(writes, field("value")).isEmpty() && !writes.isEmpty() && knows("value")) {
            fields.putIfAbsent("output", field("value"));
            fields.remove("value");
        }
        Set<String> returned =
                reads.stream().flatMap(r -> records.get(r).values().stream()).collect(Collectors.toSet());
        take(
                "value",
                field -> contents(writes, field).stream().anyMatch(returned::contains)
                        ? contents(writes, field).size() + free.indexOf(field) / 100.0
                        : 0);
        Set<String> written = contents(writes, field("value"));
        if (reads.stream().noneMatch(this::returnsData)) {
            if (contents(reads, field("outcome")).stream().anyMatch(written::contains)) {
                free.add(field("outcome"));
                fields.remove("outcome");
            }
            // A field that every write fills with something else, such as an id, holds no results.
            take("output", field -> {
                List<Integer> echoes = where(writes, r -> cell(r, field).equals(get(r, "value")));
                List<Integer> results = where(reads, r -> written.contains(cell(r, field)));
                boolean isFilled = writes.stream().allMatch(r -> cell(r, field).matches(".*[1-9].*"));
                return isFilled && 2 * echoes.size() <= writes.size() ? 0 : results.size();
            });
            // Otherwise it is the field that only reads fill, and with the kind of text that is written.
            Set<String> kinds = written.stream().map(FieldGuesses::kind).collect(Collectors.toSet());
            take(
                    "output",
                    field -> contents(writes, field).isEmpty()
                                    && contents(reads, field).stream()
                                            .anyMatch(text -> kinds.contains(kind(text)) && !FieldRule.isBoolean(text))
                            ? 1
                            : 0);
        }
    }

    private static String kind(String text) {
        return text.replaceAll("\\p{L}+", "a").replaceAll("\\d+", "0");
    }

    /** Gives a meaning that has no field yet to the free field with the highest positive score. */
    private void take(String meaning, ToDoubleFunction<String> score) {
        double best = 0;
        for (String field : fields.containsKey(meaning) ? List.<String>of() : free) {
            double points = score.applyAsDouble(field);
            if (points > best) {
                best = points;
                fields.put(meaning, field);
            }
        }
        free.remove(field(meaning));
    }

    private static @Nullable Outcome outcome(String word) {
        return OutcomeWords.of(Header.plain(word));
    }

    private List<Integer> reads() {
        return where(r -> completes(r) && Functions.QUERIES.contains(f(r)));
    }

    private boolean returnsData(int r) {
        return completes(r) && Functions.QUERIES.contains(f(r)) && FieldRule.isSet(result(r));
    }

    private String result(int r) {
        return get(r, get(r, "output").isEmpty() ? "value" : "output");
    }

    private boolean completes(int r) {
        return invoke.isEmpty() || !get(r, "type").equals(invoke);
    }

    private String f(int r) {
        String f = get(invocations.getOrDefault(r, r), "f");
        return codes.getOrDefault(f, Functions.standard(f));
    }

    boolean knows(String meaning) {
        return fields.containsKey(meaning);
    }

    String field(String meaning) {
        return fields.getOrDefault(meaning, "\n");
    }

    private String get(int r, String meaning) {
        return cell(r, field(meaning));
    }

    private String cell(int r, String field) {
        return records.get(r).getOrDefault(field, "");
    }

    private Set<String> contents(String field) {
        return contents(all, field);
    }

    private Set<String> contents(List<Integer> some, String field) {
        return some.stream()
                .map(r -> cell(r, field))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<Integer> where(Predicate<Integer> test) {
        return where(all, test);
    }

    private static List<Integer> where(List<Integer> some, Predicate<Integer> test) {
        return some.stream().filter(test).toList();
    }
}
