package dev.minos.drivers.startup;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Exchange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three nodes n1 to n3 respond alike; {@code #} in a body stands for the node's number. */
final class StartupWatchTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', nullValues = "-", textBlock = """
            200 | {"me":"n#","leader":"n2"} | /me | /laeder | - | Did you mean /leader?
            200 | {"me":"n#","raft":{"leader":"n2"}} | /me | /leader | - | Did you mean /raft/leader?
            200 | {"me":"n#","primary":"n2"} | /me | /leader | - | Did you mean /primary?
            200 | {"me":"n#","boss":"n2"} | /me | /leader | - | Did you mean /boss?
            200 | {"node":"7#","leader":"72"} | /nod | /leader | - | Did you mean /node?
            200 | {"leader":"10.0.0.2:80"} | - | /leader | - | ids are n1, n2, n3
            200 | {"leader":false} | - | /leader | - | must point to a name
            200 | {"me":"n#","leader":{"id":"n2"}} | /me | /leader | - | must point to a name
            200 | {"me":"n#","leader":"n2"} | /me | /me | - | do not name the same leader
            200 | {"me":"n#","leader":"n2"} | /leader | /leader | - | Several nodes have the id
            200 | fine | - | /leader | - | not JSON
            200 | {"ready":true} | - | - | /raedy=true | Did you mean /ready?
            200 | {"ready":true} | - | - | /ready=yes | expects 'yes'
            200 | {"state":"UP"} | - | - | /state=up | expects 'up'
            404 | Cannot GET /leader | - | - | - | HTTP 404 Cannot GET
            401 | token missing | - | - | - | method, path and headers
            204 | `` | - | - | - | HTTP 204
            """)
    void aResponseThatCannotFitEndsTheWait(
            int status, String body, @Nullable String id, @Nullable String leader, @Nullable String where, String shown)
            throws DescriptionMismatchException {
        StartupWatch watch = watch(id, leader, where);
        List<StatusResponse> responses = responses(status, body, id);
        watch.check(responses, 0);
        String message = String.valueOf(
                assertThrows(DescriptionMismatchException.class, () -> watch.check(responses, seconds(10)))
                        .getMessage());
        assertTrue(message.startsWith("s.yaml:") && message.contains(shown), message);
        assertTrue(message.contains("GET http://n1:80/leader"), message);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', nullValues = "-", textBlock = """
            200 | {"me":"n#"} | /me | /leader | -
            200 | {"header":{"me":"7#"},"term":"3"} | /header/me | /leader | -
            200 | {"me":"n#","leader":null,"votedFor":"n1"} | /me | /leader | -
            200 | {"me":"n#","is_leader":false,"peers":["n1","n2"]} | /me | /leader | -
            200 | {"me":"n#","leader":""} | /me | /leader | -
            200 | {"me":"#","leader":0} | /me | /leader | -
            200 | {"me":"#","leader":-1} | /me | /leader | -
            200 | {"leader":"None"} | - | /leader | -
            200 | {"leader":"pending","state":"pending"} | - | /leader | -
            200 | `""` | - | `` | -
            200 | starting | - | /leader | -
            200 | {"ready":false} | - | - | /ready=true
            200 | {"state":"unready"} | - | - | /state=ready
            200 | {} | - | - | /ready=true
            503 | busy | - | - | -
            404 | no leader yet | - | - | -
            0 | connection refused | - | - | -
            """)
    void aSlowElectionIsWaitedForAndExplained(
            int status, String body, @Nullable String id, @Nullable String leader, @Nullable String where) {
        StartupWatch watch = watch(id, leader, where);
        List<StatusResponse> responses = responses(status, body, id);
        assertDoesNotThrow(() -> watch.check(responses, 0));
        assertDoesNotThrow(() -> watch.check(responses, seconds(59)));
        String text = watch.explain(responses);
        assertTrue(text.contains("GET http://n1:80/leader") && text.contains(body.replace("#", "1")), text);
    }

    @Test
    void oneNodeThatMayStillBeStartingRestartsTheGracePeriod() throws DescriptionMismatchException {
        StartupWatch watch = watch(null, null, null);
        List<StatusResponse> wrong = responses(404, "", null);
        watch.check(wrong, 0);
        watch.check(List.of(wrong.get(0), responses(0, "timeout", null).get(1)), seconds(11));
        watch.check(wrong, seconds(12));
        assertThrows(DescriptionMismatchException.class, () -> watch.check(wrong, seconds(22)));
    }

    @Test
    void aReadyClusterNeedsNoExplanation() {
        assertEquals(
                "", watch("/me", "/leader", null).explain(responses(200, "{\"me\":\"n#\",\"leader\":\"n2\"}", "/me")));
    }

    @ParameterizedTest
    @CsvSource({"0, 200", "0, 503", "500, 200"})
    void theFileIsNotBlamedForOneNodeIfOthersAnswer(int own, int others) {
        List<StatusResponse> responses = List.of(
                responses(others, "busy", null).get(0),
                responses(own, "timeout", null).get(1));

        String explanation = watch(null, null, null).explain(responses);

        assertTrue(explanation.contains("http://n2:80") && !explanation.contains("s.yaml"), explanation);
    }

    private static StartupWatch watch(@Nullable String id, @Nullable String leader, @Nullable String where) {
        Map<String, String> conditions =
                where == null ? Map.of() : Map.of(where.split("=", -1)[0], where.split("=", -1)[1]);
        return new StartupWatch(new StatusRules(conditions, id, leader, Map.of(StatusRules.REQUEST, "s.yaml:4")));
    }

    private static List<StatusResponse> responses(int status, String body, @Nullable String id) {
        return Stream.of("1", "2", "3")
                .map(number -> {
                    String own = body.replace("#", number);
                    JsonNode json = json(own);
                    return new StatusResponse(
                            "n" + number,
                            "GET http://n" + number + ":80/leader",
                            new Exchange.Response(status, own),
                            json,
                            id == null ? "n" + number : json.at(id).textValue());
                })
                .toList();
    }

    private static JsonNode json(String body) {
        try {
            return new ObjectMapper().readTree(body);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    private static long seconds(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
