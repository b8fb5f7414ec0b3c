package dev.minos.drivers.http;

import static dev.minos.drivers.driver.Fields.concat;
import static dev.minos.drivers.driver.Fields.named;
import static dev.minos.drivers.driver.Fields.place;
import static dev.minos.drivers.driver.Fields.placeOrNull;
import static dev.minos.drivers.driver.Fields.places;
import static dev.minos.drivers.driver.Fields.template;
import static dev.minos.drivers.driver.Fields.where;
import static dev.minos.drivers.driver.Fields.word;

import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.Template;
import dev.minos.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads HTTP requests and the rules for their responses. */
public final class RequestReader {
    static final List<String> METHODS = List.of("get", "put", "post", "delete");

    public static final List<String> REQUEST = List.of("get", "put", "post", "delete", "headers", "body");
    public static final List<String> ASK = List.of("get", "put", "post", "delete", "headers", "body", "answers");
    public static final List<String> STATUS = List.of("port", "where", "id", "leader", "term", "commit", "applied");
    public static final List<String> RULE = List.of(
            "status", "has", "lacks", "where", "contains", "is", "means", "value", "encoding", "version", "because");

    static final String BEFORE = "before";

    private RequestReader() {}

    static HttpApi.Status status(YamlMap yaml, NodeShape node) {
        List<String> names = node.placeholders();
        yaml.allowing(concat(REQUEST, STATUS));
        String id = yaml.textOrNull("id");
        return new HttpApi.Status(
                ask(yaml, names, List.of(), false),
                node.port(yaml),
                where(yaml),
                id == null
                        ? new Template("{id}")
                        : id.startsWith("/") ? new Template(place(yaml, "id")) : template(yaml, "id", names),
                placeOrNull(yaml, "leader"),
                placeOrNull(yaml, "term"),
                placeOrNull(yaml, "commit"),
                placeOrNull(yaml, "applied"),
                yaml.keys().stream().collect(Collectors.toMap(key -> key, yaml::location)));
    }

    /** Reads {@code join} or {@code setup}; null if the file has no such key. */
    static HttpDriver.@Nullable Step step(YamlMap file, String key, NodeShape node) {
        if (!file.has(key)) {
            return null;
        }
        YamlMap yaml = file.map(key).allowing(concat(ASK, List.of("port")));
        return new HttpDriver.Step(ask(yaml, node.placeholders(), List.of(), false), node.port(yaml));
    }

    /**
     * Reads a request that needs rules; those in {@code errors} follow its own.
     *
     * @param names the placeholders that it may use
     */
    static RequestTemplate operation(YamlMap yaml, List<String> names, List<ResponseRule> errors) {
        return ask(yaml, concat(names, RequestNumbers.NAMES), errors, true);
    }

    /** Reads a request of the testbed's own, for which any 2xx is a success unless it has rules. */
    static RequestTemplate control(YamlMap yaml, List<String> names) {
        ResponseRule success = new ResponseRule(
                List.of("2xx"),
                List.of(),
                List.of(),
                Map.of(),
                null,
                null,
                ResponseRule.Meaning.OK,
                null,
                Encoding.PLAIN,
                null,
                null,
                yaml.location(method(yaml)));
        return ask(yaml, names, List.of(success), false);
    }

    /** Fails unless the request uses one of these placeholders. */
    static void requireUse(YamlMap yaml, RequestTemplate ask, String... names) {
        if (!ask.uses(names)) {
            throw yaml.mistake(
                    method(yaml),
                    "This request does not include its " + names[0] + ": add {" + String.join("} or {", names)
                            + "} to it.");
        }
    }

    private static String method(YamlMap yaml) {
        List<String> methods = METHODS.stream().filter(yaml::has).toList();
        if (methods.size() != 1) {
            throw yaml.mistake(
                    methods.isEmpty() ? "answers" : methods.get(1),
                    "Give one of get, put, post or delete, with the path.");
        }
        return methods.get(0);
    }

    private static RequestTemplate ask(
            YamlMap yaml, List<String> own, List<ResponseRule> errors, boolean needsAnswers) {
        String method = method(yaml);
        RequestTemplate before = yaml.has(BEFORE)
                ? ask(yaml.map(BEFORE).allowing(concat(ASK, List.of(BEFORE))), own, errors, true)
                : null;
        List<String> names = before == null ? own : concat(own, List.of(BEFORE));
        if (!yaml.text(method).startsWith("/")) {
            throw yaml.mistake(method, "A path must begin with '/'.");
        }
        if (yaml.text(method).chars().anyMatch(Character::isWhitespace)) {
            throw yaml.mistake(method, "A path cannot contain spaces: write %20.");
        }
        List<ResponseRule> answers = new ArrayList<>();
        boolean isExplained = errors.stream().anyMatch(rule -> rule.means() == ResponseRule.Meaning.OK);
        if (yaml.has("answers") || (needsAnswers && !isExplained)) {
            answers.addAll(rules(yaml, "answers"));
        }
        answers.addAll(errors);
        return new RequestTemplate(
                method.toUpperCase(Locale.ROOT),
                template(yaml, method, names),
                named(yaml, "headers", key -> template(yaml.map("headers"), key, names)),
                yaml.has("body") ? template(yaml, "body", names) : null,
                answers,
                yaml.location(method),
                before,
                null,
                Map.of());
    }

    static List<ResponseRule> rules(YamlMap yaml, String key) {
        List<ResponseRule> rules = new ArrayList<>();
        for (YamlMap rule : yaml.maps(key)) {
            rule.allowing(RULE);
            rules.add(new ResponseRule(
                    statuses(rule),
                    places(rule, "has"),
                    places(rule, "lacks"),
                    where(rule),
                    rule.textOrNull("contains"),
                    rule.textOrNull("is"),
                    word(rule, "means", ResponseRule.Meaning.values(), ResponseRule.Meaning::text, null),
                    placeOrNull(rule, "value"),
                    word(rule, "encoding", Encoding.values(), Encoding::text, Encoding.PLAIN),
                    version(rule),
                    rule.textOrNull("because"),
                    rule.location("means")));
        }
        if (rules.isEmpty()) {
            throw yaml.mistake(key, "Add at least one rule that says what a response means.");
        }
        return rules;
    }

    private static List<String> statuses(YamlMap rule) {
        List<String> statuses = rule.has("status") ? rule.texts("status") : List.of();
        for (String status : statuses) {
            if (!status.matches("[1-5](\\d\\d|xx)")) {
                throw rule.mistake("status", "'" + status + "' is not a valid status: write 200 or 4xx.");
            }
        }
        return statuses;
    }

    private static @Nullable String version(YamlMap rule) {
        String text = rule.textOrNull("version");
        return text != null && text.startsWith("header:") ? text : placeOrNull(rule, "version");
    }
}
