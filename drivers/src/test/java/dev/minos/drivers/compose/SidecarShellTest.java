package dev.minos.drivers.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.ssh.SshConnection.Output;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SidecarShellTest {
    @Test
    void noCommandDisturbsTheNext() throws IOException {
        try (SidecarShell shell = new SidecarShell(List.of("bash"))) {
            assertEquals(new Output(3, "a\nb"), shell.execute("echo 'a'; printf b >&2; exit 3", Commands.PATIENCE));
            assertEquals(new Output(0, ""), shell.execute("cat", Commands.PATIENCE));
            assertEquals(2, shell.execute("echo 'unclosed", Commands.PATIENCE).code());
            assertEquals(new Output(0, "next"), shell.execute("echo next", Commands.PATIENCE));
        }
    }

    @Test
    void aSidecarThatDoesNotStartIsAnErrorWithTheEnginesWords() throws IOException {
        try (SidecarShell shell = new SidecarShell(List.of("echo", "no such container"))) {
            assertEquals(
                    "the sidecar has ended: no such container",
                    assertThrows(IOException.class, () -> shell.execute("true", Commands.PATIENCE))
                            .getMessage());
            assertFalse(shell.isOpen());
        }
    }

    @Test
    void aSidecarThatIsLateIsNotAskedAgain() throws IOException {
        try (SidecarShell shell = new SidecarShell(List.of("sed", "d"))) {
            assertThrows(IOException.class, () -> shell.execute("true", Duration.ofMillis(1)));

            assertEquals(
                    "the sidecar has ended",
                    assertThrows(IOException.class, () -> shell.execute("true", Commands.PATIENCE))
                            .getMessage());
        }
    }
}
