package dev.minos.history.internal.guess;

import static dev.minos.history.internal.format.FieldRule.time;

import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.JepsenEvents;
import dev.minos.history.internal.rows.Column;
import dev.minos.history.internal.rows.Header;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Guesses which fields hold the parts of an operation, as rules of {@code --field}: here the types, functions, processes and
 * times, and in {@link DataGuesses} the rest. Instances are for one thread and one file.
 */
final class FieldGuesses {
    private static final int MOST_WORDS = 8;
    private static final String DURATIONS =
            "(?i).*(duration|latency|elapsed).*|(.*[._])?(dur|lat|took|rtt)(_?[num]?s)?";
    private static final String PROCESSES = "(?i)tid|(session|conn(ection)?|goroutine|actor)(_?id)?";

    final Assignment sample;
    private final List<String> layout = new ArrayList<>();
    private final List<FieldRule> given;

    /** Guesses what the given rules leave open. */
    FieldGuesses(FieldSample file, List<FieldRule> given) {
        this.given = given;
        sample = new Assignment(file.records);
        given.forEach(this::adopt);
        sample.take(
                "type",
                field -> sample.contents(field).size() > MOST_WORDS
                                || invocationWord(field).isEmpty()
                        ? 0
                        : 1);
        sample.invoke = sample.invoke.isEmpty() ? invocationWord(sample.field("type")) : sample.invoke;
        sample.take("f", field -> !holdsFunctions(field) ? 0 : Header.columnOf(field) == Column.F ? 2 : 1);
        byNames();
        sample.take("f", field -> field.matches("(?i).*(kind|type|op|cmd|command|verb)") ? 1 : 0);
        if (!sample.knows("f")) {
            return;
        }
        if (sample.invoke.isEmpty()) {
            times();
        } else {
            events();
        }
        functions();
        new DataGuesses(sample).guess();
        sample.take("process", field -> sample.invoke.isEmpty() && field.matches(PROCESSES) ? 1 : 0);
        renames(new Header(sample.names));
    }

    private void adopt(FieldRule rule) {
        sample.free.removeAll(rule.fields(sample.names));
        if (rule.renames()) {
            sample.fields.putIfAbsent(rule.meaning(), rule.field());
        } else if (rule.meaning().equals("invoke")) {
            sample.fields.putIfAbsent("type", rule.field());
            sample.invoke = String.valueOf(rule.content());
        } else if (Functions.KNOWN.contains(rule.meaning())) {
            sample.fields.putIfAbsent("f", rule.field());
            sample.codes.put(String.valueOf(rule.content()), rule.meaning());
        } else if (!sample.fields.containsValue(rule.field())
                && (Header.columnOf(rule.field()) != null || holdsWords(rule))) {
            sample.free.add(rule.field());
        }
    }

    /** A field of which rules explain some words may have more words to explain. */
    private static boolean holdsWords(FieldRule rule) {
        return rule.field().matches(DataGuesses.OUTCOMES) && !rule.isFlag();
    }

    /** Returns whether a rule of the user names the field. */
    boolean isGiven(String field) {
        return given.stream().anyMatch(rule -> rule.field().equals(field));
    }

    /** The rules that say where the parts of an operation are; empty if the reader finds them by itself. */
    List<String> layout() {
        List<String> stated = given.stream().map(FieldRule::toString).toList();
        return layout.stream()
                .filter(rule -> FieldRule.isPrintable(rule) && !stated.contains(rule))
                .distinct()
                .toList();
    }

    /** The rule for a top-level field of unknown name whose contents are all functions; null if there is none. */
    @Nullable
    String certain() {
        String rule = "f=" + sample.field("f");
        return layout.contains(rule) && !rule.contains(".") && holdsFunctions(sample.field("f")) ? rule : null;
    }

    private boolean holdsFunctions(String field) {
        return !sample.contents(field).isEmpty()
                && sample.contents(field).stream().allMatch(word -> word.length() > 1 && Functions.isKnown(word));
    }

