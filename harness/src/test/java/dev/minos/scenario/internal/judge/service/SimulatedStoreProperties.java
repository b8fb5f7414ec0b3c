package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.internal.judge.service.Availability.Scope;
import dev.minos.scenario.internal.judge.service.Availability.Share;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Measures stores whose availability is known: while n0 of three nodes is away, it serves only local reads. */
final class SimulatedStoreProperties {
    private static final long TICK = 20_000_000;
    private static final int FROM = 50;
    private static final int TO = 200;
    private static final int END = 300;
    private static final List<String> LINKS = List.of("n0>n1", "n1>n0", "n0>n2", "n2>n0");

    /** What n0 does with a request that needs a majority. A paused node serves no local reads either. */
    enum Away {
        REFUSES,
        TIMES_OUT,
        WAITS,
        REDIRECTS,
        PAUSED
    }

    @Property(tries = 60)
    void everyColumnShowsTheKnownAvailability(@ForAll Away away, @ForAll long seed) throws IOException {
        Availability measured = measure(away, new SplittableRandom(seed));

        for (String mode : List.of("write", "consistent", "local")) {
            double lost = mode.equals("local") && away != Away.PAUSED ? 0 : 100;
            Share during = measured.share(mode, Scope.FAULTS);
            assertEquals(100 - lost / 3, during.percent(), 1, mode);
            // The ends of an outage are only as precise as the time between two requests.
            assertEquals(100 - lost / 6, measured.share(mode, Scope.OVERALL).percent(), lost / 20, mode);
            if (away != Away.PAUSED) {
                Share majority = measured.share(mode, Scope.MAJORITY);
                Share minority = measured.share(mode, Scope.MINORITY);
                assertEquals(100, majority.percent(), mode);
                assertEquals(100 - lost, minority.percent(), mode);
                assertEquals(during, majority.plus(minority), mode);
            }
        }
    }

    /** Each node has a client that mixes writes with consistent reads, and one for local reads. */
    private static Availability measure(Away away, SplittableRandom random) throws IOException {
        RunFilesFixture files = new RunFilesFixture(3, END * TICK);
        int timeout = random.nextInt(10, 120);
        int[] waitsUntil = new int[6];
        for (int tick = 1; tick <= END; tick++) {
            boolean isAway = FROM <= tick && tick < TO;
            for (int client = 0; client < waitsUntil.length; client++) {
                String node = "n" + client % 3;
                if (waitsUntil[client] > tick) {
                    continue;
                } else if (waitsUntil[client] == tick) {
                    files.complete(tick * TICK, client, isAway ? "info" : "ok", node);
                }
                String mode = client >= 3 ? "local" : random.nextBoolean() ? "write" : "consistent";
                files.invoke(tick * TICK, client, mode, node);
                if (!isAway || !node.equals("n0") || (mode.equals("local") && away != Away.PAUSED)) {
                    files.complete(tick * TICK, client, "ok", node);
                } else if (away == Away.REFUSES) {
                    files.complete(tick * TICK, client, "fail", node);
                } else if (away == Away.REDIRECTS) {
                    files.complete(tick * TICK, client, "ok", "n1");
                } else {
                    waitsUntil[client] = away == Away.WAITS ? TO : Math.min(TO, tick + timeout);
                }
            }
        }
        String fault = away == Away.PAUSED ? "pause n0" : "isolate n0";
        List<String> links = away == Away.PAUSED ? List.of() : LINKS;
        files.fault(1, "installed", fault, FROM * TICK, links).put("begun", (FROM - 1) * TICK);
        files.fault(1, "healed", fault, (TO + 1) * TICK, links).put("begun", TO * TICK);
        Path directory = Files.createTempDirectory("availability");
        try {
            return new RecordedRun(files.write(directory)).availability();
        } finally {
            RunFilesFixture.delete(directory);
        }
    }
}
