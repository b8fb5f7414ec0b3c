package dev.minos.search;

import dev.minos.search.finding.Entry;
import dev.minos.search.finding.SearchRecord;
import dev.minos.search.generate.Choices;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.Pairs;
import dev.minos.search.generate.Strategy;
import dev.minos.search.replication.Walk;
import dev.minos.search.strategy.Bursts;
import dev.minos.search.strategy.Chains;
import dev.minos.search.strategy.Contention;
import dev.minos.search.strategy.CrashPoints;
import dev.minos.search.strategy.DiskErrors;
import dev.minos.search.strategy.Lag;
import dev.minos.search.strategy.Operations;
import dev.minos.search.strategy.Outages;
import dev.minos.search.strategy.Repeat;
import dev.minos.search.strategy.SingleFaults;
import dev.minos.search.strategy.Upgrades;
import dev.minos.search.sweep.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The strategies of one search. This is the only class of the engine that names them. It belongs to one thread at a time. */
final class Strategies {
    private final List<Strategy> all = new ArrayList<>();
    private final Strategy bursts;
    private final @Nullable Strategy sole;
    private final List<Entry> entries = new ArrayList<>();

    /** @param first those of the engine, which go before all others when they are due */
    Strategies(
            List<Strategy> first,
            SearchedSystem system,
            Scope scope,
            Generator generator,
            SearchRecord earlier,
            Sweep.Part part) {
        Sweep sweep = scope.sweep(
                generator,
                part,
                new Sweep.Log(tour -> entries.add(Entry.of(tour)), attempt -> entries.add(Entry.of(attempt))));
        sweep.resume(earlier.sweeps());
        CrashPoints crashPoints = new CrashPoints(scope.crashRules());
        earlier.steps().byStep().forEach((step, faults) -> crashPoints.postpone(step, faults.keySet()));
        sole = scope.crashRules().isAlone() ? sweep : null;
        // The other workloads run beside these under the first faults.
        List<String> racing = Choices.preferring(
                List.copyOf(scope.repertoire().workloads().keySet()), name -> Pairs.Kind.of(name) != Pairs.Kind.OTHER);
        bursts = new Bursts(system.carriesMessages() || sole != null ? List.of() : racing);
        all.addAll(first);
        Stream.of(
                        new Repeat(),
                        bursts,
                        new Walk(),
                        new Outages(),
                        new SingleFaults(),
                        new Operations(scope.crashRules().operations()),
                        new Lag(),
                        new Chains(),
                        sweep,
                        crashPoints,
                        new DiskErrors(scope.crashRules().operations()),
                        new Contention(),
                        new Upgrades(scope.upgrades()))
                .filter(scope::includes)
                .forEach(all::add);
    }

    /** Returns them in the order that breaks ties. */
    List<Strategy> all() {
        return all;
    }

    /** Returns the strategy of the first episode with random faults. */
    Optional<Strategy> opener(DrawContext context) {
        return all.stream()
                .filter(one -> one.opens(context) && one.share(context) > 0)
                .findFirst();
    }

    /** Returns whether an episode without faults is still owed, and can run on this cluster. */
    boolean owesBursts(DrawContext context) {
        return bursts.share(context) > 0;
    }

    /** Returns the strategy of a search that has no other. */
    Optional<Strategy> sole() {
        return Optional.ofNullable(sole);
    }

    String progress() {
        return all.stream()
                .map(Strategy::progress)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("  "));
    }

    /** Returns what they have had to add to the journal since the last call. */
    List<Entry> takeEntries() {
        List<Entry> taken = List.copyOf(entries);
        entries.clear();
        return taken;
    }
}
