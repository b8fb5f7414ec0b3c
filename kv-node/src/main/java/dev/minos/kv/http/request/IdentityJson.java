package dev.minos.kv.http.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.minos.kv.http.PeerHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** Reads the answer of {@code /identity}. */
public final class IdentityJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private IdentityJson() {}

    public static PeerHttp.Identity parse(byte[] body) {
        boolean data = false;
        int groups = 0;
        UUID cluster = null;
        boolean founding = false;
        String backup = null;
        long restoreIndex = 0;
        boolean clusterInEventIds = false;
        Map<String, String> identities = Map.of();
        Map<String, String> members = Map.of();
        Map<String, String> peers = Map.of();
        try (JsonParser json = FACTORY.createParser(body)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                json.nextToken();
                switch (name) {
                    case "data" -> data = json.getBooleanValue();
                    case "groups" -> groups = json.getIntValue();
                    case "identities" -> identities = strings(json);
                    case "members" -> members = members(json);
                    case "peers" -> peers = strings(json);
                    case "cluster" -> cluster = UUID.fromString(json.getText());
                    case "founding" -> founding = json.getBooleanValue();
                    case "backup" -> backup = json.getText();
                    case "restoreIndex" -> restoreIndex = json.getLongValue();
                    case "clusterInEventIds" -> clusterInEventIds = json.getBooleanValue();
                    default -> json.skipChildren();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the response did not come from a Minos node", e);
        }
        return new PeerHttp.Identity(
                data, groups, identities, members, cluster, founding, backup, restoreIndex, clusterInEventIds, peers);
    }

    private static Map<String, String> strings(JsonParser json) throws IOException {
        Map<String, String> strings = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            if (json.nextToken() == JsonToken.VALUE_STRING) {
                strings.put(name, json.getText());
            }
        }
        return strings;
    }

    private static Map<String, String> members(JsonParser json) throws IOException {
        Map<String, String> members = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.START_OBJECT) {
            Map<String, String> member = strings(json);
            String id = member.get("id");
            String http = member.get("http");
            if (id != null && http != null) {
                members.put(id, http);
            }
        }
        return members;
    }
}
