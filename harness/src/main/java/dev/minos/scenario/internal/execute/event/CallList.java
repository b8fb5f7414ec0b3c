package dev.minos.scenario.internal.execute.event;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.internal.support.DiskCall;
import dev.minos.fault.internal.support.DiskSteps;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.fault.internal.support.NthFile;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the distinct disk calls between one fault and the next, each as the trigger that holds it. It is thread-safe. */
final class CallList {

    private static final int MOST_FILES = 8;
    private static final int MOST_PHASES = 8;

    private final ArrayNode phases = JsonNodeFactory.instance.arrayNode();
    private final Map<FileStep, FileNumbers> files = new HashMap<>();
    private @Nullable ObjectNode calls;
    private long begunNanos;

    /** @param fault empty for the time before the first */
    synchronized void begin(String fault) {
        calls = phases.size() < MOST_PHASES
                ? phases.addObject().put("after", fault).putObject("calls")
                : null;
        files.clear();
        begunNanos = System.nanoTime();
    }

    synchronized void add(String node, DiskCall call) {
        if (calls == null || call.isIdle() || files.size() >= DiskSteps.MOST_STEPS) {
            return;
        }
        int number = files.computeIfAbsent(call.step(), unused -> new FileNumbers(MOST_FILES))
                .next(node, call);
        if (number > 0) {
            NthFile name = new NthFile(call.step().text(), number, call.processNanos() - begunNanos > 0);
            calls.putIfAbsent(name.text(), calls.numberNode((System.nanoTime() - begunNanos) / 1_000_000));
        }
    }

    synchronized String json() {
        return phases.objectNode().set("phases", phases).toPrettyString() + "\n";
    }
}
