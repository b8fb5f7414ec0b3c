package dev.minos.testbed.maelstrom;

import dev.minos.checker.CheckResult;
import dev.minos.checker.txn.Isolation;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.MaelstromTasks;
import dev.minos.yaml.YamlMap;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The clients of {@code minos maelstrom}. They differ from those of the other workloads in what Maelstrom's programs rely
 * on: one rate for all clients, integers as values, and no need for every node to serve.
 */
public final class MaelstromWorkload implements WorkloadProvider {
    public static final String WORD = MaelstromTasks.WORKLOAD;

    /** The only read mode. */
    static final String MODE = "client";

    static WorkloadKind of(Settings settings) {
        String yaml = settings.asText().entrySet().stream()
                .map(one -> one.getKey() + ": '" + one.getValue() + "'")
                .collect(Collectors.joining("\n"));
        return WorkloadKind.of(new MaelstromWorkload()).with(YamlMap.parse(WORD, yaml));
    }

    /** Returns the read mode of a system that runs this workload. */
    public static ReadMode mode(WorkloadKind kind) {
        String level = kind.levels().isEmpty()
                ? ""
                : kind.settings().getOrDefault("levels", "").split(",")[0];
        Guarantee guarantee = kind.isOfRegisters()
                ? Guarantee.LINEARIZABLE
                : Arrays.stream(Guarantee.values())
                        .filter(claim -> claim.text().equals(level))
                        .findFirst()
                        .orElse(Guarantee.NONE);
        return new ReadMode(MODE, guarantee, ReadMode.Role.STRONGEST);
    }

    @Override
    public WorkloadDefinition define(YamlMap yaml) {
        Settings settings = Settings.read(yaml);
        WorkloadDefinition workload = new WorkloadDefinition(
                        WORD, "The clients of 'minos maelstrom', for each of Maelstrom's workloads.")
                .remark(history -> new Availability(history).text() + AbsentKeys.hint(settings.task(), history));
        settings.asText().forEach(workload::setting);
        double share = settings.availability();
        if (share > 0) {
            workload.guarantee(
                    Availability.NAME,
                    share == 1 ? "is total" : "is at least " + Settings.text(share),
                    (history, context) -> new Availability(history).check(share));
        }
        Protocol protocol = settings.task().protocol();
        if (protocol != null) {
            return protocol.define(workload, settings);
        }
        workload.freshKeys();
        TransactionModel model = settings.task().model();
        if (model == null) {
            return workload.generator(List.of("write", "cas"), List.of("MODE-read"))
                    .clients(run -> new PacedClients(run, settings, new KvClients(run, settings.writesPerKey())))
                    .registers()
                    .vacuity((history, mode) -> {
                        if (isAvailability(settings, mode)) {
                            return null;
                        }
                        String reason = builtIn("registers").vacuity(history, mode);
                        return reason == null && noCasSucceeded(history) ? "no cas succeeded" : reason;
                    });
        }
        WorkloadKind like = builtIn(model.text())
                .with(YamlMap.parse(
                        WORD,
                        "{max-steps: " + settings.maxSteps() + ", writes-per-key: " + settings.writesPerKey() + "}"));
        return workload.generator(List.of("MODE-" + Transaction.F), List.of())
                .clients(run -> new PacedClients(run, settings, like.clients(run)))
                .state((history, all) -> new OnlyRead(Objects.requireNonNull(like.state(history, all)), history))
                .checker(
                        "are " + String.join(" and ", settings.levelNames()),
                        (history, context) -> check(model, settings, history, context))
                .vacuity((history, mode) -> isAvailability(settings, mode) ? null : like.vacuity(history, mode))
                .levels(like.levels())
                .needs(Capability.TRANSACTIONS);
    }

    /** The keys are read at the end, but as in Maelstrom only the isolation levels judge what they hold. */
    private record OnlyRead(WorkloadState state, History history) implements WorkloadState {
        /** Returns the keys to read back. Without any success there is nothing to read back, and the run is unknown. */
        @Override
        public List<String> keys(String mode) {
            return IntStream.range(0, history.size()).anyMatch(i -> history.outcome(i) == Outcome.OK)
                    ? state.keys(mode)
                    : List.of();
        }

        @Override
        public Read read(WorkloadRun run, String key, String mode) {
            return state.read(run, key, mode);
        }

        @Override
        public List<Operation> lacks(String key, @Nullable Object value) {
            return List.of();
        }

        @Override
        public List<?> unwritten(Invocation operation, @Nullable Object result) {
            return state.unwritten(operation, result);
        }

        /** Returns false, because the followers of a Maelstrom program need not serve. */
        @Override
        public boolean isServedByEveryNode() {
            return false;
        }

        @Override
        public String limitation() {
            return "Maelstrom does not require it of transactions";
        }
    }

    /** Loads every workload, so the definition with the default settings must not call it. */
    private static WorkloadKind builtIn(String name) {
        return WorkloadKinds.load().require(name);
    }

    /**
     * Returns whether the mode is the check of availability. Any request says something about availability, whatever it
     * read.
     */
    private static boolean isAvailability(Settings settings, String mode) {
        return settings.availability() > 0 && mode.equals(Availability.NAME);
    }

    private static CheckResult check(TransactionModel model, Settings settings, History history, CheckContext context) {
        History own = history.select(i -> context.mode().equals(history.mode(i)));
        String expected = context.level();
        List<IsolationLevel> levels = expected == null ? settings.levels() : Settings.levels(expected);
        return Isolation.check(own, model, levels, context.options().timeout())
                .result(context.options())
                .withDetail(
                        CheckContext.LEVEL,
                        levels.stream().map(IsolationLevel::text).toList());
    }

    /** Returns whether the history has compare-and-sets and none succeeded. A scenario file may leave cas out. */
    private static boolean noCasSucceeded(History history) {
        List<Outcome> outcomes = IntStream.range(0, history.size())
                .filter(i -> history.f(i).equals(Operation.CAS))
                .mapToObj(history::outcome)
                .toList();
        return !outcomes.isEmpty() && !outcomes.contains(Outcome.OK);
    }
}
