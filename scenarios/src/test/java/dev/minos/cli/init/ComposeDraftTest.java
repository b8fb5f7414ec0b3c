package dev.minos.cli.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.ComposedSystem;
import dev.minos.drivers.ShippedSystems;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ComposeDraftTest {
    static Stream<String> systems() {
        return ShippedSystems.all().stream()
                .filter(system -> system.text().contains("\ncompose:"))
                .map(SystemDescription::name);
    }

    @ParameterizedTest
    @MethodSource("systems")
    void aDraftKeepsTheProtocolAndLeavesTheNodesToCompose(String name, @TempDir Path directory) throws IOException {
        SystemDescription shipped = ShippedSystems.named(name).orElseThrow();
        String text = ComposeDraft.fromShipped(shipped, "['db:1']").replace("@NAME@", "mine");

        SystemDescription draft = SystemFile.read(Files.writeString(directory.resolve("mine.yaml"), text));

        assertTrue(draft.needsCompose());
        assertEquals(shipped.readModes(), draft.readModes());
        assertEquals(shipped.capabilities(), draft.capabilities());
        assertEquals(List.of("db:1"), ComposedSystem.store(draft, List.of()).nodes());
        assertEquals(
                ComposedSystem.store(shipped, List.of()).ports(),
                ComposedSystem.store(draft, List.of()).ports());
    }
}
