package dev.minos.cli;

import dev.minos.cli.GeneratedStore.Call;
import dev.minos.cli.GeneratedStore.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the calls of a {@link GeneratedStore} in a random layout, and knows which rules of {@code --field} are true of it. */
final class GeneratedRecorder {
    private enum Syntax {
        CSV,
        JSON_ROWS,
        JSON_EVENTS,
        EDN
    }

    private enum Outcomes {
        STATED,
        ONLY_ERRORS,
        OWN_COLUMN
    }

    private enum Acknowledgement {
        NONE,
        CONSTANT,
        ETAG,
        VERSION
    }

    private final Set<String> truths = new HashSet<>();
    private final UnaryOperator<String> spelling;
    private final Syntax syntax;
    private final Outcomes outcomes;
    private final Acknowledgement acknowledgement;
    private final boolean recordsAbsenceAsNil;
    private final Map<Response, String> words = new HashMap<>();
    private final String keyName;
    private final String context;
    private final String contextName;

    /** @param spelling replaces each word that the formats do not document */
    GeneratedRecorder(String model, Random random, UnaryOperator<String> spelling) {
        this.spelling = spelling;
        syntax = Syntax.values()[random.nextInt(4)];
        // These models refuse an update without a result, unless the file marks it as failed.
        int kind = random.nextInt(model.matches("kafka|.*-and-.*") ? 11 : 12);
        outcomes = !isOfRows() || kind < 6 ? Outcomes.STATED : kind < 11 ? Outcomes.ONLY_ERRORS : Outcomes.OWN_COLUMN;
        acknowledgement = Acknowledgement.values()[random.nextInt(4)];
        recordsAbsenceAsNil = random.nextBoolean();
        words.put(Response.DONE, any(random, "200", "STORED", "1"));
        words.put(Response.ABSENT, any(random, "not found", "ENOENT", "key timer not found", "404", "redis: nil"));
        words.put(Response.MISMATCH, any(random, "conflict", "precondition failed", "412"));
        words.put(Response.REFUSED, any(random, "no leader", "retries exhausted", "429", "missing quorum"));
        words.put(Response.NONE, any(random, "no_reply", "deadline exceeded", "EOF", "504", "empty response"));
        String other = any(random, "account", "session_id", "host");
        keyName = random.nextInt(20) == 0 ? other : "key";
        context = List.of("none", "time", "process", "request").get(random.nextInt(4));
        contextName = any(random, "term", "fault", "lock", "status_of", "path");
    }

    private String any(Random random, String... choices) {
        return spelling.apply(choices[random.nextInt(choices.length)]);
    }

    private boolean isOfRows() {
        return syntax == Syntax.CSV || syntax == Syntax.JSON_ROWS;
    }

    /** Whether a rule says what the recorder meant, or less than that about an operation that was not acknowledged. */
    boolean isTrue(String rule) {
        if (rule.startsWith("ignore=")) {
            return truths.stream()
                    .noneMatch(truth -> truth.matches("\\w+" + Pattern.quote(rule.substring(6)) + "(:.*)?"));
        }
        return truths.contains(rule);
    }

    /** Returns the rule with what the recorder meant in its gap, if it has one. */
    String filled(String rule) {
        return Stream.of("ok", "absent", "mismatch", "fail", "info")
                .map(meaning -> rule.replace("MEANING", meaning))
                .filter(truths::contains)
                .findFirst()
                .orElse(rule);
    }

