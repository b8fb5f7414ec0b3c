package dev.minos.report;

import static dev.minos.report.RunFixture.MS;
import static dev.minos.report.RunFixture.S;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.report.RunFixture.Op;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The recorded runs that the tests of the pages look at. */
public final class Fixtures {
    static final String HOSTILE = "<img src=x onerror=alert(1)></script><script>document.title='owned'</script>";

    /** Enough for every chart to have points. */
    private static final int FEW = 600;

    private Fixtures() {}

    static Path ok(Path directory) {
        RunFixture fixture = new RunFixture(directory, "healthy");
        fixture.verdict("expected", "healthy: all three read modes kept what they promise.");
        fixture.mode("consistent", "linearizable", "linearizable", true);
        fixture.mode("default", "linearizable", "linearizable", true);
        RunFixture.stale(fixture.mode("stale", "linearizable", "any", true), 1_509, 0, 0);
        return fixture.traffic(FEW, 10, 30 * S, List.of())
                .status(30 * S, 40 * S, 40 * S, 40 * S)
                .write();
    }

    /** The leader n3 is cut off; its default read is stale, as the scenario is meant to show. */
    static Path violated(Path directory) {
        return violated(directory, FEW);
    }

    static Path violated(Path directory, int operations) {
        return violated(new RunFixture(directory, "isolated-leader"), operations, "v41", "v42", "k7")
                .write();
    }

    private static RunFixture violated(RunFixture fixture, int operations, String old, String young, String key) {
        Op first = new Op(900, "write", key, old, null, "n3", 11_000 * MS, 11_004 * MS, "ok");
        Op lost = new Op(903, "write", key, young + "-lost", null, "n3", 12_400 * MS, 14_400 * MS, "info");
        Op second = new Op(901, "write", key, young, null, "n1", 13_700 * MS, 13_707 * MS, "ok");
        Op stale = new Op(902, "read", key, old, "default", "n3", 15_507 * MS, 15_508 * MS, "ok");
        fixture.traffic(operations, 10, 30 * S, List.of(new long[] {12 * S, 18 * S}))
                .op(first)
                .op(lost)
                .op(second)
                .op(stale)
                .fault(1, "isolate n3", "isolate leader", 12 * S, 18 * S)
                .skipped(2, "pause n4", "n4 had not caught up", 20 * S)
                .status(30 * S, 12 * S, 18 * S, 13_200 * MS);
        fixture.log("n3", 15_520 * MS, "INFO  Store - n3 says <b>bold</b> things");
        fixture.verdict(
                "expected", "isolated-leader: default reads were stale, as meant; consistent reads never were.");
        fixture.mode("consistent", "linearizable", "linearizable", true);
        ObjectNode mode = fixture.mode("default", "violated", "violation", true);
        RunFixture.stale(mode, 1_457, 1, 1_800);
        RunFixture.violation(
                mode,
                key,
                "read of " + key + " by process 902 returned \"" + old + "\" although \"" + young
                        + "\" had been written 1.8 s before it began.",
                Map.of(
                        fixture.index(first), "the write it read",
                        fixture.index(lost), "may have happened",
                        fixture.index(second), "the newer state, acknowledged",
                        fixture.index(stale), "stale read"));
        RunFixture.stale(fixture.mode("stale", "violated", "any", true), 1_524, 60, 3_100);
        return fixture;
    }

    /** So many default reads are stale, the first by {@code ageMillis}, and within the lease. */
    static Path leased(Path directory, String name, long leaseMillis, long ageMillis, int stale) {
        RunFixture fixture = new RunFixture(directory, name).verdict("expected", "");
        fixture.op(new Op(0, "write", "x", "old", null, "n1", MS, 2 * MS, "ok"))
                .op(new Op(0, "write", "x", "new", null, "n1", 3 * MS, 4 * MS, "ok"))
                .op(new Op(0, "read", "x", "new", "default", "n1", 5 * MS, 6 * MS, "ok"));
        for (int i = 0; i < stale; i++) {
            long from = (4 + ageMillis - 10L * i) * MS;
            fixture.op(new Op(1, "read", "x", "old", "default", "n2", from, from + MS, "ok"));
        }
        ObjectNode mode = fixture.mode("default", stale > 0 ? "violated" : "linearizable", "any", true);
        RunFixture.stale(mode, 1 + stale, stale, (double) ageMillis);
        mode.putObject("stalenessBound").put("millis", leaseMillis).put("status", "holds");
        return fixture.write();
    }

    static Path forbidden(Path directory) {
        RunFixture fixture = violated(new RunFixture(directory, "paused-leader"), FEW, "v41", "v42", "k7");
        fixture.verdict("violated", "paused-leader: default reads were stale, which this scenario forbids.");
        ObjectNode mode = (ObjectNode) fixture.verdict.path("modes").path("default");
        mode.put("expectation", "linearizable").put("met", false);
        return fixture.write();
    }

    /** The scenario of {@link #forbidden} after somebody has repaired the store, at the price of slower reads. */
    static Path repaired(Path directory) {
        RunFixture fixture = new RunFixture(directory, "paused-leader");
        fixture.verdict("expected", "");
        fixture.mode("consistent", "linearizable", "linearizable", true);
        fixture.mode("default", "linearizable", "linearizable", true);
        return fixture.traffic(FEW, 10, 30 * S, List.of(new long[] {12 * S, 18 * S}))
                .fault(1, "isolate n2", "isolate leader", 12 * S, 18 * S)
                .write();
    }

