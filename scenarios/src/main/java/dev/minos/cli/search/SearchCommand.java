package dev.minos.cli.search;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.cli.run.ComposeOptions;
import dev.minos.cli.run.MaelstromCommand;
import dev.minos.cli.run.Relaunch;
import dev.minos.cli.support.HoldToOption;
import dev.minos.cli.support.Interruption;
import dev.minos.cli.support.Narration;
import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.maelstrom.NodeProgram;
import dev.minos.scenario.Scenario;
import dev.minos.search.Scope;
import dev.minos.search.Search;
import dev.minos.search.SearchedSystem;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.Journal;
import dev.minos.search.finding.KnownFindings;
import dev.minos.search.finding.SearchDirectory;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.FaultFamily;
import dev.minos.search.generate.FaultTemplate;
import dev.minos.search.generate.WorkloadSource;
import dev.minos.testbed.Clusters;
import dev.minos.testbed.Links;
import dev.minos.testbed.Place;
import dev.minos.testbed.Places;
import dev.minos.testbed.SearchedPlace;
import dev.minos.testbed.Testbed;
import dev.minos.testbed.UpgradeOptions;
import dev.minos.testbed.builtin.Catalogue;
import dev.minos.yaml.internal.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code minos search}. */
@Command(
        name = "search",
        mixinStandardHelpOptions = true,
        description = "Search for bugs with short random episodes of faults, and reproduce what is found.",
        sortOptions = false,
        abbreviateSynopsis = true,
        footer = {
            "",
            "Examples:",
            "  minos search --system etcd --time 5m",
            "  minos search --system store.yaml --faults partition,kill",
            "  minos search --bin ./node.py -w lin-kv",
            "",
            "Exit codes: 0 passed; 1 failed; 2 unknown; 3 the testbed failed; 64 wrong usage; 65 bad input."
        })
