package dev.minos.cli.check;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Doubt;
import dev.minos.checker.Engine;
import dev.minos.checker.NilRead;
import dev.minos.checker.internal.interpret.InitialOption;
import dev.minos.checker.internal.interpret.ModelChoice;
import dev.minos.checker.internal.interpret.ModelNames;
import dev.minos.checker.internal.normal.FailedCas;
import dev.minos.checker.txn.Bank;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.cli.check.HistoryJudge.Depth;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.Terminal;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.cli.support.UsageException;
import dev.minos.history.Format;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.scenario.internal.judge.mode.AnomalyText;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code minos check}: checks recorded histories, from Minos and from other tools. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Check recorded histories for linearizability or transaction isolation.",
        abbreviateSynopsis = true,
        footer = {
            "",
            "Examples:",
            "  minos check history.edn",
            "  minos check --report report.html --measure history.jsonl",
            "  minos check --model list-append --consistency serializable history.edn",
            "  minos check --mode default --max-staleness 2s runs/latest",
            "",
            "Exit codes: 0 linearizable, or as the run expected; 1 violated; 2 unknown; 3 the",
            "run's testbed failed; 64 usage error; 65 unreadable input."
        })
public final class CheckCommand implements Callable<Integer> {
    private static final int FILES_NAMED = 20;
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            description =
                    "A history, a directory with histories, or - for standard input (docs/reference/history-format.md).")
    private List<Path> paths = List.of();

    @Option(
            names = "--model",
            paramLabel = "M",
            description = "A built-in model or your own class (docs/guides/check-a-history.md). Default: recognized.")
    private @Nullable String model;

    @Option(
            names = "--consistency",
            paramLabel = "LEVEL",
            split = ",",
            description = "Isolation levels, by Elle's names. Default: the strongest.")
    private List<String> consistency = new ArrayList<>();

    @Option(names = "--total", paramLabel = "N", description = "Sum of a bank's balances. Default: as the reads show.")
    private @Nullable Long total;

    @Option(names = "--negative-balances", description = "Allow negative balances in a bank.")
    private boolean negativeBalances;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "Initial value as JSON, or an object of values by key.")
    private @Nullable String initial;

    @Option(
            names = "--nil-read",
            paramLabel = "absent|any",
            description = "Meaning of a read of nil. Default: ${DEFAULT-VALUE}.")
    private String nilRead = "absent";

    @Option(
            names = "--ignore-doubt",
            paramLabel = "NAME",
            split = ",",
            description = "Keep the verdict despite this doubt.")
    private List<String> ignoredDoubts = new ArrayList<>();

    @Option(names = "--fail-on-vacuous", description = "Exit 2 if nothing was observed (default).")
    private boolean failOnVacuous;

    @Option(names = "--independent", description = "Read values as Jepsen's [key value] tuples.")
    private boolean independent;

    @Option(names = "--single-key", description = "Ignore keys: all operations are on one object.")
    private boolean singleKey;

    @Option(names = "--mode", paramLabel = "M", description = "Read mode to check. Default: each separately.")
    private @Nullable String mode;

    @Option(names = "--max-staleness", paramLabel = "TIME", description = "Allow reads of registers to be so stale.")
    private @Nullable String maxStaleness;

    @Option(names = "--time-unit", paramLabel = "ns|us|ms|s", description = "Unit of times that are bare numbers.")
    private @Nullable String timeUnit;

    @Option(
            names = "--engine",
            paramLabel = "E",
            description = "auto (default), zones, versions, search, knossos, both or all.")
    private String engine = "auto";

    @Option(names = "--format", paramLabel = "F", description = "File format. Default: detected.")
    private String format = "auto";

    @Option(
            names = "--field",
            paramLabel = "MEANING=FIELD",
            split = ",",
            description = "Meaning of a field, such as key=tenant+id or absent=status:404.")
    private List<String> fields = new ArrayList<>();

    @Option(names = "--join", description = "Check all files as one history, by their times.")
    private boolean join;

    @Option(
            names = "--failed-cas",
            paramLabel = "observe|ignore",
            description = "Count all failed CAS as mismatches, or none.")
    private @Nullable String failedCas;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Time limit for each verdict. Default: ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Option(names = "--exhaustive", description = "Decide all keys, also after a violation.")
    private boolean exhaustive;

    @Option(names = "--measure", description = "Measure staleness and weaker guarantees too.")
    private boolean measure;

    @Option(names = "--witness", description = "Print a linearization of each key.")
    private boolean witness;

    @Option(names = "--json", description = "Print one JSON object per file.")
    private boolean json;

    @Option(names = "--report", paramLabel = "FILE.html", description = "Write the results as one HTML page.")
    private @Nullable Path report;

    @Option(
            names = "--bench",
            paramLabel = "N",
            arity = "0..1",
            fallbackValue = "5",
            defaultValue = "0",
            description = "Time the check N times (default 5).")
    private int bench;

    @Option(names = "--peer", paramLabel = "COMMAND", description = "Another checker for --bench, with {file}.")
    private @Nullable String peer;

    @Override
    public Integer call() throws IOException {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        return check(line.getOut(), line.getErr());
    }

    /** Runs the command without options, which needs no parser. */
    public static int withDefaults(List<Path> paths, PrintWriter out, PrintWriter err) throws IOException {
        CheckCommand command = new CheckCommand();
        command.paths = paths;
        return command.check(out, err);
    }

    private int check(PrintWriter out, PrintWriter err) throws IOException {
        boolean showsProgress =
                !json && bench == 0 && Terminal.standardOutput(out).rewritable();
        try (CheckProgress progress = showsProgress ? CheckProgress.on(out) : CheckProgress.none()) {
            HistoryJudge judge = judge(progress);
            List<Path> left = new ArrayList<>();
            List<Path> files = files(left);
            if (join && (bench > 0 || !files.stream().allMatch(Files::isRegularFile))) {
                throw usage("--join needs regular files, and excludes --bench.");
            }
            if (bench > 0) {
                return bench(judge, files, out);
            }
            if (peer != null) {
                throw usage("--peer needs --bench.");
            }
            CheckSession.Output output = new CheckSession.Output(out, err, json, witness, typed());
            List<String> skipped = StoredCommands.skipped(paths, files);
            CheckReport page = report == null ? null : new CheckReport(report, files, skipped);
            CheckSession session = new CheckSession(judge, output, page);
            int code = join
                    ? session.runJoined(
                            files.stream().map(Path::normalize).distinct().toList())
                    : session.run(files, StoredCommands.results(paths, files));
            skipped.forEach((json ? err : out)::println);
            left.removeAll(files);
            if (!left.isEmpty()) {
                String names = AnomalyText.first(left.stream(), FILES_NAMED);
                (json ? err : out)
                        .println("warning: not joined, since they are not named like the histories: " + names);
            }
            return code;
        }
    }

    /** Returns the arguments of {@code minos}, as they were typed. */
    private List<String> typed() {
        return spec == null
                ? Stream.concat(Stream.of("check"), paths.stream().map(Path::toString))
                        .toList()
                : spec.root().commandLine().getParseResult().originalArgs();
    }

    private int bench(HistoryJudge judge, List<Path> files, PrintWriter out) throws IOException {
        if (!consistency.isEmpty()
                || maxStaleness != null
                || (model != null && TransactionChoice.MODELS.contains(model))) {
            throw usage("--bench times only checks of linearizability.");
        }
        if (report != null) {
            throw usage("--report and --bench exclude each other.");
        }
        try {
            new CheckBench(judge, bench, peer == null ? null : new PeerCommand(peer), timeout(), out).run(files);
            return ExitCode.AS_EXPECTED;
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    private HistoryJudge judge(CheckProgress progress) {
        try {
            ReadOptions reading =
                    new ReadOptions(null, ReadOptions.Keys.NONE, timeUnit == null ? null : unit(timeUnit));
            reading = format.equals("auto") ? reading : reading.as(Format.of(format));
            if (independent && singleKey) {
                throw new IllegalArgumentException("--independent and --single-key exclude each other.");
            }
            reading = independent ? reading.independent() : singleKey ? reading.singleKey() : reading;
            requireKnownModel();
            for (String field : fields) {
                FieldRule.parse(field);
            }
            CheckOptions options = CheckOptions.defaults()
                    .withEngine(Engine.named(engine))
                    .withFailedCas(failedCas())
                    .ignoring(ignoredDoubts.stream()
                            .map(Doubt.Kind::named)
                            .filter(kind -> !failOnVacuous || kind != Doubt.Kind.NOTHING_OBSERVED)
                            .toArray(Doubt.Kind[]::new))
                    .withTimeout(timeout())
                    .withGracePeriod(exhaustive || measure ? null : GRACE_PERIOD);
            return new HistoryJudge(
                    reading,
                    fields,
                    new ModelChoice(model, initial == null ? null : InitialOption.parse(initial), nilRead()),
                    new TransactionChoice(
                            consistency.stream().map(IsolationLevel::named).toList(),
                            new Bank.Options(total, negativeBalances)),
                    options,
                    mode,
                    maxStaleness(),
                    measure ? Depth.MEASURES : Depth.VERDICT,
                    progress);
        } catch (IllegalArgumentException | UsageException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    private void requireKnownModel() {
        if (model == null || TransactionChoice.MODELS.contains(model)) {
            return;
        }
        ModelNames.resolve(model, " (for transactions: " + String.join(", ", TransactionChoice.MODELS) + ")");
    }

    private static TimeUnit unit(String name) {
        return switch (name) {
            case "ns" -> TimeUnit.NANOSECONDS;
            case "us" -> TimeUnit.MICROSECONDS;
            case "ms" -> TimeUnit.MILLISECONDS;
            case "s" -> TimeUnit.SECONDS;
            default -> throw new IllegalArgumentException("--time-unit is '" + name + "', expected ns, us, ms or s.");
        };
    }

    private NilRead nilRead() {
        return switch (nilRead) {
            case "absent" -> NilRead.ABSENT;
            case "any" -> NilRead.ANY;
            default -> throw new IllegalArgumentException("--nil-read is '" + nilRead + "', expected absent or any.");
        };
    }

    /** @param left receives the files of directories that are not joined */
    private List<Path> files(List<Path> left) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : paths) {
            if (path.toString().isEmpty()) {
                throw usage("The path is empty; name a history or a directory.");
            }
            if (path.equals(HistoryFiles.STANDARD_INPUT)) {
                if (bench > 0 || files.contains(path)) {
                    throw usage("Standard input can be read only once; save the history in a file.");
                }
            } else if (!Files.exists(path)) {
                throw usage("There is no file " + path + ".");
            }
            if (!join && bench == 0 && StoredCommands.isSearch(path)) {
                continue;
            }
            List<Path> found = found(path);
            if (found.isEmpty()) {
                throw usage("There is no history in " + path + ".");
            }
            HistoryFiles.Clients clients =
                    join ? HistoryFiles.Clients.in(path, found) : new HistoryFiles.Clients(found, List.of());
            files.addAll(clients.files());
            left.addAll(clients.others());
        }
        return files;
    }

    private static List<Path> found(Path path) {
        try {
            return HistoryFiles.in(path);
        } catch (IOException e) {
            throw new UnreadableInputException("cannot look for histories in " + path + ": " + e);
        }
    }

    private FailedCas failedCas() {
        if (failedCas == null) {
            return FailedCas.MISMATCH;
        }
        return switch (failedCas) {
            case "observe" -> FailedCas.OBSERVE;
            case "ignore" -> FailedCas.IGNORE;
            default ->
                throw new IllegalArgumentException("--failed-cas is '" + failedCas + "', expected observe or ignore.");
        };
    }

    private @Nullable Duration maxStaleness() {
        Duration bound = maxStaleness == null ? null : YamlMap.parseDuration(maxStaleness);
        if (maxStaleness != null && bound == null) {
            throw new IllegalArgumentException(
                    "--max-staleness is '" + maxStaleness + "', expected a time such as 500ms or 3s.");
        }
        return bound;
    }

    private Duration timeout() {
        return OptionValues.duration("--timeout", timeout);
    }

    private RuntimeException usage(String sentence) {
        return spec == null
                ? new UsageException(sentence + " See 'minos check --help'.")
                : new ParameterException(spec.commandLine(), sentence);
    }
}
