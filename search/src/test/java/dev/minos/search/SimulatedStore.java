package dev.minos.search;

import dev.minos.fault.AdminFault;
import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.fault.internal.language.Target;
import dev.minos.fault.internal.language.Targets;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Window;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.search.generate.Repertoire;
import dev.minos.search.generate.StoreProfile;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.StoreTraits;
import dev.minos.testing.harness.RunResultBuilder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Kinds of store on which every fault takes effect and every episode passes, in a time that follows from its plan. */
enum SimulatedStore implements SearchedSystem, Systems {
    LIGHT_RAFT(200, Promises.DEFAULT, Capability.LEADER),
    HEAVY_RAFT(2_500, Promises.DEFAULT, Capability.LEADER),
    LEADERLESS(200, Promises.DEFAULT),
    SHARDS(200, new Promises(true, 0, Promises.DEFAULT.survives()), Capability.SHARDED),
    PRIMARY(1_000, new Promises(false, Promises.A_MINORITY, Promises.DEFAULT.survives()), Capability.LEADER);

    /** What the default reads of the heavy store claim. */
    static final Duration BOUND = Duration.ofSeconds(7);

    private static final long NANOS = 1_000_000;
    private static final String STEPS = """
            {"write log following fsync log": {"count": 900}, "fsync log following write log": {"count": 900},
             "rename state following create tmp": {"count": 3}, "create id following start": {"count": 0}}""";

    final long restartMillis;

    @SuppressWarnings("ImmutableEnumChecker") // a record of unmodifiable collections
    private final StoreTraits traits;

    SimulatedStore(long restartMillis, Promises promises, Capability... others) {
        this.restartMillis = restartMillis;
        traits = new StoreTraits(Set.of(others), promises, Map.of(), null);
    }

    /** The same with a fixed number of nodes. A proxy, because an enum cannot be extended. */
    SearchedSystem on(int nodes) {
        return with(Map.of("sizes", List.of(nodes)));
    }

    /** The same with other results of some methods, by their names. */
    SearchedSystem with(Map<String, Object> results) {
        return (SearchedSystem) Proxy.newProxyInstance(
                SearchedSystem.class.getClassLoader(),
                new Class<?>[] {SearchedSystem.class},
                (proxy, method, arguments) -> results.containsKey(method.getName())
                        ? results.get(method.getName())
                        : invoke(proxy, method, arguments));
    }