public final class SearchCommand implements Callable<Integer> {
    private static final Pattern SHARD = Pattern.compile("([1-9]\\d{0,5})/([1-9]\\d{0,5})");
    private static final Duration LONGEST = Duration.ofDays(365);
    private static final int MAX_NODES = 25;
    private static final int MAX_JOBS = 256;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--system",
            paramLabel = "SYSTEM",
            description = "System file, shipped system or class. Default: minos, or that of --compose.")
    private String system = Places.MINOS;

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Mixin
    private HoldToOption holdTo = new HoldToOption();

    @Option(names = "--hosts", paramLabel = "FILE", description = "Start the nodes on these hosts, over SSH.")
    private @Nullable Path hosts;

    @Option(
            names = "--bin",
            paramLabel = "PROGRAM",
            description = "A Maelstrom node program. It takes that command's options, and arguments after --.")
    private @Nullable Path bin;

    @Option(
            names = "--time",
            paramLabel = "10m",
            description = "Duration, without the last final checks and replays. Default: 10m.")
    private String time = "10m";

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            split = ",",
            description = "Only these workloads, or scenario files' clients. Default: all, or lin-kv with --bin.")
    private List<String> workloads = new ArrayList<>();

    @Mixin
    private FaultOptions faults = new FaultOptions();

    @Option(
            names = {"--nodes", "--node-count"},
            paramLabel = "N",
            description = "Number of nodes. Default: mostly 3, sometimes 5 or 1.")
    private @Nullable Integer nodes;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed.")
    private @Nullable Long seed;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Be part I of N searches, which 'minos report' merges. Default: 1/1.")
    private String shard = "1/1";

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Clusters that run at once. Default: as many as the machine has room for.")
    private @Nullable Integer jobs;

    @Option(
            names = "--known",
            paramLabel = "FILE",
            description = "Known findings, which do not fail the search. Default: none.")
    private @Nullable Path known;

    @Option(
            names = "--store-build",
            paramLabel = "TEXT",
            description = "The store's version or commit, for the page and to continue a sweep. Default: none.")
    private String storeBuild = "";

    @Option(names = "--stop-at-violation", description = "End the search with its first new finding.")
    private boolean stopAtViolation;

    @Option(
            names = "--replays",
            paramLabel = "N",
            description = "Replays that confirm a finding; with 0 it is not shrunk either. Default: 3.")
    private int replays = 3;

    @Option(names = "--no-preflight", description = "Skip the check of the system file against the healthy cluster.")
    private boolean noPreflight;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Directory that keeps the search, and continues an earlier one. Default: runs.")
    private Path out = Path.of("runs");

    @Option(names = "--json", description = "Print the result as JSON, and all else on standard error.")
    private boolean json;

    @Unmatched
    private List<String> others = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration duration = OptionValues.duration("--time", time, LONGEST);
        long shardNumber = shardNumber();
        OptionValues.within("--replays", replays, 0, 100);
        int leastJobs = jobs == null ? 1 : jobs;
        OptionValues.within("--jobs", leastJobs, 1, MAX_JOBS);
        if (nodes != null) {
            OptionValues.within("--nodes", nodes, 1, MAX_NODES);
        }
        if (known != null && !(Files.isRegularFile(known) && Files.isReadable(known))) {
            throw new UnreadableInputException("There is no readable file " + known + " of known findings.");
        }
        KnownFindings accepted = known == null ? KnownFindings.NONE : KnownFindings.read(known);
        MaelstromSearch maelstrom = bin == null ? null : new MaelstromSearch(maelstromOptions());
        Place place = system(maelstrom);
        Scope.Wish wish = faults.wish(workloads(place, maelstrom), place);
        if (leastJobs > 1 && !place.isLocal() && !place.carriesMessages()) {
            throw new UsageException("--jobs needs clusters that Minos starts on this machine.");
        }
        Stream<FaultTemplate> wished = FaultFamily.allTemplates().stream()
                .filter(fault -> !wish.excluded().containsKey(FaultFamily.of(fault)));
        if (Relaunch.isDue(place, false, wished.map(FaultTemplate::needs))) {
            return Relaunch.call(spec, place);
        }
        long drawn = seed == null ? ThreadLocalRandom.current().nextLong(1, 1_000_000_000) : seed;
        String command = String.join(" ", spec.commandLine().getParseResult().originalArgs());
        Search.Settings settings = new Search.Settings(
                new SplittableRandom(drawn).nextLong() + shardNumber,
                command,
                duration,
                replays,
                stopAtViolation,
                leastJobs,
                jobs == null && place.isolatesClusters() ? MAX_JOBS : leastJobs,
                accepted);
        Entry.Start start = new Entry.Start(name(), "minos " + command, drawn, shard, storeBuild, accepted);
        Narration narration = new Narration(spec.commandLine(), place.store().secrets(), json);
        return narration.around(() -> {
            try {
                return search(settings, place, wish, start, new SearchTerminal(narration, duration));
            } catch (SearchedSystem.UnfitException e) {
                throw new UsageException(String.valueOf(e.getMessage()));
            } catch (Journal.Damaged e) {
                throw new UnreadableInputException(String.valueOf(e.getMessage()));
            }
        });
    }

    private int search(
            Search.Settings settings, Place place, Scope.Wish wish, Entry.Start start, SearchTerminal terminal)
            throws IOException, InterruptedException {
        Clusters systems = new Clusters(place, start.seed(), Links.AS_NEEDED, noPreflight ? null : terminal::line);
        SearchedSystem searched = SearchedPlace.of(
                place, systems, nodes, holdTo.demands(), UpgradeOptions.build(place, faults.upgradeTo()));
        Scope scope = new Scope(searched, wish);
        if (faults.asksForUpgrades()) {
            scope.requireUpgrades();
        }
        // A mistake in a scenario of the user's must not pass as a scenario that this search cannot run.
        for (Path scenario : settings.known().scenarios().values()) {
            searched.read(scenario);
        }
        SearchDirectory directory =
                new SearchDirectory(out, start, place.store().secrets());
        terminal.begin(start, scope, directory.earlier());
        settings.known().warnings().forEach(warning -> terminal.line("warning: " + warning));
        Search search = new Search(settings, searched, scope, directory, terminal);
        try (Interruption interruption = Interruption.of(search::interrupt);
                directory) {
            try {
                // Otherwise a search that is killed would leave the outcome of the one before it.
                directory.writePage();
                search.run();
                directory.end();
            } catch (IOException | RuntimeException e) {
                directory.fail(e);
                if (directory.own().newFindings().isEmpty()) {
                    directory.writePage();
                    throw e;
                }
            }
            SearchRecord own = directory.own();
            Path page = directory.writePage();
            SearchRecord all = directory.all();
            terminal.conclude(own, all, page, known == null ? Path.of("known-findings.yaml") : known);
            terminal.result(own);
            if (json) {
                spec.commandLine().getOut().println(directory.masked().json(json(own, all, start, page)));
            }
            interruption.exitCode(own.conclusion().exitCode());
            return own.conclusion().exitCode();
        }
    }

    private static String json(SearchRecord own, SearchRecord all, Entry.Start start, Path page) throws IOException {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("outcome", own.conclusion().text());
        document.put("sentence", own.sentence());
        document.put("seed", start.seed());
        document.put("report", page.toString());
        document.put("episodes", own.episodes());
        document.put("passed", own.passed());
        document.put("situations", own.situations());
        document.put("strategies", own.strategies());
        document.put("replication", own.replication().counts());
        document.put("neverMet", own.coverage().neverMet());
        document.put("findings", own.newFindings());
        document.put("known", own.known());
        document.put("covered", own.covered());
        document.put("unseen", all.unseen());
        document.put("undecided", own.undecided());
        all.sweep().ifPresent(sweep -> document.put("sweep", sweep.counts()));
        return new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(document);
    }

    private long shardNumber() {
        Matcher parts = SHARD.matcher(shard);
        if (!parts.matches() || Long.parseLong(parts.group(1)) > Long.parseLong(parts.group(2))) {
            throw new UsageException("--shard is '" + shard + "', expected I/N with I from 1 to N, such as 2/4.");
        }
        return Long.parseLong(parts.group(1));
    }

    /** The words after {@code --}. */
    private List<String> programArguments() {
        List<String> typed = spec.commandLine().getParseResult().expandedArgs();
        return typed.contains("--") ? typed.subList(typed.indexOf("--") + 1, typed.size()) : List.of();
    }

    private List<String> maelstromOptions() {
        if (workloads.size() > 1) {
            throw new UsageException("A Maelstrom node program has one --workload.");
        }
        List<String> words = new ArrayList<>(
                others.subList(0, others.size() - programArguments().size()));
        words.stream()
                .filter(word -> word.matches("--(nemesis|time-limit).*"))
                .findFirst()
                .ifPresent(word -> {
                    throw new UsageException("A search has --faults and --time in place of " + word + ".");
                });
        workloads.forEach(name -> words.add("--workload=" + name));
        return words;
    }

    private Place system(@Nullable MaelstromSearch maelstrom) throws IOException {
        if (maelstrom == null && !others.isEmpty()) {
            throw new CommandLine.UnmatchedArgumentException(spec.commandLine(), others);
        }
        if (maelstrom != null && !system.equals(Places.MINOS)) {
            throw new UsageException("--bin names the system under test: omit --system.");
        }
        system = maelstrom == null ? compose.system(system) : system;
        Place store = compose.around(
                maelstrom == null
                        ? Places.of(system)
                        : Places.of(MaelstromCommand.program(
                                bin, programArguments(), maelstrom.flags(List.of()), NodeProgram.Trace.NONE)));
        return Places.on(store, hosts);
    }

    /** For its directory. */
    private String name() {
        if (bin == null && hosts == null && !system.matches("(?i).*\\.ya?ml")) {
            return system.substring(system.lastIndexOf('.') + 1);
        }
        return String.valueOf((bin == null ? Path.of(system) : bin).getFileName())
                .replaceFirst("(?i)\\.ya?ml$", "");
    }

    private Map<String, WorkloadSource> workloads(Place place, @Nullable MaelstromSearch maelstrom) throws IOException {
        if (place.carriesMessages()) {
            MaelstromSearch clients = maelstrom == null ? new MaelstromSearch(maelstromOptions()) : maelstrom;
            return Map.of(workloads.isEmpty() ? "lin-kv" : workloads.get(0), clients.clients());
        }
        Map<String, WorkloadSource> builtIn = WorkloadSource.builtIn(Catalogue::scenario);
        Map<String, WorkloadSource> named = new LinkedHashMap<>();
        for (String name : workloads) {
            WorkloadSource source = builtIn.get(name);
            if (source == null && !name.matches("(?i).*\\.ya?ml")) {
                throw new UsageException(
                        "There is no workload '" + name + "'." + Suggestion.of(name, List.copyOf(builtIn.keySet())));
            }
            Scenario own = source == null ? Testbed.named(name, place).get(0) : null;
            named.put(name, own == null ? source : (size, failover, choices) -> own.withNodes(size));
        }
        return named.isEmpty() ? builtIn : named;
    }
}
