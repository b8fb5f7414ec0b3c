package dev.minos.drivers.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.DescribedSystem;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.support.Builds;
import dev.minos.system.Rig;
import dev.minos.system.described.SystemFile;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each way to start a node meets each way to restart it. The programs write their version into a file. */
final class SecondBuildIT {
    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void install() throws IOException {
        for (String version : List.of("1", "2")) {
            Path bin = Files.createDirectory(directory.resolve("v" + version));
            for (String name : List.of("store", "side", "setup")) {
                String script = "#!/bin/sh\ntouch data/used; printf " + version + " >> " + name + ".ran\n"
                        + (name.equals("setup") ? "" : "sleep 600 & trap 'kill $!; wait; exit' TERM; wait\n");
                assertTrue(Files.writeString(bin.resolve(name), script).toFile().setExecutable(true));
            }
        }
    }

    private DescribedSystem system(String keys, String upgrade, String build, String onRestart) throws IOException {
        String text = keys.replace("; ", "\n") + "\nready: [test, -f, '{home}/store.ran']\nupgrade: {" + upgrade + "}";
        return new DescribedSystem(
                SystemFile.parse("mine.yaml", LaunchKeysTest.BASE + text.replace("@", directory.toString())),
                2,
                directory,
                Map.of("upgrade-to", directory.resolve(build).toString(), Builds.ON_RESTART, onRestart),
                1,
                Rig.plain());
    }

    private static void inject(DescribedSystem system, String fault) throws Exception {
        Effect effect = Fault.parse(fault).on(system);
        effect.install();
        assertTrue(effect.installed().proven(), fault);
        effect.undo();
        assertTrue(effect.undone().proven(), fault);
    }

    private void awaitStarts(String program, String versions) {
        Path file = directory.resolve(program + ".ran");
        Await.until(
                program + " has run as " + versions,
                () -> Files.exists(file) && Files.readString(file).equals(versions));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            command: [@/v1/store]                                             | v2/store |
            command: [store]; path: [@/v1]; user: nobody                      | v2       |
            command: [sh, -c, exec store]; program: store; path: [@/v1]       | v2/store |
            command: [sh, @/v1/store]                                         | v2       | replaces: @/v1
            command: [sh, -c, exec $STORE]; environment: {STORE: @/v1/store}  | v2/store | replaces: @/v1/store
            """)
    void aNodeKeepsItsBuild(String keys, String build, String more) throws Exception {
        try (DescribedSystem system = system(keys, "downgrade: true, " + Objects.toString(more, ""), build, "false")) {
            system.start(Duration.ofSeconds(30));
            int starts = 1;
            for (String fault : List.of("upgrade n1", "kill all", "wipe n1", "downgrade n1", "restart n1")) {
                inject(system, fault);
                awaitStarts("n1/store", "122211".substring(0, ++starts));
            }
            awaitStarts("n2/store", "11");
            assertEquals(List.of(), system.crashes());
        }
    }

    @Test
    void anyRestartUpgradesAllProgramsUnlessTheScenarioSaysOtherwise() throws Exception {
        String keys = "command: [store]; path: [@/v1]; processes: {side: [side]}; init: [setup]";
        try (DescribedSystem system = system(keys, "", "v2", "true")) {
            system.start(Duration.ofSeconds(30));
            awaitStarts("n1/side", "1");
            Builds builds = Objects.requireNonNull(system.builds());
            assertTrue(builds.neverRan());
            inject(system, "wipe n1");
            List.of("n1/store", "n1/side", "n1/setup").forEach(program -> awaitStarts(program, "12"));
            assertFalse(builds.neverRan());
            assertEquals(
                    "the store allows no downgrade", Fault.parse("downgrade n1").obstacle(system));
        }
    }

    @Test
    @TakesLong
    void aScriptThatIgnoresTheSecondBuildFailsTheFault() throws Exception {
        try (DescribedSystem system = system("command: [sh, -c, exec @/v1/store]; program: store", "", "v2", "false")) {
            system.start(Duration.ofSeconds(30));
            assertEquals(
                    "the processes of n1 do not run the second build",
                    assertThrows(IOException.class, () -> inject(system, "upgrade n1"))
                            .getMessage());
            assertTrue(Objects.requireNonNull(system.builds()).neverRan());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            command: [@/v1/store]          | v3       | does not exist
            command: [@/v1/store]          | .        | has no executable
            command: [store]; path: [@/v1] | v1       | is the one that the nodes start with
            command: [sh, -c, store]       | v2/store | under 'program'
            """)
    void aBuildThatWouldTestNothingIsRefused(String keys, String build, String reason) {
        String message = String.valueOf(assertThrows(IOException.class, () -> system(keys, "", build, "false"))
                .getMessage());
        assertTrue(message.contains(reason), message);
    }
}
