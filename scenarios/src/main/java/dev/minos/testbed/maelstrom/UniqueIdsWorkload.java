package dev.minos.testbed.maelstrom;

import dev.minos.checker.Invariants;
import dev.minos.checker.Models;
import dev.minos.drivers.maelstrom.Rpc;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import java.util.List;
import java.util.Map;

/** {@code unique-ids}: no two responses have the same ID, which may be any JSON value. */
final class UniqueIdsWorkload implements Protocol {
    private static final Rpc GENERATE = new Rpc("generate", Map.of(), true, Rpc.Field.any("id"));

    @Override
    public Map<OperationKind, Integer> mix() {
        return Map.of(OperationKind.of(GENERATE.f()), 1);
    }

    @Override
    public WorkloadDefinition define(WorkloadDefinition workload, Settings settings) {
        return workload.generator(List.of(GENERATE.f()), List.of())
                .clients(run -> new PacedClients(run, settings, session -> operation -> generate(run, session)))
                .guarantee(
                        "uniqueness",
                        "of IDs",
                        Calls.withEveryKindServed((history, context) -> Invariants.check(
                                history, context.options().withModel(Models.named("unique-ids")), keys -> {})));
    }

    private static Reply generate(WorkloadRun run, ClientSession session) {
        return session.record(
                new ClientSession.Invocation(GENERATE.f(), null, null, null),
                () -> Calls.send(run, session, GENERATE),
                GENERATE::resultOf);
    }
}
