package dev.minos.scenario.internal.execute.reuse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.testing.harness.FakeSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SpreadKeysTest {
    @Test
    void tenRegistersReachEveryQuarterOfTheAlphabetAndOtherKeysStay() {
        List<String> stored = new ArrayList<>();
        SystemUnderTest store = FakeSystem.replying(1, (node, request) -> {
                    stored.add(request.key());
                    return Reply.ok(null, -1, node);
                })
                .declaring(Set.of(Capability.SHARDED));
        try (SystemClient client =
                new KeySpace(2, false).of(SpreadKeys.of(store).client("n1", Duration.ZERO))) {
            client.execute(new Request.Delete("set/1"));
            IntStream.range(0, 10).forEach(key -> client.execute(new Request.Delete("k" + key)));
        }
        assertEquals("s2-set/1", stored.remove(0));
        assertEquals(
                4,
                stored.stream()
                        .map(key -> Character.digit(key.charAt(0), 36) / 9)
                        .distinct()
                        .count(),
                stored.toString());
    }
}
