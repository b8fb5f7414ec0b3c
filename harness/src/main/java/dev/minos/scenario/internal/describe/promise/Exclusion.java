package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Mutual exclusion as clients experience it. A client holds a lock from the response to its acquire until it invokes the
 * release of that token. No lock that expires can guarantee that these intervals are disjoint.
 */
public final class Exclusion {
    public static final String NAME = "exclusion";

    private Exclusion() {}

    private record Hold(Operation acquire, Operation release) {}

    /** @param acquire the operation that returns a token; {@code release} takes it as its argument */
    public static CheckResult check(History history, String acquire, String release) {
        Map<List<@Nullable Object>, Operation> acquired = new HashMap<>();
        Map<String, List<Hold>> holds = new TreeMap<>();
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            if (operation.f().equals(acquire) && operation.outcome() == Outcome.OK) {
                acquired.put(Arrays.asList(operation.key(), operation.result()), operation);
            } else if (operation.f().equals(release)) {
                Operation owner = acquired.remove(Arrays.asList(operation.key(), operation.argument()));
                if (owner != null) {
                    holds.computeIfAbsent(String.valueOf(operation.key()), unused -> new ArrayList<>())
                            .add(new Hold(owner, operation));
                }
            }
        }
        if (holds.values().stream().allMatch(ofLock -> ofLock.size() < 2)) {
            return CheckResult.of(Findings.nothing("no lock changed owner"));
        }
        Findings findings = new Findings(NAME);
        holds.forEach((lock, ofLock) -> check(lock, ofLock, findings));
        return findings.result();
    }

    /**
     * Reports two clients that held a lock at the same time. If any two intervals overlap, two neighbours in the order
     * of their starts do.
     */
    private static void check(String lock, List<Hold> holds, Findings findings) {
        holds.sort(Comparator.comparingInt(hold -> hold.acquire().completed()));
        for (int i = 1; i < holds.size(); i++) {
            Hold first = holds.get(i - 1);
            Operation second = holds.get(i).acquire();
            if (second.completed() < first.release().invoked()) {
                Map<Operation, String> roles =
                        Findings.roles(first.acquire(), "acquired the lock", second, "acquired it too");
                roles.put(first.release(), "released it only then");
                String sentence = "Process " + second.process() + " acquired the lock " + lock + " (token "
                        + second.result() + ") while process " + first.acquire().process() + " still held it (token "
                        + first.acquire().result() + ")";
                findings.bad(lock, 2 * holds.size(), "two-holders", sentence, roles);
                return;
            }
        }
        findings.good(lock, 2 * holds.size());
    }
}
