package dev.minos.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Services;
import dev.minos.fault.internal.language.Target;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ServiceTargetTest {
    private final Scope scope = new Scope(List.of("n1", "n2"), () -> "n1", new Random(0));

    @Test
    void onlyItsNameSelectsAService() throws CannotInjectException {
        assertEquals(
                List.of("n2", "service.proxy"), Target.parse("service.proxy,n2").resolve(scope));
        assertEquals(List.of("n1", "n2"), Target.parse("all").resolve(scope));
    }

    @Test
    void anIsolatedServiceIsCutFromEveryNode() throws CannotInjectException {
        assertEquals(
                "[n1>service.dcs, n2>service.dcs, service.dcs>n1, service.dcs>n2]",
                new Isolate(Target.of("service.dcs"))
                        .links(scope, List.of("service.dcs"))
                        .toString());
    }

    @Test
    void anIsolatedNodeLosesTheServicesToo() throws CannotInjectException {
        assertEquals(
                "[n1>n2, n1>service.dcs, n2>n1, service.dcs>n1]",
                new Isolate(Target.of("n1"))
                        .links(scope, List.of("service.dcs"))
                        .toString());
    }

    @Test
    void aServiceMustExistAndHoldsNoMembership() {
        List<String> existing = List.of("service.dcs");

        assertNull(Services.problem(Fault.parse("partition n1 | n2,service.dcs"), existing));
        assertEquals(
                "refers to service.dsc, but the services are service.dcs",
                Services.problem(Fault.parse("kill service.dsc"), existing));
        assertEquals("applies only to nodes", Services.problem(Fault.parse("wipe service.dcs"), existing));
    }
}
