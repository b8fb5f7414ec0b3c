package dev.minos.testbed.maelstrom;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Invariants;
import dev.minos.checker.Models;
import dev.minos.checker.Validity;
import dev.minos.drivers.maelstrom.Rpc;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadDefinition;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The workloads of one eventually consistent set or counter, which is judged by the reads after the faults. */
enum Replicated implements Protocol {
    BROADCAST("broadcast", "message"),
    G_SET("add", "element"),
    G_COUNTER("add", "delta"),
    PN_COUNTER("add", "delta");

    /** The type of the request that changes it, and the field of that request. */
    final String add;

    final String argument;

    Replicated(String add, String argument) {
        this.add = add;
        this.argument = argument;
    }

    boolean isSet() {
        return this == BROADCAST || this == G_SET;
    }

    /** The field of {@code read_ok}. Go writes an empty list as null. */
    Rpc.Field value() {
        return isSet()
                ? new Rpc.Field(
                        this == BROADCAST ? "messages" : "value",
                        "a list",
                        value -> value == null || value instanceof List)
                : new Rpc.Field("value", "an integer", value -> value instanceof Long || value instanceof BigInteger);
    }

    /** Maelstrom's {@code g-counter} is its {@code pn-counter} without the half of the adds that are negative. */
    @Override
    public Map<OperationKind, Integer> mix() {
        OperationKind read = OperationKind.of(Operation.READ).inMode(MaelstromWorkload.MODE);
        return Map.of(OperationKind.of(add), 1, read, this == G_COUNTER ? 2 : 1);
    }

    @Override
    public WorkloadDefinition define(WorkloadDefinition workload, Settings settings) {
        return workload.generator(List.of(add), List.of("MODE-" + Operation.READ))
                .clients(run -> new PacedClients(run, settings, new ReplicatedClients(run, settings, this)))
                .checker(
                        isSet() ? "end with every element" : "end with the sum of the adds",
                        Calls.withEveryKindServed(this::check));
    }

    private CheckResult check(History history, CheckContext context) {
        int[] finals =
                IntStream.range(0, history.size()).filter(history::isFinal).toArray();
        if (finals.length == 0) {
            // Earlier reads may be stale.
            return CheckResult.unknown("the run ended without final reads");
        }
        CheckResult result = Invariants.check(
                history, context.options().withModel(Models.named(isSet() ? "set-full" : "counter-final")), keys -> {});
        int[] failed = IntStream.of(finals)
                .filter(i -> history.outcome(i) != Outcome.OK)
                .toArray();
        if (failed.length == finals.length && result.validity() == Validity.INVALID) {
            // The set rule has judged a read from before the recovery, which may be stale.
            return CheckResult.unknown("no final read succeeded; that of " + history.node(failed[0]) + " ended with '"
                    + history.error(failed[0]) + "'");
        }
        if (failed.length > 0) {
            result = result.withWarning(failed.length + " of " + finals.length + " final reads failed, that of "
                    + history.node(failed[0]) + " with '" + history.error(failed[0]) + "'");
        }
        return isSet() && result.validity() == Validity.VALID ? warnIfIncomplete(result, history, finals) : result;
    }

    /** The set rule looks only at the read that began last. */
    private CheckResult warnIfIncomplete(CheckResult result, History history, int[] finals) {
        List<?> acknowledged = IntStream.range(0, history.size())
                .filter(i -> history.f(i).equals(add) && history.outcome(i) == Outcome.OK)
                .mapToObj(i -> history.values().get(history.argument(i)))
                .toList();
        for (int read : finals) {
            if (history.outcome(read) == Outcome.OK
                    && history.values().get(history.result(read)) instanceof Collection<?> elements) {
                Set<?> present = new HashSet<>(elements);
                List<?> missing = acknowledged.stream()
                        .filter(element -> !present.contains(element))
                        .toList();
                if (!missing.isEmpty()) {
                    return result.withWarning("the final read of " + history.node(read) + " lacks " + missing.size()
                            + " of " + acknowledged.size() + " acknowledged elements, such as " + missing.get(0)
                            + "; Maelstrom fails a run for that only if the read happens to be the last");
                }
            }
        }
        return result;
    }
}
