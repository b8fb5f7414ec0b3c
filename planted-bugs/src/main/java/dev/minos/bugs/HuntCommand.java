package dev.minos.bugs;

import dev.minos.bugs.search.EvidenceCommand;
import dev.minos.cli.support.CommandLogging;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code planted-bugs/hunt}: hunts the bugs of the catalogue, or runs healthy nodes through the same scenarios. */
@Command(
        name = "hunt",
        subcommands = EvidenceCommand.class,
        mixinStandardHelpOptions = true,
        description = "Plant each bug in the nodes and run the scenario that must catch it. Exit code:"
                + " 0 if every bug was caught (with --healthy: if no run found a violation), otherwise 1.")
public final class HuntCommand implements Callable<Integer> {
    private static final int ALL_GOOD = 0;
    private static final int ESCAPED = 1;
    private static final int FAILED = 3;
    private static final int USAGE = 64;

    @Parameters(paramLabel = "BUG", arity = "0..*", description = "Bug names, such as StaleRead. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed of the first run of each hunt; later runs increment it. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(
            names = "--healthy",
            paramLabel = "N",
            description = "Run each hunt's scenario N times without a planted bug; no run may find a violation.")
    private int healthy;

    @Option(names = "--table", paramLabel = "FILE", description = "Write the table of results into this file.")
    private @Nullable Path table;

    @Option(
            names = "--recorded",
            description = "Report the results of earlier hunts in --out without running anything.")
    private boolean recorded;

    @Option(names = "--list", description = "List the planted bugs.")
    private boolean list;

    @Option(names = "--out", paramLabel = "DIR", description = "Directory for the runs. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("runs/hunts");

    private final PrintWriter people = new PrintWriter(System.out, true, StandardCharsets.UTF_8);

    /** Exits with the code that the description gives; 64 for an unknown name. */
    public static void main(String[] arguments) {
        CommandLogging.install();
        CommandLine line = new CommandLine(new HuntCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((wrong, unused) -> {
                    System.err.println("hunt: " + wrong.getMessage());
                    return USAGE;
                })
                .setExecutionExceptionHandler((failure, unused, unusedToo) -> {
                    System.err.println("hunt: " + failure.getMessage());
                    return FAILED;
                });
        System.exit(line.execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<PlantedBug> bugs = new ArrayList<>();
        for (String name : names) {
            PlantedBug bug = named(name);
            if (bug == null) {
                System.err.println("hunt: There is no bug '" + name + "'; --list names all of them.");
                return USAGE;
            }
            bugs.add(bug);
        }
        List<PlantedBug> wanted = names.isEmpty() ? Bugs.all() : bugs;
        if (list) {
            wanted.forEach(bug -> people.printf("%-24s %s.%n", bug.getClass().getSimpleName(), bug.sentence()));
            return ALL_GOOD;
        }
        Hunter hunter = new Hunter(out.toAbsolutePath());
        return healthy > 0 ? healthy(hunter, wanted) : hunt(hunter, wanted);
    }

    private static @Nullable PlantedBug named(String name) {
        return Bugs.all().stream()
                .filter(bug -> bug.getClass().getSimpleName().equals(name))
                .findFirst()
                .orElse(null);
    }

    private int hunt(Hunter hunter, List<PlantedBug> wanted) throws IOException, InterruptedException {
        List<Hunted> hunts = new ArrayList<>();
        for (PlantedBug bug : wanted) {
            hunts.add(recorded ? Hunted.recorded(bug, hunter) : Hunted.of(bug, hunter, seed, this::tell));
        }
        long caught = hunts.stream().filter(Hunted::caught).count();
        people.println(caught + " of " + hunts.size() + " bugs caught");
        if (table != null) {
            Table.write(table, hunts);
        }
        return caught == hunts.size() ? ALL_GOOD : ESCAPED;
    }

    private void tell(PlantedBug bug, Hunter.Trial trial) {
        boolean caught = trial.caught(bug.hunt());
        people.printf(
                "%-24s %s seed %d, exit %d: %s%n",
                bug.getClass().getSimpleName(),
                caught ? "caught " : "escaped",
                trial.seed(),
                trial.exit(),
                trial.finding(bug.hunt()));
    }

    /** Each scenario with each kind of clients once; two bugs may be caught by the same. */
    private int healthy(Hunter hunter, List<PlantedBug> wanted) throws IOException, InterruptedException {
        Map<String, Hunt> hunts = new LinkedHashMap<>();
        wanted.forEach(bug -> hunts.putIfAbsent(
                bug.hunt().scenario() + " " + bug.hunt().manner().getClass().getSimpleName(), bug.hunt()));
        int alarms = 0;
        for (Map.Entry<String, Hunt> each : hunts.entrySet()) {
            for (int run = 0; run < healthy; run++) {
                Hunter.Trial trial = hunter.once(
                        each.getValue(), each.getValue().manner().getClass().getName(), seed + run);
                alarms += trial.asExpected() ? 0 : 1;
                people.printf(
                        "%-24s %s seed %d, exit %d: %s%n",
                        each.getKey(),
                        trial.asExpected() ? "healthy" : "ALARM  ",
                        trial.seed(),
                        trial.exit(),
                        trial.sentence());
            }
        }
        people.println(alarms + " of " + hunts.size() * healthy + " runs without a planted bug were not as expected");
        return alarms == 0 ? ALL_GOOD : ESCAPED;
    }
}
