package dev.minos.drivers.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RequestNumbersTest {
    private static final Request WRITE = new Request.Write("k", "v");

    @Test
    void copiesHaveTheSameNumbersOnAnyConnection() {
        Map<String, String> first = new RequestNumbers().next(new Request.Once(WRITE, "s2-c:7"));
        Map<String, String> next = new RequestNumbers().next(new Request.Once(WRITE, "s2-c:8"));
        Map<String, String> other = new RequestNumbers().next(new Request.Once(WRITE, "s3-c:7"));

        assertEquals(first, new RequestNumbers().next(new Request.Once(WRITE, "s2-c:7")));
        assertEquals(List.of(first.get("client-id"), "8"), List.of(next.get("client-id"), next.get("sequence")));
        assertNotEquals(first.get("client-id"), other.get("client-id"));
        assertEquals(
                3,
                Stream.of(first, next, other)
                        .map(one -> one.get("request-id"))
                        .distinct()
                        .count());
    }

    @Test
    void aClientsWritesHaveNoGapsAndNoneFollowsAnUndecidedOne() {
        RequestNumbers numbers = new RequestNumbers();
        Map<String, String> first = numbers.next(WRITE);
        numbers.ended(WRITE, Reply.ok(null, -1, "n1"));
        assertNotEquals(
                first.get("client-id"), numbers.next(new Request.Read("k", "m")).get("client-id"));
        Map<String, String> second = numbers.next(WRITE);
        numbers.ended(WRITE, Reply.info("timeout", null));
        Map<String, String> third = numbers.next(WRITE);

        assertEquals(
                List.of("1", "2", "1"),
                Stream.of(first, second, third).map(one -> one.get("sequence")).toList());
        assertEquals(first.get("client-id"), second.get("client-id"));
        assertNotEquals(first.get("client-id"), third.get("client-id"));
    }
}