    /** A default method that this store does not override follows the results of the proxy. */
    private Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return SimulatedStore.class
                        .getMethod(method.getName(), method.getParameterTypes())
                        .isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(this, arguments);
    }

    StoreProfile.Start start() {
        return new StoreProfile.Start(2 * restartMillis, restartMillis);
    }

    boolean isLight() {
        return restartMillis < 500;
    }

    /** Writes the files of the run that a search reads. */
    RunResult run(Scenario episode, boolean hasDisks, boolean isFirst, Path directory) throws IOException {
        StringBuilder faults = new StringBuilder();
        List<Window> windows = new ArrayList<>();
        long millis = 1_000 + episode.timing().warmUp().toMillis() + (isFirst ? 2 * restartMillis : 0);
        List<Plan.Step> steps = episode.plan().steps();
        for (int id = 1; id <= steps.size(); id++) {
            Plan.Step step = steps.get(id - 1);
            String line = step.fault().line();
            faults.append("""
                    {"time": %d, "id": %d, "phase": "installed", "fault": "%s", "evidence": {"step": "%s"}%s}
                    """.formatted(
                    id,
                    id,
                    line,
                    step.trigger() == null ? "" : step.trigger().argument().replace(" in file 1", ""),
                    step.trigger() == null || !step.trigger().argument().contains(" in file ")
                            ? ""
                            : ", \"trigger\": {\"on\": \"" + step.trigger().text() + "\"}"));
            windows.add(new Window(
                    id,
                    line,
                    false,
                    id * NANOS,
                    1_200 * NANOS,
                    Map.of("write", new Window.Counts(9, 9, 0, 0)),
                    Window.Left.A_MAJORITY,
                    new Recovery(600 * NANOS, Map.of()),
                    Set.of()));
            boolean isCutShort = id < steps.size() && steps.get(id).start() != Plan.Start.THEN;
            millis += step.at().toMillis()
                    + Math.min(step.hold().toMillis(), isCutShort ? 300 : Long.MAX_VALUE)
                    + (step.until() == null ? 0 : 5L * step.until().writes())
                    + (FaultKind.of(step.fault()).impact().restartsNodes() ? restartMillis : 0);
        }
        overwrite(directory.resolve("faults.jsonl"), faults.toString());
        overwrite(directory.resolve(RunEvents.STEPS), hasDisks ? STEPS : "{}");
        String calls = "{\"calls\": {\"fsync log following write log in file 1\": 1}}";
        overwrite(directory.resolve(RunEvents.CALLS), "{\"phases\": " + Collections.nCopies(8, calls) + "}");
        overwrite(directory.resolve(RunEvents.TEMPLATES), "{\"has lost the lease of the group\": 1}");
        overwrite(directory.resolve(RunEvents.FILE), """
                {"event": "new-leader", "time": %d}
                {"event": "snapshot"}
                """.formatted(250 * NANOS));
        Duration took = Duration.ofMillis(millis)
                .plus(steps.isEmpty() ? episode.timing().time() : Duration.ZERO);
        return new RunResultBuilder(this == HEAVY_RAFT ? withBound(episode) : episode, directory)
                .windows(windows)
                .took(took)
                .earlierScenarios(isFirst ? List.of() : List.of("earlier"))
                .build();
    }

    /** Writes in place, because ext4 flushes a file that is emptied and written again. */
    private static void overwrite(Path path, String text) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.write(text.getBytes(StandardCharsets.UTF_8));
            file.setLength(file.getFilePointer());
        }
    }

    private static Scenario withBound(Scenario episode) {
        Workload old = episode.workload();
        List<ReadMode> modes = ReadMode.STANDARD.stream()
                .map(mode -> mode.name().equals("default") ? mode.withMaxStaleness(BOUND) : mode)
                .toList();
        return ScenarioBuilder.of(
                episode,
                draft -> draft.workload = new Workload(
                        old.kind(), old.keys(), old.timeout(), old.groups(), old.levels(), modes, old.maxStaleness()));
    }

    @Override
    public Systems systems() {
        return this;
    }

    @Override
    public SystemUnderTest make(Scenario scenario, RunDirectory directory) throws IOException {
        throw new IOException("no cluster");
    }

    @Override
    public List<Integer> sizes() {
        return Repertoire.SIZES;
    }

    @Override
    public boolean carriesMessages() {
        return false;
    }

    @Override
    public StoreTraits traits() {
        return traits;
    }

    @Override
    public List<String> services() {
        return List.of();
    }

    @Override
    public List<AdminFault> operations() {
        return List.of(new AdminFault("compact", Target.Role.ONE));
    }

    @Override
    public Set<String> options() {
        return Set.of("snapshot-every");
    }

    @Override
    public Optional<Duration> electionTimeout() {
        return Optional.of(Duration.ofMillis(400));
    }

    @Override
    public Scenario read(Path file) throws IOException {
        throw new IOException("no files");
    }

    @Override
    public Scenario fitted(Scenario scenario) {
        return scenario;
    }

    @Override
    public @Nullable String obstacle(Set<Need> needs) {
        return null;
    }

    @Override
    public @Nullable String obstacle(Fault fault) {
        if (!(fault instanceof AdminFault) && FaultKind.of(fault).mechanism().help() != Mechanism.Help.NONE) {
            return "needs the store's help";
        }
        return Targets.dependOnALeader(fault) ? leaderObstacle() : null;
    }

    @Override
    public @Nullable String obstacle(Trigger trigger) {
        if (trigger.writes() > 0) {
            return null;
        }
        return switch (trigger.event()) {
            case ELECTION, NEW_LEADER, WRITE, COMMIT -> leaderObstacle();
            case SNAPSHOT -> "needs a log that shows snapshots";
            case RESTART, CATCH_UP, LOG, FILE, LEADER -> null;
        };
    }

    private @Nullable String leaderObstacle() {
        return capabilities().contains(Capability.LEADER) ? null : "needs a leader";
    }
}
