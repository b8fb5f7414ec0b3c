package dev.minos.history.internal.guess;

import static dev.minos.history.internal.format.FieldRule.time;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.JepsenEvents;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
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
    private static final String WITHOUT_KEYS = "txn|transfer|generate|send|assign|subscribe";
    private static final String KEYS =
            "(?i)(.*[._])?(k|name|path|account|counter|lock|queue|register|resource|row|object)(_?id)?";
    private static final String OUTCOMES = "(?i).*(status|code|sqlstate)|rc|committed|applied|acked";
    private static final String PROCESSES = "(?i)tid|(session|conn(ection)?|goroutine|actor)(_?id)?";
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
    private final List<FieldRule> given;
    private String invoke = "";

    /** Guesses what the given rules leave open. */
    FieldGuesses(FieldSample sample, List<FieldRule> given) {
        this.given = given;
        records = sample.records;
        all = IntStream.range(0, records.size()).boxed().toList();
        Set<String> names = new LinkedHashSet<>();
        records.forEach(record -> names.addAll(record.keySet()));
        free = new ArrayList<>(names.stream()
                .filter(field -> FieldRule.isPrintable(field) && !field.contains(":"))
                .limit(FieldSample.MOST_FIELDS)
                .toList());
        given.forEach(rule -> adopt(rule, names));
        take(
                "type",
                field -> contents(field).size() > MOST_WORDS
                                || invocationWord(field).isEmpty()
                        ? 0
                        : 1);
        invoke = invoke.isEmpty() ? invocationWord(field("type")) : invoke;
        take("f", field -> !holdsFunctions(field) ? 0 : Header.columnOf(field) == Column.F ? 2 : 1);
        byNames();
        take("f", field -> field.matches("(?i).*(kind|type|op|cmd|command|verb)") ? 1 : 0);
        if (!knows("f")) {
            return;
        }
        if (invoke.isEmpty()) {
            times();
        } else {
            events();
        }
        functions();
        values();
        take("outcome", field -> holdsOutcomes(field) ? 1 : 0);
        take("key", this::likenessToKey);
        take("process", field -> invoke.isEmpty() && field.matches(PROCESSES) ? 1 : 0);
        renames(new Header(List.copyOf(names)));
    }

    private void adopt(FieldRule rule, Set<String> names) {
        free.removeAll(rule.fields(names));
        if (rule.renames()) {
            fields.putIfAbsent(rule.meaning(), rule.field());
        } else if (rule.meaning().equals("invoke")) {
            fields.putIfAbsent("type", rule.field());
            invoke = String.valueOf(rule.content());
        } else if (Functions.KNOWN.contains(rule.meaning())) {
            fields.putIfAbsent("f", rule.field());
            codes.put(String.valueOf(rule.content()), rule.meaning());
        } else if (!fields.containsValue(rule.field()) && (Header.columnOf(rule.field()) != null || holdsWords(rule))) {
            free.add(rule.field());
        }
    }

    /** A field of which rules explain some words may have more words to explain. */
    private static boolean holdsWords(FieldRule rule) {
        return rule.field().matches(OUTCOMES) && !rule.isFlag();
    }

    /** Returns whether a rule of the user names the field. */
    boolean isGiven(String field) {
        return given.stream().anyMatch(rule -> rule.field().equals(field));
    }

    /** A field of outcomes has such a name, or a usual word of success, and the reads that return data agree in it. */
    private boolean holdsOutcomes(String field) {
        boolean saysOk = contents(field).stream()
                .anyMatch(word -> !word.equals("true") && UsualNames.meaning(field, word) == Meaning.OK);
        List<Integer> withData = where(this::returnsData);
        Set<String> ofData = contents(withData, field);
        if (contents(field("type")).contains("ok") || ofData.size() > 1 || ofData.contains("false")) {
            return false;
        } else if (field.matches(OUTCOMES)) {
            return !contents(field).isEmpty() && contents(field).size() <= 4 * MOST_WORDS;
        }
        return saysOk && withData.stream().allMatch(r -> UsualNames.meaning(field, cell(r, field)) == Meaning.OK);
    }

    /** A key recurs, and either has a usual name, or each read returns what was written under its content. */
    private double likenessToKey(String field) {
        List<Integer> requests = where(r -> invoke.isEmpty() || !completes(r));
        int keys = contents(requests, field).size();
        if (keys < 2 || 2 * keys > requests.size()) {
            return 0;
        } else if (requests.stream().anyMatch(r -> cell(r, field).isEmpty() || f(r).matches(WITHOUT_KEYS))) {
            return 0;
        }
        long changes = IntStream.range(1, requests.size())
                .filter(i -> !cell(requests.get(i), field).equals(cell(requests.get(i - 1), field)))
                .count();
        if (4 * changes < requests.size()) {
            return 0; // The field follows the time, as a term does.
        }
        long pairs = requests.stream()
                .map(r -> List.of(cell(r, field), get(r, "process")))
                .distinct()
                .count();
        boolean namesProcess =
                pairs == keys && pairs == contents(field("process")).size();
        return (field.matches(KEYS) && !namesProcess ? 1 : 0) + (separatesValues(field, requests) ? 2 : 0);
    }

    private boolean separatesValues(String field, List<Integer> requests) {
        Map<String, Set<String>> writers = new HashMap<>();
        where(requests, r -> f(r).matches(UPDATES))
                .forEach(r -> writers.computeIfAbsent(get(r, "value"), first -> new HashSet<>())
                        .add(cell(r, field)));
        List<Integer> reads = where(r -> returnsData(r) && writers.containsKey(result(r)));
        Predicate<Integer> agrees =
                r -> Set.of(cell(invocations.getOrDefault(r, r), field)).equals(writers.get(result(r)));
        return reads.size() >= MOST_WORDS && reads.stream().allMatch(agrees);
    }

    /** Returns the meaning of each field that has one. */
    Map<String, String> meanings() {
        Map<String, String> meanings = new HashMap<>();
        fields.forEach((meaning, field) -> meanings.merge(field, meaning, (one, other) -> one + ", " + other));
        return meanings;
    }

    /** Returns the function that a word of the file means, or the word in its standard spelling. */
    String function(String word) {
        return codes.getOrDefault(word, Functions.standard(word));
    }

    boolean isOfEvents() {
        return !invoke.isEmpty();
    }

    boolean isInvocation(Map<String, String> record) {
        return !invoke.isEmpty() && invoke.equals(record.get(field("type")));
    }

    /** The rules that say where the parts of an operation are; empty if the reader finds them by itself. */
    List<String> layout() {
        List<String> stated = given.stream().map(FieldRule::toString).toList();
        return layout.stream()
                .filter(rule -> FieldRule.isPrintable(rule) && !stated.contains(rule))
                .distinct()
                .toList();
    }

    /** The field that holds the results of reads. */
    String resultField() {
        return field(knows("output") ? "output" : "value");
    }

    /** The rule for a top-level field of unknown name whose contents are all functions; null if there is none. */
    @Nullable
    String certain() {
        String rule = "f=" + field("f");
        return layout.contains(rule) && !rule.contains(".") && holdsFunctions(field("f")) ? rule : null;
    }

    private boolean holdsFunctions(String field) {
        return !contents(field).isEmpty()
                && contents(field).stream().allMatch(word -> word.length() > 1 && Functions.isKnown(word));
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
        found.keySet()
                .removeIf(meaning ->
                        given.stream().anyMatch(rule -> rule.meaning().equals(meaning)));
        if (isGiven(field("f"))) {
            found.remove("f");
        }
        if (knows("start") && knows("end")) {
            found.remove("duration");
            fields.remove("duration");
        } else if (knows("duration") && Header.unitSuffix(field("duration")).isEmpty()) {
            found.computeIfPresent("duration", (meaning, field) -> "");
        }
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
                .sorted(Comparator.comparing((String name) -> name.contains("."))
                        .thenComparing(name -> name.equalsIgnoreCase("result")))
                .toList()) {
            String meaning = meaningByName(field);
            if (meaning != null && fields.putIfAbsent(meaning, field) == null) {
                free.remove(field);
            }
        }
        free.removeIf(field -> !invoke.isEmpty() && JepsenEvents.FIELDS.contains(field));
    }

    private @Nullable String meaningByName(String field) {
        Column column = Header.columnOf(field.substring(field.lastIndexOf('.') + 1));
        if (column == null) {
            return null;
        }
        return switch (column) {
            case VALUE -> {
                if (knows("value") && field.matches("(?i).*new.*")) {
                    yield "new";
                }
                yield field.matches("(?i)(out|re[spt]).*\\..*") ? "output" : "value";
            }
            case OUTCOME -> {
                if (field.matches("(?i).*result")
                        && (knows("outcome") || !contents(field).stream().allMatch(word -> word.matches("\\D{2,}")))) {
                    yield "output";
                }
                // Beside a type that states the outcome, a flag such as "ok" means something else.
                yield field.contains(".") || contents(field("type")).contains("ok") ? null : "outcome";
            }
            case START, END, DURATION -> !invoke.isEmpty() || contents(field).contains("true") ? null : meaning(column);
            default -> meaning(column);
        };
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
        if (knows("duration") && !knows("start") && !knows("end")) {
            // A lone time may be the start or the end.
            free.stream()
                    .filter(field -> field.matches("(?i).*(time|ts|stamp|at)(_?[num]?s)?"))
                    .limit(1)
                    .forEach(time -> layout.add(FieldRule.GAP + "=" + time));
        }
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
        if (!invoke.equalsIgnoreCase("invoke")) {
            layout.add("invoke=" + field("type") + ":" + invoke);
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

    /** An unknown function is guessed from a part of its name, and a digit or a letter from the fields that it fills. */
    private void functions() {
        for (String word : contents(field("f")).stream().sorted().toList()) {
            if (codes.containsKey(word) || Functions.isKnown(word)) {
                continue;
            }
            String guess = word.length() == 1 ? byFilledFields(word) : UsualNames.resembled(word);
            if (guess != null) {
                codes.put(word, guess);
            }
        }
    }

    private String byFilledFields(String code) {
        Predicate<String> fills =
                meaning -> all.stream().anyMatch(r -> get(r, "f").equals(code) && FieldRule.isSet(get(r, meaning)));
        if (fills.test("expected")) {
            return "cas";
        } else if (knows("output") ? fills.test("output") && !fills.test("value") : code.matches("(?i)[0g]")) {
            return "read";
        } else if (knows("value") && !fills.test("value")) {
            return "delete";
        }
        return codes.containsValue("write") ? "append" : "write";
    }

    /** An increment with an amount is an add. */
    private void amounts() {
        List<Integer> increments = where(r -> f(r).equals("inc"));
        free.stream()
                .filter(field -> field.matches("(?i)delta|amount|by")
                        && !contents(increments, field).isEmpty())
                .findAny()
                .ifPresent(amount -> {
                    contents(increments, field("f")).forEach(word -> codes.put(word, "add"));
                    fields.computeIfAbsent("output", none -> fields.get("value"));
                    fields.put("value", amount);
                });
        free.remove(field("value"));
    }

    /** Reads return what was written. */
    private void values() {
        amounts();
        List<Integer> questions = where(r -> completes(r) && f(r).equals("contains"));
        take(
                "output",
                field -> contents(questions, field).stream().anyMatch(flag -> flag.matches("true|false")) ? 1 : 0);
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
        take(
                "value",
                field -> field.matches("(?i)delta|amount|item|element|member")
                                && !contents(writes, field).isEmpty()
                        ? 1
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
            take(
                    "output",
                    field -> field.matches("(?i)ret(urn)?_?val(ue)?|response|reply")
                                    && !contents(reads, field).isEmpty()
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
        return UsualNames.among(function(get(invocations.getOrDefault(r, r), "f")), List.of("enqueue"));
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
