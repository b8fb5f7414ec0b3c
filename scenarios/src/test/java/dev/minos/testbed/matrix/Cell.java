package dev.minos.testbed.matrix;

import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.system.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One cell of the matrix. */
record Cell(WorkloadKind kind, Guarantee claim, Misbehaviour misbehaviour, Extent nodes, Extent keys) {
    enum Extent {
        ONE,
        ALL
    }

    static List<Cell> all() {
        List<Cell> cells = new ArrayList<>();
        for (WorkloadKind kind : WorkloadKinds.load().usable()) {
            for (Guarantee claim : Guarantee.values()) {
                for (Misbehaviour misbehaviour : Misbehaviour.values()) {
                    for (Extent nodes : Extent.values()) {
                        Stream.of(Extent.values())
                                .forEach(keys -> cells.add(new Cell(kind, claim, misbehaviour, nodes, keys)));
                    }
                }
            }
        }
        return cells;
    }

    /** Why this cell is not run; null if it is. */
    @Nullable
    String whyLeftOut() {
        if (is("maelstrom")) {
            return "its verdicts must be Maelstrom's, which the tests of 'minos maelstrom' compare";
        }
        if (is("retries")) {
            return "it passes only under faults, which RetriesIT and TableOfClientsIT inject into real stores";
        }
        boolean isEverywhere = nodes == Extent.ALL && keys == Extent.ALL;
        return switch (misbehaviour) {
            case NONE -> isEverywhere ? null : "it is the same store";
            case CATCHES_UP -> keys == Extent.ONE ? "a replica that lags in one key shows no snapshot" : null;
            case STALLS -> isEverywhere ? null : "the other nodes or keys make progress";
            case LOCKS_USED_KEYS -> nodes == Extent.ALL ? null : "a node may leave a key to another";
            case UNLOCKS_LATE -> nodes == Extent.ALL && keys == Extent.ONE ? null : "the clients need other keys";
            case ROLLS_BACK -> is("bank") && !kind.isRequiredBy(claim) ? "its level allows lost updates" : null;
            case INVENTS -> is("watch") ? "its clients do not read; WorkloadKindsTest has wrong events" : null;
            case GOES_BACK -> whyGoingBackIsUnseen();
            case NEVER_WRITES_AGAIN ->
                nodes == Extent.ONE && keys == Extent.ONE ? "a node may leave a key to another" : null;
            case DROPS_MESSAGES,
                    FORGETS,
                    EMPTIES_REPLICA,
                    NEVER_READS_AGAIN,
                    INVENTS_IN_A_FINAL_READ,
                    INVENTS_AT_A_REPLICA -> null;
        };
    }

    private @Nullable String whyGoingBackIsUnseen() {
        if (is("watch", "log")) {
            return "its clients never read the same position twice";
        }
        if (claim == Guarantee.SEQUENTIAL) {
            return is("lock", "pages", "list-append", "rw-register", "bank")
                    ? "the run lists the claim as not checked"
                    : null;
        }
        return claim.impliesLinearizability() ? null : "the guarantee allows it";
    }

    boolean is(String... words) {
        return List.of(words).contains(kind.word());
    }

    /** Writers and readers at every node. Nothing is deleted, so an absent key is never the latest state. */
    Scenario scenario() {
        List<String> plain = kind.operations().stream()
                .filter(kind::writes)
                .filter(name -> !name.equals("overstay"))
                .sorted()
                .toList();
        List<String> modal = is("watch")
                ? List.of("watch")
                : kind.modalOperations().stream()
                        .map(name -> MatrixStore.MAIN + "-" + name)
                        .toList();
        String groups = Stream.of(plain, modal)
                .filter(mix -> !mix.isEmpty())
                .map(mix -> "{count: 3, rate: 150, mix: {" + String.join(": 1, ", mix) + ": 1}}")
                .collect(Collectors.joining(", "));
        String expected = Stream.concat(
                        kind.modalOperations().stream()
                                .limit(1)
                                .map(any -> MatrixStore.MAIN + ": "
                                        + (kind.isRequiredBy(claim)
                                                ? kind.good(MatrixStore.MAIN).text()
                                                : "any")),
                        kind.promises().stream().map(name -> name + ": kept"))
                .collect(Collectors.joining(", "));
        // The one wrong key must not be retired before a client has read it.
        boolean keepsKeys = is("list-append", "rw-register")
                && keys == Extent.ONE
                && (misbehaviour == Misbehaviour.INVENTS || misbehaviour == Misbehaviour.GOES_BACK);
        return ScenarioFile.parse("cell.yaml", """
                name: cell
                description: Ends after enough writes.
                nodes: 3
                workload: {kind: %s, keys: 3, clients: [%s]%s}
                warm-up: 0s
                time: 1ms
                schedule: [{wait: 1ms, until: {writes: 60, within: %s}}]
                quiet: 0s
                recover-within: %s
                expect: {%s}
                """.formatted(
                        kind.word(),
                        groups,
                        is("lock") ? ", ttl: 50ms" : keepsKeys ? ", writes-per-key: 10000" : "",
                        misbehaviour == Misbehaviour.LOCKS_USED_KEYS ? "1s" : "60s",
                        misbehaviour == Misbehaviour.STALLS ? "100ms" : "10m",
                        expected));
    }
}
