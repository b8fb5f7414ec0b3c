package dev.minos.scenario.internal.execute.reuse;

import static dev.minos.testing.Forwarding.assertForwardsEveryMethod;

import org.junit.jupiter.api.Test;

final class ForwardingSystemsTest {
    @Test
    void forwardsEveryMethod() throws ReflectiveOperationException {
        assertForwardsEveryMethod(Systems.class, systems -> new ForwardingSystems(systems) {});
    }
}
