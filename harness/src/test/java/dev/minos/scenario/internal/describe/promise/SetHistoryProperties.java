package dev.minos.scenario.internal.describe.promise;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class SetHistoryProperties {
    @Property(tries = 3000)
    void theChosenReadsDecideAnElementAsAllReadsDo(@ForAll long seed) {
        History history = anything(new SplittableRandom(seed));
        Presence all = new Presence(history, CheckOptions.defaults());
        for (int row = 0; row < history.size(); row++) {
            Operation operation = history.operation(row);
            if (!operation.f().equals("read")) {
                all.changes(row, "e", operation.f().equals("add") ? "in" : null);
            } else if (operation.outcome() == Outcome.OK) {
                all.shows(row, "e", List.of().equals(operation.result()) ? null : "in");
            }
        }
        Presence chosen = new Presence(history, CheckOptions.defaults());
        SetHistory.of(history).values().forEach(set -> set.addTo(chosen, ""));
        assertEquals(verdict(all).word(), verdict(chosen).word());
    }

    private static Verdict verdict(Presence presence) {
        Findings findings = new Findings("elements");
        presence.judge(findings);
        return findings.verdict();
    }

    /** Overlapping reads that see the element during roughly the right interval. */
    private static History anything(SplittableRandom random) {
        HistoryBuilder to = History.builder();
        int add = random.nextInt(25);
        int remove = add + random.nextInt(-2, 30);
        int from = add + random.nextInt(-5, 6);
        int until = remove + random.nextInt(-5, 6);
        int blur = random.nextInt(1, 8);
        Map<Integer, Runnable> open = new HashMap<>();
        for (int i = 0; i < 50; i++) {
            int process = i;
            int client = random.nextInt(6);
            open.getOrDefault(client, () -> {}).run();
            if (i == add || i == remove || random.nextInt(80) == 0) {
                to.invoke(process, i == add || random.nextInt(20) == 0 ? "add" : "remove", "s", "e");
                open.put(client, random.nextInt(4) == 0 ? () -> to.info(process) : () -> to.ok(process));
            } else {
                int moment = i + random.nextInt(blur);
                to.invoke(process, "read", "s");
                open.put(client, () -> to.ok(process, moment >= from && moment < until ? List.of("e") : List.of()));
            }
        }
        return to.build();
    }
}