    /** Keeps the fields that the reader would not find, or would take for something else. */
    private void renames(Header header) {
        Map<String, String> found = new LinkedHashMap<>(Map.of("type", "type"));
        for (Column column : Column.values()) {
            boolean ofEvents = column.label().matches("process|f|key|value|error|actual|mode|node");
            String inRows = header.has(column) ? header.name(column) : "";
            found.put(meaning(column), sample.invoke.isEmpty() ? inRows : ofEvents ? column.label() : "");
        }
        found.keySet()
                .removeIf(meaning ->
                        !sample.knows(meaning) || sample.field(meaning).equals("err"));
        found.keySet()
                .removeIf(meaning ->
                        given.stream().anyMatch(rule -> rule.meaning().equals(meaning)));
        if (isGiven(sample.field("f"))) {
            found.remove("f");
        }
        if (sample.knows("start") && sample.knows("end")) {
            found.remove("duration");
            sample.fields.remove("duration");
        } else if (sample.knows("duration")
                && Header.unitSuffix(sample.field("duration")).isEmpty()) {
            found.computeIfPresent("duration", (meaning, field) -> "");
        }
        found.keySet().removeIf(meaning -> sample.field(meaning).equals(found.get(meaning)));
        Stream<String> rules = found.keySet().stream().map(meaning -> meaning + "=" + sample.field(meaning));
        layout.addAll(0, rules.toList());
    }

    private static String meaning(Column column) {
        return column == Column.RESULT ? "output" : column.label();
    }

    /** A nested field is known by the last part of its path. */
    private void byNames() {
        for (String field : sample.free.stream()
                .sorted(Comparator.comparing((String name) -> name.contains("."))
                        .thenComparing(name -> name.equalsIgnoreCase("result")))
                .toList()) {
            String meaning = meaningByName(field);
            if (meaning != null && sample.fields.putIfAbsent(meaning, field) == null) {
                sample.free.remove(field);
            }
        }
        sample.free.removeIf(field -> !sample.invoke.isEmpty() && JepsenEvents.FIELDS.contains(field));
    }

    private @Nullable String meaningByName(String field) {
        Column column = Header.columnOf(field.substring(field.lastIndexOf('.') + 1));
        if (column == null) {
            return null;
        }
        return switch (column) {
            case VALUE -> {
                if (sample.knows("value") && field.matches("(?i).*new.*")) {
                    yield "new";
                }
                yield field.matches("(?i)(out|re[spt]).*\\..*") ? "output" : "value";
            }
            case OUTCOME -> {
                if (field.matches("(?i).*result")
                        && (sample.knows("outcome")
                                || !sample.contents(field).stream().allMatch(word -> word.matches("\\D{2,}")))) {
                    yield "output";
                }
                // Beside a type that states the outcome, a flag such as "ok" means something else.
                yield field.contains(".")
                                || sample.contents(sample.field("type")).contains("ok")
                        ? null
                        : "outcome";
            }
            case START, END, DURATION ->
                !sample.invoke.isEmpty() || sample.contents(field).contains("true") ? null : meaning(column);
            default -> meaning(column);
        };
    }

    private String invocationWord(String field) {
        return sample.contents(field).stream()
                .filter(word -> word.matches("(?i)inv(oke|ocation)?|call|start|begin|req(uest)?"))
                .filter(word -> 3
                                * sample.where(r -> sample.cell(r, field).equals(word))
                                        .size()
                        >= sample.all.size())
                .findFirst()
                .orElse("");
    }

    /** The start and the end are the two numbers or times of a row that are closest to each other. */
    private void times() {
        sample.take("duration", field -> field.matches(DURATIONS) ? 1 : 0);
        List<String> ends = sample.knows("end") ? List.of(sample.field("end")) : sample.free;
        sample.take(
                "start",
                start -> ends.stream().map(end -> closeness(start, end)).reduce(0.0, Math::max));
        sample.take("end", end -> closeness(sample.field("start"), end));
        if (sample.knows("duration") && !sample.knows("start") && !sample.knows("end")) {
            // A lone time may be the start or the end.
            sample.free.stream()
                    .filter(field -> field.matches("(?i).*(time|ts|stamp|at)(_?[num]?s)?"))
                    .limit(1)
                    .forEach(time -> layout.add(FieldRule.GAP + "=" + time));
        }
        sample
                .contents(
                        sample.where(r -> time(sample.get(r, "end")) <= 0
                                && time(sample.get(r, "end")) < time(sample.get(r, "start"))),
                        sample.field("end"))
                .stream()
                .limit(1)
                .forEach(never -> layout.add("info=" + sample.field("end") + ":" + never));
    }

