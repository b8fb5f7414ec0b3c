package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.command.Subcommands;
import dev.minos.cli.support.ExitCode;
import dev.minos.scenario.internal.record.MinosVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Wrong usage is answered with one sentence and an exit code, and nothing is started. */
final class MainTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rnu                  | did you mean 'run'?",
                "serach --time 1m     | did you mean 'search'?",
                "cluster dwon         | did you mean 'down'?",
                "run --sed 4          | There is no option '--sed'; did you mean '--seed'?",
                "run --seed soon      | 'soon' is not a long",
                "run helthy           | There is no scenario or suite 'helthy'. Did you mean 'healthy'?",
                "run quick --nodes 0  | --nodes is 0, expected 1 to 15.",
                "run quick --time 5   | --time is '5', expected a time such as 30s or 5m.",
                "run --network best   | There is no network 'best'.",
                "run --clients -1     | --clients is -1, expected at least 1.",
                "run none.yaml        | There is no file none.yaml.",
                "run healthy healthy  | A scenario is named twice.",
                "report /no/such/run  | There is no run /no/such/run.",
                "shrink /no/such/run  | There is no run /no/such/run.",
                "shrink / --trials 0  | --trials is 0, expected 1 to 1000.",
                "replay /no/such/run  | There is no run /no/such/run.",
                "shrink / --time 0s   | --time is '0s', expected a time such as 30s or 5m.",
                "shrink / --time 99999h | --time is '99999h', expected a time such as 30s or 5m.",
                "run --network proxi  | There is no network 'proxi'. Did you mean 'proxy'?",
                "bench testbed --parts quick,slow | --parts is 'quick,slow', expected some of healthy,quick,restart,recording.",
                "bench kv --requests read | expected some of write,linearizable-read,leader-read,local-read.",
                "bench kv --warm-up 3 | --warm-up is '3', expected a time such as 3s.",
                "replay / --times 0   | --times is 0, expected 1 to 1000.",
                "help rnu             | There is no command 'minos rnu'. Did you mean 'run'?",
                "kv help lease grnt   | There is no command 'minos kv lease grnt'. Did you mean 'grant'?",
                "kv put               | Missing parameter: 'KEY'. See 'minos kv put --help'.",
                "kv ptu               | 'ptu' is not expected here; did you mean 'put'?",
                "list fauls           | did you mean 'faults'?",
                "init                 | system or scenario",
                "init system /no/such | There is no directory /no.",
                "replay /             | / is not the directory of a single run.",
            })
    void wrongUsageIsOneSentence(String arguments, String part) {
        assertEquals(ExitCode.USAGE, run(arguments));
        String said = err.toString().strip();
        assertTrue(said.startsWith("minos: "), said);
        assertTrue(said.contains(part), said);
        assertEquals(1, said.lines().count(), said);
        assertFalse(said.contains("Exception"), said);
        assertEquals("", out.toString());
    }

    @Test
    void brokenScenarioFileIsNamedWithItsLine() throws IOException {
        Path file = directory.resolve("mine.yaml");
        Files.writeString(file, "name: mine\nnoods: 3\n");
        assertEquals(ExitCode.UNREADABLE_INPUT, run("run " + file));
        assertEquals(
                "minos: " + file + ":2: Unknown key 'noods'. Did you mean 'nodes'?",
                err.toString().strip());
    }

    @Test
    void listTellsEveryScenarioInASentence() {
        assertEquals(0, run("list"));
        for (String name : List.of("healthy", "isolated-leader", "paused-leader", "kill-leader", "halves")) {
            assertTrue(out.toString().contains(name), out.toString());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "list           | etcd +(not )?installed",
                "list suites    | standard +\\w+.*",
                "list scenarios | swizzle +\\w+ .*",
                "list systems   | rqlite +(not )?installed +rqlited .*",
                "list workloads | mix: +hold, overstay, MODE-read",
                "list faults    | pause \\S+ +yes .*",
            })
    void aListingHasItsRow(String arguments, String row) {
        assertEquals(0, run(arguments));
        assertTrue(out.toString().lines().anyMatch(line -> line.strip().matches(row)), out.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "help                | Usage: minos [-hV] COMMAND",
                "help run            | Usage: minos run ",
                "help kv lease grant | Usage: minos kv lease grant ",
                "kv help lease grant | Usage: minos kv lease grant ",
                "kv lease help grant | Usage: minos kv lease grant ",
                "cluster help        | Usage: minos cluster ",
                "help node           | --election-timeout",
                "node help token     | Usage: minos node token ",
            })
    void helpWorksAtEveryDepth(String arguments, String part) {
        assertEquals(0, run(arguments), err.toString());
        assertTrue(out.toString().contains(part), out.toString());
    }

    @Test
    void aSubcommandPrintsTheVersionOfTheBuild() {
        assertEquals(0, run("kv get --version"), err.toString());
        assertEquals("minos " + MinosVersion.current(), out.toString().strip());
    }

    @Test
    void everyCommandHasHelp() {
        for (String command : List.of("run", "list", "report", "replay", "shrink", "check")) {
            assertEquals(0, run(command + " --help"));
            assertTrue(out.toString().contains("Usage: minos " + command), out.toString());
        }
    }

    @Test
    void theHelpListsEachCommandOnceInItsGroup() {
        assertEquals(0, run("--help"));
        String outline = out.toString()
                .lines()
                .filter(line -> line.matches("  [a-z]+  .*|[A-Z].*:"))
                .map(line -> line.strip().replaceFirst("(  |, as in 'minos ).*", ""))
                .collect(Collectors.joining(" "));
        assertEquals(
                "Test a store run search probe maelstrom list init report serve replay shrink Check a history check"
                        + " Run the store node kv cluster fault Other commands: bench help",
                outline);
    }

    @Test
    void withoutACommandTheCommandsAreListed() {
        assertEquals(ExitCode.USAGE, run(""));
        assertTrue(err.toString().contains("\n  search "), err.toString());
        assertEquals("", out.toString());
    }

    @ParameterizedTest
    @CsvSource({"run, Output, --json", "search, Faults, --without", "check, Reading the file, --format"})
    void aLongHelpHasExamplesAndGroups(String command, String group, String option) {
        assertEquals(0, run(command + " --help"));
        String help = out.toString();
        assertTrue(help.startsWith("Usage: minos " + command + " [OPTIONS]"), help);
        assertTrue(help.contains("Examples:\n  minos " + command + " "), help);
        assertTrue(help.matches("(?s).*\n" + group + ":\n( [^\n]*\n)* +" + option + "[ =].*"), help);
    }

    @Test
    void everyHelpHasItsOptionsOnceAndWrapsOnlyBetweenWords() {
        Subcommands.addAllTo(new CommandLine(new Main())).getSubcommands().forEach((name, command) -> {
            out.getBuffer().setLength(0);
            assertEquals(0, run("help " + name));
            String help = out.toString();
            assertTrue(help.lines().noneMatch(line -> line.matches(" {8}[a-z].*")), help);
            String joined = help.replaceAll("\\s+", " ");
            for (OptionSpec option : command.getCommandSpec().options()) {
                String row = " {2,6}(-\\w, )?(--[\\w-]+, )?" + option.longestName() + "([ =\\[,].*)?";
                assertEquals(
                        option.hidden() ? 0 : 1,
                        help.lines().filter(line -> line.matches(row)).count(),
                        row + help);
                String text = String.join(" ", option.description()).replaceAll("\\s+", " ");
                assertTrue(option.hidden() || text.contains("%") || joined.contains(text), text + help);
            }
        });
    }

    private int run(String line) {
        String[] arguments = line.isBlank() ? new String[0] : line.strip().split("\\s+", -1);
        return Main.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    }
}
