package dev.minos.scenario.internal.record.baseline;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.scenario.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour of a healthy cluster.
 *
 * @param services which nodes serve each request, by the {@linkplain ServiceTally#nameOf name} of a request
 * @param capacity null if it was not measured
 * @param wrongRead a sentence on a read that returned a value although its key was never written; null if none did
 */
public record Baseline(
        Map<String, Service> services,
        @Nullable Capacity capacity,
        @Nullable String wrongRead) {
    public static final Baseline NONE = new Baseline(Map.of(), null);

    public Baseline {
        services = Collections.unmodifiableMap(new TreeMap<>(services));
    }

    public Baseline(Map<String, Service> services, @Nullable Capacity capacity) {
        this(services, capacity, null);
    }

    /** Returns whether one node took the writes, and the others refused them. */
    public boolean hasOneWriter() {
        Service writes = services.getOrDefault(Workload.WRITE, Service.UNSEEN);
        return writes.servers().size() == 1 && !writes.refusals().isEmpty();
    }

    /** Returns a line for each request, and one for the capacity. */
    public List<String> lines(List<String> nodes) {
        List<String> lines = new ArrayList<>();
        services.forEach((request, service) -> lines.add(request + ": " + service.text(nodes)));
        if (capacity != null) {
            lines.add("load: " + capacity.text());
        }
        return lines;
    }

    /** Returns the content of {@code baseline.json}. */
    public String json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ObjectNode requests = json.putObject("requests");
        services.forEach((request, service) -> {
            ObjectNode entry = requests.putObject(request);
            service.servers().forEach(entry.putArray("servers")::add);
            service.refusals().forEach(entry.putArray("refusals")::add);
        });
        if (capacity != null) {
            json.put("latencyMicros", capacity.latency().toNanos() / 1000);
            json.put("writesPerSecond", Math.round(capacity.perSecond() * 10) / 10.0);
        }
        return json.toPrettyString() + "\n";
    }
}
