package dev.minos.checker.internal.jepsen;

import dev.minos.checker.Model;
import dev.minos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sequential object behind {@link KafkaLogs}: an offset of a key keeps its message. The state maps [key, offset]. */
public final class LogModel implements Model<Map<List<Object>, @Nullable Object>> {
    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public Map<List<Object>, @Nullable Object> initial() {
        return new HashMap<>();
    }

    @Override
    public @Nullable Map<List<Object>, @Nullable Object> step(
            Map<List<Object>, @Nullable Object> logs, Operation operation) {
        Map<List<Object>, @Nullable Object> next = new HashMap<>(logs);
        for (var log : LogOperation.of(operation).entries().entrySet()) {
            for (LogOperation.Entry entry : log.getValue()) {
                List<Object> place = List.of(log.getKey(), entry.offset());
                if (next.containsKey(place) && !Objects.equals(next.get(place), entry.message())) {
                    return null;
                }
                next.put(place, entry.message());
            }
        }
        return next;
    }
}