    static Path unknown(Path directory) {
        RunFixture fixture = new RunFixture(directory, "halves");
        fixture.verdict("unknown", "halves: the window of fault 1 saw no consistent read; nothing can be said.");
        fixture.mode("consistent", "unknown", "linearizable", false)
                .put("reason", "60 s were not enough: 11 of 24 keys are decided, k3 is the hardest");
        fixture.mode("default", "linearizable", "any", true);
        return fixture.traffic(FEW, 5, 10 * S, List.of())
                .fault(1, "partition n1,n2 | n3,n4,n5", "halves", 2 * S, 6 * S)
                .write();
    }

    /** A run that was killed before it did anything. */
    static Path empty(Path directory) {
        return new RunFixture(directory, "killed").write();
    }

    static Path hostile(Path directory) {
        RunFixture fixture = violated(
                new RunFixture(directory, "bad " + HOSTILE),
                FEW,
                HOSTILE + "x".repeat(5_000),
                "\u202eevil\u0000 שלום",
                "k " + HOSTILE);
        fixture.run.put("description", HOSTILE).put("command", HOSTILE);
        fixture.fault(9, "cut " + HOSTILE, HOSTILE, 20 * S, 22 * S);
        return fixture.write();
    }

    /** A stale read of {@code old}, on a key that differs only at its end from the one that is written in between. */
    static Path staleValue(Path directory, String old, String young) {
        String key = "tenants/acme/regions/eu-central/services/billing/databases/invoices/replicas/";
        RunFixture fixture = new RunFixture(directory, "text");
        List<Op> operations = List.of(
                new Op(0, "write", key + 1, old, null, "n1", MS, 2 * MS, "ok"),
                new Op(0, "write", key + 1, young, null, "n1", 3 * MS, 4 * MS, "ok"),
                new Op(1, "write", key + 2, old, null, "n1", 5 * MS, 6 * MS, "ok"),
                new Op(1, "read", key + 1, old, "default", "n2", 7 * MS, 8 * MS, "ok"));
        operations.forEach(fixture::op);
        String sentence = "The read returned \"" + old + "\" although \"" + young + "\" had been written.";
        RunFixture.violation(
                fixture.verdict("violated", sentence).mode("default", "violated", "linearizable", false),
                key + 1,
                sentence,
                operations.stream().collect(Collectors.toMap(fixture::index, op -> "")));
        return fixture.write();
    }

    public static Path large(Path directory, int operations) {
        RunFixture fixture = new RunFixture(directory, "large");
        fixture.verdict("expected", "large: many operations.");
        fixture.mode("consistent", "linearizable", "linearizable", true).put("operations", operations);
        return fixture.traffic(operations, 50, 120 * S, List.of(new long[] {30 * S, 40 * S}))
                .fault(1, "isolate n3", "isolate leader", 30 * S, 40 * S)
                .status(120 * S, 30 * S, 40 * S, 32 * S)
                .write();
    }

    /** An outside workload with eight read modes of its own, on a saturated machine. */
    static Path bank(Path directory) {
        RunFixture fixture = new RunFixture(directory, "bank");
        fixture.run.put("workload", "bank");
        List<String> modes = List.of("serializable", "read-committed", "m3", "m4", "m5", "m6", "m7", "any-replica");
        fixture.verdict("violated", "bank: read-committed broke its promise.");
        for (int m = 0; m < modes.size(); m++) {
            String mode = modes.get(m);
            fixture.run
                    .withArray("readModes")
                    .addObject()
                    .put("name", mode)
                    .put("guarantee", m < 2 ? mode : "none")
                    .put("role", m == 0 ? "strongest" : "other");
            fixture.mode(mode, "kept", "kept", true).put("keys", 0).put("promise", "the total is constant");
            for (int i = 0; i < 20; i++) {
                long at = i * 100L * MS;
                fixture.op(new Op(m, "read", null, Map.of("a", 50, "b", 50), mode, "n1", at, at + (m + 1) * MS, "ok"));
            }
        }
        Object move = Map.of("from", "a", "to", HOSTILE, "amount", 3);
        Op transfer = new Op(900, "transfer", null, move, "read-committed", "n1", 2_000 * MS, 2_009 * MS, "ok");
        Op read = new Op(
                901,
                "read",
                null,
                List.of(List.of("a", 47), List.of("b", 50)),
                "read-committed",
                "n2",
                2_003 * MS,
                2_005 * MS,
                "ok");
        fixture.op(transfer).op(read);
        ObjectNode mode =
                fixture.mode("read-committed", "violated", "kept", false).put("promise", "the total is constant");
        mode.putObject("details").putArray("refuted").add("serializable");
        for (int i = 0; i < 6; i++) {
            ObjectNode anomaly = mode.withArray("anomalies").addObject();
            anomaly.put("name", i < 5 ? "read-skew" : "overdraft").put("description", "A read saw a total of 9" + i);
            ObjectNode fact = anomaly.putArray("evidence").addObject();
            fact.put("text", "the read saw the debit").put("edge", "wr");
            fact.putArray("operations").add(fixture.index(transfer)).add(fixture.index(read));
        }
        fixture.verdict
                .putObject("saturation")
                .put("saturated", true)
                .put("cpuUtilization", 0.97)
                .put("schedulingDelayMillis", 12);
        return fixture.write();
    }

    static Path suite(Path directory) {
        ok(directory.resolve("healthy"));
        violated(directory.resolve("isolated-leader"));
        forbidden(directory.resolve("paused-leader"));
        unknown(directory.resolve("halves"));
        return directory;
    }
}
