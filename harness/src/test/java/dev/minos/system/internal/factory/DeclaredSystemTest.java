package dev.minos.system.internal.factory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.system.SystemUnderTest;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

final class DeclaredSystemTest {
    /** A default method that is not forwarded would hide the wrapped system's own. */
    @Test
    void forwardsEveryMethod() throws NoSuchMethodException {
        for (Method method : SystemUnderTest.class.getMethods()) {
            Method own = DeclaredSystem.class.getMethod(method.getName(), method.getParameterTypes());
            assertEquals(DeclaredSystem.class, own.getDeclaringClass(), method.toString());
        }
    }
}
