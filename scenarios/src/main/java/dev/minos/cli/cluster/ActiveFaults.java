package dev.minos.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;

/** The active faults of a local cluster, one on each line. */
public final class ActiveFaults {
    private ActiveFaults() {}

    public static void print(JsonNode faults, PrintWriter out) {
        faults.forEach(fault -> out.println(
                "fault " + fault.path("id").asInt() + ": " + fault.path("fault").asText()));
    }
}
