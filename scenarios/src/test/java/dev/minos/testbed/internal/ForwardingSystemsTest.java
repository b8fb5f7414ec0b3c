package dev.minos.testbed.internal;

import static dev.minos.testing.Forwarding.assertForwardsEveryMethod;

import dev.minos.scenario.ScenarioRun;
import dev.minos.scenario.internal.reuse.ForwardingSystems;
import org.junit.jupiter.api.Test;

final class ForwardingSystemsTest {
    @Test
    void forwardsEveryMethod() throws ReflectiveOperationException {
        assertForwardsEveryMethod(ScenarioRun.Systems.class, systems -> new ForwardingSystems(systems) {});
    }
}
