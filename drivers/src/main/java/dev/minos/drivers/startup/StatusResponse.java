package dev.minos.drivers.startup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.preflight.Exchange;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's latest response to the status request.
 *
 * @param request method and URL
 * @param json the parsed body; a missing node if it is not JSON
 * @param name the node's own name, as leaders are named; null if the id pointer finds nothing
 */
public record StatusResponse(
        String node,
        String request,
        Exchange.Response response,
        JsonNode json,
        @Nullable String name) {
    /** The text at a pointer; null if there is none. */
    @Nullable
    String at(String pointer) {
        JsonNode found = json.at(pointer);
        return found.isMissingNode() || found.isNull() ? null : found.isValueNode() ? found.asText() : found.toString();
    }

    /** Whether the field does not exist, as opposed to being null or empty. */
    boolean lacks(String pointer) {
        return json.at(pointer).isMissingNode();
    }

    /** Every scalar of the body by its pointer. */
    Map<String, String> scalars() {
        Map<String, String> scalars = new LinkedHashMap<>();
        collect("", json, scalars);
        return scalars;
    }

    private static void collect(String pointer, JsonNode json, Map<String, String> scalars) {
        if (json.isValueNode() && !json.isNull()) {
            scalars.put(pointer, json.asText());
        }
        for (int i = 0; json.isArray() && i < json.size(); i++) {
            collect(pointer + "/" + i, json.get(i), scalars);
        }
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            collect(pointer + "/" + field.getKey().replace("~", "~0").replace("/", "~1"), field.getValue(), scalars);
        }
    }

    String text() {
        return "status of " + node + "\n  request   " + request + "\n  response  " + response.text();
    }
}
