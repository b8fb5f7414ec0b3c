package dev.minos.scenario.internal.judge.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.internal.judge.rule.MissedClients;
import dev.minos.scenario.internal.judge.service.Availability.Scope;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AvailabilityTest {
    private static final long MS = 1_000_000;
    private static final List<String> ISOLATE_N0 = List.of("n0>n1", "n1>n0", "n0>n2", "n2>n0");

    @TempDir
    Path directory;

    /** From 2 s to 6 s of 10 s, one mode fails at once at n0 and another hangs there; a third has a client only at n1. */
    private Path run(String fault, List<String> links) throws IOException {
        RunFilesFixture files = new RunFilesFixture(3, 10_000 * MS);
        for (long at = 0; at <= 10_000 * MS; at += 100 * MS) {
            boolean cut = at >= 2_000 * MS && at < 6_000 * MS;
            files.invoke(at, 0, "fails", "n0");
            files.complete(at, 0, cut ? "fail" : "ok", "n1");
            if (!cut || at == 2_000 * MS) {
                files.invoke(at, 1, "hangs", "n0");
            }
            if (!cut || at == 5_900 * MS) {
                files.complete(at, 1, cut ? "info" : "ok", "n0");
            }
            files.invoke(at, 2, "far", "n1");
            files.complete(at, 2, "ok", "n2");
            files.invoke(at, 3, "redirected", "n0");
            files.complete(at, 3, "ok", "n1");
            files.invoke(at, 4, "local", "n0");
            files.complete(at, 4, "ok", "n0");
        }
        if (!fault.isEmpty()) {
            files.fault(1, "installed", fault, 2_000 * MS, links);
            files.fault(1, "healed", fault, 6_000 * MS, links);
        }
        return files.write(directory);
    }

    private static List<String> row(Path run, String mode) throws IOException {
        Availability availability = new RecordedRun(run).availability();
        return Stream.of(Scope.values())
                .map(scope -> availability.share(mode, scope).text(scope))
                .toList();
    }

    @Test
    void manyQuickFailuresCountAsMuchAsOneHang() throws IOException {
        Path run = run("isolate n0", ISOLATE_N0);

        assertEquals(List.of("59 %", "0 %", "no client", "0 %"), row(run, "fails"));
        assertEquals(row(run, "fails"), row(run, "hangs"));
        assertEquals(List.of("100 %", "100 %", "100 %", "no client"), row(run, "far"));
    }

    @Test
    void aRedirectAcrossAPartitionIsAFailureInEveryColumn() throws IOException {
        Path run = run("isolate n0", ISOLATE_N0);

        assertEquals(List.of("59 %", "0 %", "no client", "0 %"), row(run, "redirected"));
        assertEquals(List.of("100 %", "100 %", "no client", "100 %"), row(run, "local"));
    }

    @Test
    void aSideGetsNoCreditForTheInjectionTheHealingOrAWaitingRequest() throws IOException {
        RunFilesFixture files = new RunFilesFixture(3, 6_000 * MS);
        for (long[] millis : new long[][] {{0, 10}, {1_100, 1_200}, {2_100, 4_100}, {4_200, 4_300}, {5_900, 6_000}}) {
            files.invoke(millis[0] * MS, 0, "write", "n0");
            files.complete(millis[1] * MS, 0, "ok", "n0");
        }
        files.fault(1, "installed", "isolate n0", 2_000 * MS, ISOLATE_N0).put("begun", 1_000 * MS);
        files.fault(1, "healed", "isolate n0", 5_000 * MS, ISOLATE_N0).put("begun", 4_000 * MS);

        assertEquals(List.of("65 %", "0 %", "no client", "0 %"), row(files.write(directory), "write"));
    }

    @Test
    void aFaultAwayFromAllClientsIsNamed() throws IOException {

        List<String> links = List.of("n2>n0", "n0>n2", "n2>n1", "n1>n2");

        for (String fault : List.of("isolate n2", "slow n2 50ms")) {
            RunFilesFixture files = new RunFilesFixture(3, 10 * MS);
            files.invoke(0, 0, "write", "n0");
            files.invoke(11 * MS, 1, "final", "n2");
            files.fault(1, "installed", fault, MS, links);
            String warning = missedClients(files.write(directory), 10 * MS);
            assertTrue(warning.startsWith("Warning: the faults affected only n2,"), warning);
        }
        assertEquals("", missedClients(run("isolate n0", ISOLATE_N0), Long.MAX_VALUE));
        assertEquals("", missedClients(run("", List.of()), Long.MAX_VALUE));
    }

    @Test
    void onlyAPartitionHasSides() throws IOException {
        List<String> none = List.of("59 %", "0 %", "no such side", "no such side");

        assertEquals(none, row(run("partition bridge", List.of("n0>n2", "n2>n0")), "fails"));
        assertEquals(none, row(run("delay n0 50ms", ISOLATE_N0), "fails"));
        assertEquals(List.of("59 %", "no fault", "no such side", "no such side"), row(run("", List.of()), "fails"));
    }

    @Test
    void theJsonTellsNoClientFromNoSide() throws IOException {
        ObjectNode verdict = JsonNodeFactory.instance.objectNode();

        new RecordedRun(run("isolate n0", ISOLATE_N0)).availability().write(verdict);

        assertEquals(
                "{'percent':59.0,'observedMillis':10000,'wholeMillis':30000}",
                verdict.at("/availability/hangs/overall").toString().replace('"', '\''));
        assertEquals(
                "{'percent':null,'observedMillis':0,'wholeMillis':4000}",
                verdict.at("/availability/far/minoritySide").toString().replace('"', '\''));
    }

    @Test
    void theStartOfTheClusterIsNoPartOfTheRun() throws IOException {
        Path run = run("", List.of()).resolve("run.json");
        Files.writeString(run, Files.readString(run).replace("{", "{\"begun\":" + 1_000 * MS + ","));

        assertEquals(
                new Availability.Share(4_900 * MS, 9_000 * MS, 27_000 * MS),
                new RecordedRun(directory).availability().share("hangs", Scope.OVERALL));
    }

    @Test
    void aHistoryAloneHasAnAvailability() {
        HistoryBuilder history = History.builder();
        history.at(0).invoke(0, "write", "k", "a");
        history.at(1_000 * MS).invoke(1, "write", "k", "b");
        history.at(1_100 * MS).ok(1, null);
        history.at(2_000 * MS).info(0, "timeout");
        history.at(3_900 * MS).invoke(1, "write", "k", "c");
        history.at(4_000 * MS).ok(1, null);

        Availability availability = Availability.of(history.build(), i -> "write");

        assertEquals(
                new Availability.Share(1_100 * MS, 4_000 * MS, 4_000 * MS), availability.share("write", Scope.OVERALL));
    }

    @Test
    void aRecordedRunReadsEachFileOnce() throws IOException {
        RecordedRun run = new RecordedRun(run("isolate n0", ISOLATE_N0));
        Availability.Share before = run.availability().share("fails", Scope.MINORITY);

        Files.delete(run.files().history());
        Files.delete(run.files().faults());

        assertEquals(before, run.availability().share("fails", Scope.MINORITY));
        assertEquals(1, run.timeline().faults().size());
    }

    @Test
    void aStalledLinkMakesSidesAsACutOneDoes() throws IOException {
        assertEquals(List.of("59 %", "0 %", "no client", "0 %"), row(run("stall n0", ISOLATE_N0), "fails"));
    }

    @Test
    void onlyTheLastLineMayBeTorn() throws IOException {
        Path faults = run("isolate n0", ISOLATE_N0).resolve("faults.jsonl");

        Files.writeString(faults, "{\"time\":12,", StandardOpenOption.APPEND);
        assertEquals("0 %", row(directory, "fails").get(3));

        Files.writeString(faults, "\n{}\n", StandardOpenOption.APPEND);
        IOException e = assertThrows(IOException.class, () -> new RecordedRun(directory).availability());
        assertTrue(String.valueOf(e.getMessage()).startsWith(faults + ":3: expected JSON"), e.getMessage());
    }

    private static String missedClients(Path directory, long endNanos) throws IOException {
        RecordedRun run = new RecordedRun(directory);
        return MissedClients.warning(run.faults(), run.info().nodes(), run.history(), endNanos);
    }
}
