package dev.minos.bugs.search;

import dev.minos.bugs.Bugs;
import dev.minos.bugs.PlantedBug;
import dev.minos.bugs.client.Plain;
import dev.minos.scenario.Catalogue;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.generate.WorkloadSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code planted-bugs/hunt search}. */
@Command(
        name = "search",
        mixinStandardHelpOptions = true,
        description = "Measure 'minos search', with no scenario given. Exit code: 0 if nine in ten planted bugs were"
                + " found, every written scenario showed its mistake and every sound system passed, otherwise 1.")
public final class EvidenceCommand implements Callable<Integer> {
    /** The search is tuned with other seeds. */
    private static final List<Long> SEEDS = List.of(101L, 102L, 103L);

    @Parameters(
            paramLabel = "SYSTEM",
            description =
                    "Only these, such as StaleRead, etcd, a bug of a benchmark, raft, paxos, txn or disk for several, or none, paxos-none and txn-none for the correct stores. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--parts",
            split = ",",
            paramLabel = "PART",
            description =
                    "Of benchmark, nemesis, planted, baseline, real, alarms, scenarios and controls. Default: all.")
    private List<Trial.Part> parts = List.of(Trial.Part.values());

    @Option(names = "--set-aside", description = "Only the bugs of the benchmarks that the search is not tuned on.")
    private boolean setAside;

    @Option(
            names = "--seed",
            split = ",",
            paramLabel = "N",
            description = "Default: 101; for benchmark and nemesis, 101,102,103.")
    private List<Long> seeds = new ArrayList<>();

    @Option(
            names = "--limit",
            paramLabel = "SECONDS",
            description =
                    "Of each trial. Default: 180 for benchmark, nemesis and baseline; 300 for planted and real; 600 for scenarios and controls; 900 for alarms.")
    private @Nullable Long limit;

    @Option(
            names = "--old-etcd",
            paramLabel = "DIR",
            description =
                    "The directory of an etcd from before 3.4.21, for the part 'real'. Default: that part is skipped.")
    private @Nullable Path oldEtcd;

    @Option(
            names = "--replays",
            paramLabel = "N",
            description = "Replay the finding of each bug in the handling of the disk N times.")
    private int replays;

    @Option(
            names = "--results",
            paramLabel = "FILE",
            description = "Add each trial to this file, and skip those that it already has.")
    private @Nullable Path results;

    @Option(names = "--out", paramLabel = "DIR", description = "Directory for the runs. Default: runs/evidence.")
    private Path out = Path.of("runs", "evidence");

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Trial> made = run(new Trials(Files.createDirectories(out).toAbsolutePath(), results, replays));
        if (made.isEmpty()) {
            throw new IOException("None of these parts has a system of that name.");
        }
        List<Trial> planted = made.stream()
                .filter(trial -> trial.part() == Trial.Part.PLANTED)
                .toList();
        long missed = planted.stream().filter(trial -> trial.found().isEmpty()).count();
        return made.stream().anyMatch(Trial::fails) || missed * 10 > planted.size() ? 1 : 0;
    }

    /** A search and Jepsen's nemesis alternate, so that a change in the machine's load hits both. */
    private List<Trial> run(Trials trials) throws IOException, InterruptedException {
        List<Trial> made = new ArrayList<>();
        Set<Subject> controls = new HashSet<>();
        for (Subject.Benchmark mistake : Subject.Benchmark.mistakes()) {
            if (isChosen(mistake)) {
                made.addAll(run(trials, mistake, Trial.Part.BENCHMARK, Trial.Part.SCENARIOS));
                if (mistake.tags().contains(Subject.SET_ASIDE)) {
                    made.addAll(run(trials, mistake, Trial.Part.NEMESIS));
                }
                if (controls.add(mistake.control())) {
                    made.addAll(run(trials, mistake.control(), Trial.Part.CONTROLS));
                }
            }
        }
        for (PlantedBug bug : Bugs.all()) {
            Subject subject = new Subject.Planted(
                    bug.getClass().getSimpleName(), bug.getClass().getName());
            if (isChosen(subject) && bug.hunt().manner() instanceof Plain) {
                made.addAll(run(trials, subject, Trial.Part.PLANTED));
                if (isForNemesis(bug.hunt().scenario())) {
                    made.addAll(run(trials, subject, Trial.Part.BASELINE));
                }
            }
        }
        Subject old = new Subject.Store("old etcd", "etcd", oldEtcd == null ? null : oldEtcd.toAbsolutePath());
        if (oldEtcd != null && isChosen(old)) {
            made.addAll(run(trials, old, Trial.Part.REAL));
        }
        for (Subject sound : List.of(
                Subject.Benchmark.RAFT,
                Subject.Benchmark.RAFT_WITH_LEASE,
                Subject.Benchmark.PAXOS,
                Subject.Benchmark.TXN,
                new Subject.Store("minos", "minos", null),
                new Subject.Store("etcd", "etcd", null))) {
            if (isChosen(sound)) {
                made.addAll(run(trials, sound, Trial.Part.ALARMS));
            }
        }
        return made;
    }

    private boolean isChosen(Subject subject) {
        return (names.isEmpty() || names.contains(subject.name()) || !Collections.disjoint(names, subject.tags()))
                && (!setAside || subject.tags().contains(Subject.SET_ASIDE));
    }

    /** Whether the scenario that catches a bug has registers and faults, none of them inside a node. */
    private static boolean isForNemesis(String name) throws IOException {
        Scenario scenario;
        try (InputStream file = Bugs.class.getResourceAsStream(name)) {
            scenario = file == null
                    ? Catalogue.scenario(name).orElseThrow()
                    : ScenarioFile.parse(name, new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
        return scenario.breaks()
                && scenario.workload().kind().word().equals(WorkloadSource.REGISTERS)
                && !scenario.nodeOptions().containsKey("failpoints");
    }

    private List<Trial> run(Trials trials, Subject subject, Trial.Part... wanted)
            throws IOException, InterruptedException {
        List<Trial> made = new ArrayList<>();
        for (Trial.Part part : Stream.of(wanted).filter(parts::contains).toList()) {
            for (long seed : seeds.isEmpty() ? SEEDS.subList(0, part.seeds) : seeds) {
                Trial trial = trials.run(part, subject, seed, limit == null ? part.limit : limit);
                System.out.println(trial.text());
                made.add(trial);
            }
        }
        return made;
    }
}
