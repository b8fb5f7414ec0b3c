package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.cli.command.Subcommands;
import dev.minos.cli.support.LinuxCommands;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class LinuxCommandsTest {
    /** These use neither /proc, nor a native library, nor a program that only Linux has. */
    private static final String NEED_ONLY_JAVA = """
            check, report, serve, init, init system, init scenario, list, list scenarios, list suites, list systems,
            list workloads, kv, kv get, kv put, kv delete, kv cas, kv list, kv watch, kv txn, kv elect, kv export, kv import,
            kv backup, kv lease, kv lease grant, kv lease keep-alive, kv lease show, kv lease revoke, kv members""";

    @Test
    void everyCommandIsClassified() {
        CommandLine root = Subcommands.addAllTo(new CommandLine(new Main()));
        Set<String> allowed = new TreeSet<>();
        collectAllowed(root, root, allowed);

        assertEquals(
                new TreeSet<>(List.of(NEED_ONLY_JAVA.split(",\\s", -1))),
                allowed,
                "Add a new command here or to LinuxCommands, and to docs/install.md");
    }

    private static void collectAllowed(CommandLine root, CommandLine parent, Set<String> allowed) {
        for (CommandLine command : parent.getSubcommands().values()) {
            String name = command.getCommandSpec().qualifiedName().substring("minos ".length());
            command.getCommandSpec().parser().collectErrors(true); // required arguments are missing
            if (!name.endsWith("help") && LinuxCommands.in(root.parseArgs(name.split(" ", -1))) == null) {
                allowed.add(name);
            }
            collectAllowed(root, command, allowed);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "run --help, false",
        "run --version, false",
        "help run, false",
        "cluster help up, false",
        "cluster --help up, false",
        "node --help, false",
        "node --id n1, true",
        "kv get lock, false",
        "kv lock --help, false",
        "kv --endpoint 127.0.0.1:1 lock name -- ls --help, true",
        "kv elect name value, false",
        "kv elect name value ls, true"
    })
    void argumentsDecideToo(String line, boolean needsLinux) {
        String[] words = line.split(" ", -1);
        CommandLine root = Subcommands.addTo(new CommandLine(new Main()), List.of(words));

        assertEquals(needsLinux, LinuxCommands.in(root.parseArgs(words)) != null);
    }
}
