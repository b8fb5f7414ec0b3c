package dev.minos.scenario.internal.describe.workload.access;

import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates a workload's keys with plain writes, because a compare-and-set need not be able to create a key. */
public final class InitialValues {
    private InitialValues() {}

    /** Returns as many keys as the workload has: the prefix and a number from 0. */
    public static List<String> keys(Workload workload, String prefix) {
        return IntStream.range(0, workload.keys()).mapToObj(key -> prefix + key).toList();
    }

    /**
     * Writes the value to as many keys as the workload has, without recording it, and returns these keys. Every attempt
     * uses a new key: an indeterminate one could reset its key at any later time.
     *
     * @throws IllegalStateException if no node acknowledges a write in time
     */
    public static List<String> write(WorkloadRun run, ClientSession session, String prefix, String value)
            throws InterruptedException {
        List<String> keys = new ArrayList<>();
        Iterator<String> unused = Stream.iterate(0, number -> number + 1)
                .map(number -> prefix + number)
                .iterator();
        String error = run.settle(() -> {
            String last = "the cluster has no members";
            for (String node : run.system().members()) {
                while (keys.size() < run.workload().keys()) {
                    String key = unused.next();
                    Reply reply = session.at(node).send(new Request.Write(key, value));
                    if (reply.outcome() != Outcome.OK) {
                        last = String.valueOf(reply.error());
                        break;
                    }
                    keys.add(key);
                }
            }
            return keys.size() < run.workload().keys() ? last : null;
        });
        if (error != null && !run.isInterrupted()) {
            throw new IllegalStateException("cannot create the keys of the workload: " + error);
        }
        while (keys.size() < run.workload().keys()) {
            keys.add(unused.next());
        }
        return List.copyOf(keys);
    }
}
