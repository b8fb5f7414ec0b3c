package dev.minos.scenario.internal.client;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.internal.state.RegisterState;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the registers that clients have used take writes again, which new keys do not show. The writes are in the
 * history, so they must follow the final reads. Belongs to one thread.
 */
public final class UsedKeys {
    private static final int MOST = 100;

    private final ClientContext context;
    private final Deque<String> owed;
    private final List<String> nodes;
    private int written;

    /** A key owes no write if its latest was acknowledged, and began after the last fault. */
    public UsedKeys(ClientContext context, History history) {
        Map<String, Outcome> latest = new TreeMap<>();
        for (int i = 0; i < history.size(); i++) {
            String key = String.valueOf(history.keys().get(history.key(i)));
            boolean isMismatch = history.refused(i) || Reply.MISMATCH.equals(history.error(i));
            if (!history.f(i).equals(Operation.READ) && !isMismatch && !WriteOnceKeys.includes(key)) {
                boolean isServed =
                        history.outcome(i) == Outcome.OK && history.invokedNanos(i) > context.disturbedNanos();
                Outcome outcome = history.outcome(i);
                latest.compute(key, (same, before) -> isServed ? null : outcome);
            }
        }
        this.context = context;
        this.nodes = new ArrayList<>(context.system().members());
        this.owed = RegisterState.shuffled(List.copyOf(latest.keySet())).stream()
                .sorted(Comparator.comparing(key -> latest.get(key) == Outcome.OK))
                .limit(MOST)
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    /** Tries the writes that are still owed, and returns the first that no node accepts, as a clause; or null. */
    public @Nullable String refusal() {
        try (Session session = Session.closing(context, nodes.get(0), new SplittableRandom(0))) {
            for (int failures = 0; !owed.isEmpty() && !context.isInterrupted(); ) {
                String value = context.workload().clients() + "-" + ++written;
                Reply reply = session.at(nodes.get(0)).execute(new Request.Write(owed.element(), value));
                if (reply.outcome() == Outcome.OK) {
                    owed.remove();
                    failures = 0;
                } else if (++failures < nodes.size()) {
                    Collections.rotate(nodes, -1);
                } else {
                    return context.notRecovered("no node accepts a write of " + owed.element() + ": " + reply.error());
                }
            }
            return null;
        }
    }
}
