package dev.minos.kv.http.handler;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders openapi.json as Markdown. A parameter or status that several requests share is described once. */
final class ApiPage {
    private record Operation(String request, JsonNode spec) {}

    /** A parameter or a status, with its description. */
    private record Item(String name, String description) {
        String line() {
            return "- `" + name + "`: " + description + "\n";
        }
    }

    private final JsonNode document;
    private final List<Operation> operations = new ArrayList<>();
    private final List<Item> sharedParameters;
    private final List<Item> sharedStatuses;

    ApiPage(JsonNode document) {
        this.document = document;
        for (var path : document.path("paths").properties()) {
            for (var method : path.getValue().properties()) {
                String request = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                if (!method.getValue().path("summary").asText().endsWith("(node-to-node)")) {
                    operations.add(new Operation(request, method.getValue()));
                }
            }
        }
        sharedParameters = shared(ApiPage::parameters, 2);
        sharedStatuses = shared(ApiPage::statuses, 3);
    }

    String markdown() {
        StringBuilder page = new StringBuilder("""
                # HTTP API

                Generated from `GET /openapi.json`, which also has the field types and the node-to-node requests.
                See also the [guarantees](node.md#guarantees) and
                [access scopes](node-security.md#tokens). [Use the nodes](../guides/use-the-nodes.md) walks through the common requests.

                ```console
                $ curl -L -X PUT -d hello http://127.0.0.1:8080/key/greeting
                {"version":2,"created":true}
                $ curl -L 'http://127.0.0.1:8080/key/greeting?level=consistent'
                {"greeting":"hello"}
                ```

                A read returns an object with the key and its value, or the bare value with `Accept: application/octet-stream`.
                The header `ETag` has the key's version.

                """);
        page.append(document.at("/info/description").asText()).append("\n\n## Requests\n");
        operations.forEach(operation -> page.append(section(operation)));
        page.append("\n## Shared parameters\n\n");
        sharedParameters.forEach(item -> page.append(item.line()));
        page.append("\n## Shared status codes\n\n");
        sharedStatuses.stream().map(Item::line).sorted().forEach(page::append);
        return page.toString();
    }

    private String section(Operation operation) {
        JsonNode spec = operation.spec();
        String text =
                (spec.path("summary").asText() + ". " + spec.path("description").asText()).strip();
        String access = spec.path("x-minos-access").asText().replace('_', ' ');
        List<Item> parameters = parameters(operation);
        List<String> shared = parameters.stream()
                .filter(sharedParameters::contains)
                .map(Item::name)
                .toList();
        String paragraph = text + " Access: " + access + "."
                + names("Takes", shared)
                + names("Body:", fields(spec.at("/requestBody/content/application~1json/schema")))
                + names("Returns", fields(spec.at("/responses/200/content/application~1json/schema")));
        String list = Stream.concat(
                        parameters.stream().filter(item -> !sharedParameters.contains(item)),
                        statuses(operation).stream().filter(item -> !sharedStatuses.contains(item)))
                .map(Item::line)
                .collect(Collectors.joining());
        return "\n### `" + operation.request() + "`\n\n" + paragraph + "\n" + (list.isEmpty() ? "" : "\n" + list);
    }

    private List<String> fields(JsonNode schema) {
        if (schema.has("$ref")) {
            return fields(document.at(schema.get("$ref").asText().substring(1)));
        }
        Set<String> fields = new LinkedHashSet<>();
        schema.path("allOf").forEach(part -> fields.addAll(fields(part)));
        schema.path("properties").fieldNames().forEachRemaining(fields::add);
        return List.copyOf(fields);
    }

    private List<Item> shared(Function<Operation, List<Item>> itemsOf, int leastRequests) {
        List<Item> all = operations.stream().map(itemsOf).flatMap(List::stream).toList();
        return all.stream()
                .distinct()
                .filter(item -> all.stream().filter(item::equals).count() >= leastRequests)
                .toList();
    }

    private static List<Item> parameters(Operation operation) {
        List<Item> items = new ArrayList<>();
        for (JsonNode parameter : operation.spec().path("parameters")) {
            items.add(new Item(
                    parameter.path("name").asText(),
                    parameter.path("description").asText()));
        }
        return items;
    }

    private static List<Item> statuses(Operation operation) {
        return operation.spec().path("responses").properties().stream()
                .filter(response -> !response.getKey().equals("200"))
                .map(response -> new Item(
                        response.getKey(),
                        response.getValue().path("description").asText()))
                .toList();
    }

    private static String names(String label, List<String> names) {
        return names.isEmpty() ? "" : names.stream().collect(Collectors.joining("`, `", " " + label + " `", "`."));
    }
}