    private double closeness(String start, String end) {
        // Beside a duration, a small number is hardly the start that belongs to a large one.
        double least = sample.knows("duration") ? 2 : 1;
        double[] ratios = sample.all.stream()
                .limit(50)
                .mapToDouble(r -> time(sample.cell(r, end)) / (time(sample.cell(r, end)) - time(sample.cell(r, start))))
                .filter(ratio -> ratio >= least && Double.isFinite(ratio))
                .sorted()
                .toArray();
        return 3 * ratios.length < 2 * Math.min(50, sample.all.size()) ? 0 : ratios[ratios.length / 2];
    }

    private void events() {
        if (!sample.invoke.equalsIgnoreCase("invoke")) {
            layout.add("invoke=" + sample.field("type") + ":" + sample.invoke);
        }
        // Without concurrency the events of a key alternate too, but a process is more often a number.
        sample.take("process", field -> !pair(field) ? 0 : sample.cell(0, field).matches("\\d+") ? 2 : 1);
        if (!pair(sample.field("process"))
                && IntStream.range(1, sample.all.size())
                        .anyMatch(r -> time(sample.cell(r, "time")) < time(sample.cell(r - 1, "time")))) {
            layout.add("order=time");
        } else if (!pair(sample.field("process"))) {
            // A client that goes on after a call without a return has two open calls, but their ids still pair.
            sample.free.stream()
                    .filter(field -> pair(field)
                            && 2 * sample.contents(field).size() >= Math.min(sample.all.size(), FieldSample.FIRST))
                    .findFirst()
                    .ifPresent(id -> sample.fields.put("process", id));
            sample.free.remove(sample.field("process"));
            pair(sample.field("process"));
        }
        if (sample.all.stream()
                .anyMatch(r -> !sample.cell(r, "process").matches("\\d*") && Functions.isKnown(sample.f(r)))) {
            layout.add("process=process");
        }
    }

    /** Finds the invocation of each completion; false unless they alternate for each content of the field. */
    private boolean pair(String field) {
        Map<String, Integer> open = new HashMap<>();
        sample.invocations.clear();
        for (int r = 0; r < Math.min(sample.all.size(), FieldSample.FIRST / 2); r++) {
            Integer before =
                    sample.completes(r) ? open.remove(sample.cell(r, field)) : open.put(sample.cell(r, field), r);
            if (sample.completes(r) == (before == null) || sample.cell(r, field).isEmpty()) {
                return false;
            } else if (before != null) {
                sample.invocations.put(r, before);
            }
        }
        return true;
    }

    /** An unknown function is guessed from a part of its name, and a digit or a letter from the fields that it fills. */
    private void functions() {
        for (String word : sample.contents(sample.field("f")).stream().sorted().toList()) {
            if (sample.codes.containsKey(word) || Functions.isKnown(word)) {
                continue;
            }
            String guess = word.length() == 1 ? byFilledFields(word) : UsualNames.resembled(word);
            if (guess != null) {
                sample.codes.put(word, guess);
            }
        }
    }

    private String byFilledFields(String code) {
        Predicate<String> fills = meaning -> sample.all.stream()
                .anyMatch(r -> sample.get(r, "f").equals(code) && FieldRule.isSet(sample.get(r, meaning)));
        if (fills.test("expected")) {
            return "cas";
        } else if (sample.knows("output") ? fills.test("output") && !fills.test("value") : code.matches("(?i)[0g]")) {
            return "read";
        } else if (sample.knows("value") && !fills.test("value")) {
            return "delete";
        }
        return sample.codes.containsValue("write") ? "append" : "write";
    }
}
