package dev.minos.testbed;

import static dev.minos.testing.Forwarding.assertForwardsEveryMethod;

import dev.minos.scenario.internal.reuse.ForwardingSystems;
import dev.minos.scenario.internal.reuse.Systems;
import org.junit.jupiter.api.Test;

final class ForwardingSystemsTest {
    @Test
    void forwardsEveryMethod() throws ReflectiveOperationException {
        assertForwardsEveryMethod(Systems.class, systems -> new ForwardingSystems(systems) {});
    }
}