    String text(List<Call> calls) {
        List<Map<String, @Nullable Object>> records = new ArrayList<>();
        int[] processes = {0, 1, 2};
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            // Whoever acquires a lock releases it, and whoever assigns a log polls it.
            int client = call.f().matches("acquire|release|assign|poll") ? 0 : (i + i / 7) % 3;
            Map<String, @Nullable Object> record = request(call, i, client, processes[client]);
            if (isOfRows()) {
                record.putAll(Map.of("start", 10 * i, "end", 10 * i + 5));
                respond(record, call, i, "output", "outcome");
            } else {
                records.add(new LinkedHashMap<>(record));
                respond(record, call, i, "value", "type");
                processes[client] += call.response() == Response.NONE ? 3 : 0;
            }
            records.add(record);
        }
        Set<String> names = new LinkedHashSet<>();
        records.forEach(record -> names.addAll(record.keySet()));
        return (syntax == Syntax.CSV ? String.join(",", names) + "\n" : "")
                + records.stream().map(record -> line(record, names) + "\n").collect(Collectors.joining());
    }

    private Map<String, @Nullable Object> request(Call call, int number, int client, int process) {
        Map<String, @Nullable Object> record = new LinkedHashMap<>();
        record.put("process", process);
        if (!isOfRows()) {
            record.put("type", "invoke");
        }
        record.put("f", call.f());
        if (call.key() != null) {
            record.put(keyName, call.key());
            truths.add("key=" + keyName);
        }
        record.put("value", call.argument());
        switch (context) {
            case "time" -> record.put(contextName, "t" + number / 12 % 3);
            case "process" -> record.put(contextName, "c" + client);
            case "request" -> record.put(contextName, "r" + number);
            default -> {}
        }
        return record;
    }

    private void respond(Map<String, @Nullable Object> record, Call call, int number, String output, String outcome) {
        boolean isNil = recordsAbsenceAsNil
                && call.response() == Response.ABSENT
                && (call.isQuery() || call.f().equals("txn"));
        Response response = isNil ? Response.DONE : call.response();
        if (response == Response.DONE) {
            Object result = isNil ? call.argument() : call.result();
            record.put(output, call.f().matches("write|enqueue") ? acknowledgement(number) : result);
        }
        if (outcomes == Outcomes.STATED) {
            record.put(outcome, response == Response.DONE ? "ok" : response == Response.NONE ? "info" : "fail");
        }
        String field = outcomes == Outcomes.OWN_COLUMN ? spelling.apply("reply_code") : "error";
        if (response != Response.DONE || outcomes == Outcomes.OWN_COLUMN) {
            record.put(field, words.get(response));
        }
        if (outcomes == Outcomes.OWN_COLUMN) {
            truths.add("outcome=" + field);
        }
        String meanings = switch (response) {
            case DONE -> "ok";
            case ABSENT -> call.f().equals("cas") ? "absent mismatch" : "absent";
            case MISMATCH -> "mismatch fail";
            case REFUSED -> "fail info";
            case NONE -> "info";
        };
        for (String meaning : meanings.split(" ", -1)) {
            truths.add(meaning + "=" + field + ":" + words.get(response));
        }
    }

    private @Nullable Object acknowledgement(int number) {
        return switch (acknowledgement) {
            case NONE -> null;
            case CONSTANT -> words.get(Response.DONE);
            case ETAG -> "e" + Integer.toHexString(number * 0x9e3779b1);
            case VERSION -> 1000L + number;
        };
    }

    private String line(Map<String, @Nullable Object> record, Set<String> names) {
        return syntax != Syntax.CSV
                ? printed(record, true)
                : names.stream()
                        .map(record::get)
                        .map(cell -> cell == null ? "" : cell instanceof String text ? text : printed(cell, false))
                        .map(cell -> cell.matches(".*[,\"].*") ? '"' + cell.replace("\"", "\"\"") + '"' : cell)
                        .collect(Collectors.joining(","));
    }

    private String printed(@Nullable Object value, boolean isRecord) {
        boolean isEdn = syntax == Syntax.EDN;
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(field -> (isEdn && isRecord ? ":" + field.getKey() : printed(field.getKey(), false))
                            + (isEdn ? " " : ":")
                            + printed(field.getValue(), false))
                    .collect(Collectors.joining(",", "{", "}"));
        } else if (value instanceof List<?> list) {
            return list.stream().map(one -> printed(one, false)).collect(Collectors.joining(",", "[", "]"));
        } else if (value instanceof String text) {
            return isEdn && text.matches("[a-z]+") ? ":" + text : '"' + text + '"';
        }
        return value == null && isEdn ? "nil" : String.valueOf(value);
    }
}
