package dev.minos.system.internal.spi;

import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import java.util.List;

/** A system with several ways to write, whose lost writes are counted separately. Its clients accept {@link Write}. */
public interface WriteModes {
    /** In the order of their declaration. */
    List<Mode> writeModes();

    /** Empty for a system without write modes. */
    static List<Mode> of(SystemUnderTest system) {
        return ForwardingSystem.find(system, WriteModes.class)
                .map(WriteModes::writeModes)
                .orElse(List.of());
    }

    /** @param durable whether the store promises never to lose a write that it acknowledged in this mode */
    record Mode(String name, boolean durable) {}

    /** A write in the mode of this name. */
    record Write(String key, String value, String writeMode) implements Request {
        /** The same write without its mode. */
        public Request.Write plain() {
            return new Request.Write(key, value);
        }

        @Override
        public String f() {
            return "write";
        }

        @Override
        public Object argument() {
            return value;
        }
    }
}
