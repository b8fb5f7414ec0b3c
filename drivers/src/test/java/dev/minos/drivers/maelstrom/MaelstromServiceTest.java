package dev.minos.drivers.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.drivers.message.Json;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class MaelstromServiceTest {
    private final Map<String, MaelstromService> services = MaelstromService.all(new SplittableRandom(1));

    private JsonNode ask(String service, String sender, String body) {
        return Objects.requireNonNull(services.get(service))
                .handle(sender, Objects.requireNonNull(Json.parse(body.replace('\'', '"'))));
    }

    private String linKv(String body) {
        JsonNode response = ask("lin-kv", "n0", body);
        return response.has("value")
                ? response.get("value").toString()
                : response.path("code").asText(response.path("type").asText());
    }

    private int read(String service, String sender, String key) {
        return ask(service, sender, "{'type': 'read', 'key': '" + key + "'}")
                .path("value")
                .asInt(0);
    }

    private void write(String service, String sender, String key, int value) {
        JsonNode response = ask(service, sender, "{'type': 'write', 'key': '" + key + "', 'value': " + value + "}");
        assertEquals("write_ok", response.path("type").asText());
    }

    @Test
    void linKvStoresAnyJsonUnderAnyJson() {
        assertEquals("20", linKv("{'type': 'read', 'key': [1]}"));
        assertEquals("20", linKv("{'type': 'cas', 'key': [1], 'from': 1, 'to': 2}"));
        assertEquals(
                "cas_ok", linKv("{'type': 'cas', 'key': [1], 'to': {'a': 1, 'b': 2}, 'create_if_not_exists': true}"));
        assertEquals("22", linKv("{'type': 'cas', 'key': [1], 'to': 3, 'create_if_not_exists': true}"));
        assertEquals("cas_ok", linKv("{'type': 'cas', 'key': [1], 'from': {'b': 2, 'a': 1}, 'to': null}"));
        assertEquals("null", linKv("{'type': 'read', 'key': [1]}"));
        assertEquals("write_ok", linKv("{'type': 'write', 'key': 1, 'value': 123456789012345678901.50}"));
        assertEquals("123456789012345678901.50", linKv("{'type': 'read', 'key': 1}"));
        assertEquals("20", linKv("{'type': 'read', 'key': '1'}"));
        assertEquals("10", linKv("{'type': 'delete', 'key': 1}"));
    }

    @Test
    void timestampsCountFromZero() {
        for (int i = 0; i < 3; i++) {
            assertEquals(i, ask("lin-tso", "n" + i, "{'type': 'ts'}").path("ts").asInt(-1));
        }
    }

    @Test
    void seqKvIsStaleButKeepsOneOrder() {
        int stale = 0;
        int seen = 0;
        for (int i = 1; i <= 300; i++) {
            write("seq-kv", "n0", "data", i);
            write("seq-kv", "n0", "flag", i);
            assertEquals(i, read("seq-kv", "n0", "flag"));
            int flag = read("seq-kv", "n1", "flag");
            assertTrue(flag >= seen, "a reader went back in time");
            assertTrue(read("seq-kv", "n1", "data") >= flag, "a reader saw the writes in another order");
            stale += flag < i ? 1 : 0;
            seen = flag;
        }
        assertTrue(stale > 0);
    }

    @Test
    void seqKvAppliesACasOnlyToTheLatestValue() {
        for (int i = 1; i <= 100; i++) {
            write("seq-kv", "n0", "k", i);
            JsonNode cas = ask("seq-kv", "n1", "{'type': 'cas', 'key': 'k', 'from': " + (i - 1) + ", 'to': -1}");
            assertEquals("error", cas.path("type").asText());
        }
        write("seq-kv", "n1", "other", 1);
        assertEquals(100, read("seq-kv", "n1", "k"));
    }

    @Test
    void lwwKvIsStaleAndConverges() {
        int stale = 0;
        for (int i = 1; i <= 100; i++) {
            write("lww-kv", "n0", "k", i);
            stale += read("lww-kv", "n0", "k") == i ? 0 : 1;
        }
        assertTrue(stale > 0);
        Set<Integer> late = new HashSet<>();
        for (int i = 0; i < 300; i++) {
            int value = read("lww-kv", "n0", "k");
            if (i >= 200) {
                late.add(value);
            }
        }
        assertEquals(1, late.size(), late::toString);
    }
}
