package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.internal.explain.FaultWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EntryTest {
    @TempDir
    private Path search = Path.of("");

    @Test
    void anOlderJournalShowsItsPlan() throws IOException {
        Entry.Reproduction old = read("\"plan\":[\"a\"],\"failed\":1");
        assertEquals(List.of("a"), old.shown());
        assertEquals("", old.remark());
    }

    @Test
    void aPlanIsShownInWords() throws IOException {
        String plan = """
                "plan":["0s +1200ms until 30 writes within 120s: isolate n1",\
                "instead 0s +100ms on snapshot received after 50ms within 9s: kill it",\
                "then 200ms +1s pause n2","3s +0s snapshot all"]""";
        assertEquals(
                List.of(
                        "isolate n1 for 1.2 s, and until the store has acknowledged 30 writes",
                        "in its place, 50 ms after the event 'snapshot received', kill that node for 100 ms",
                        "once that is healed, 200 ms later, pause n2 for 1.0 s",
                        "3.0 s into the fault phase, snapshot all nodes"),
                read(plan).shown());
    }

    @Test
    void diskFaultsAreShownInWords() {
        assertEquals("cut the power of all nodes", FaultText.step("0s +1ms unsync-drop all"));
        assertEquals("at 1.0 s: fail one disk operation of that node", FaultWords.of("at 1.0 s: disk-error it once"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            disk-error n1 write 20%               ; fail 20% of the disk writes of n1
            disk-error n1 write fsync raft/** 20% ; fail 20% of the disk writes and fsyncs of n1 in raft/**
            disk-error all read it/$1*            ; fail the disk reads of all nodes in it/$1*
            disk-error n1                         ; fail the disk operations of n1
            admin compact-all leader              ; run the store's operation 'compact-all' on leader
            kill first-leader                     ; kill the initial leader
            isolate follower-2                    ; isolate initial follower 2
            pause previous-leader                 ; pause the previous leader
            """)
    void operationsFilesAndAliasesAreShownInWords(String fault, String words) {
        assertEquals(words + " for 1.0 s", FaultText.step("0s +1s " + fault));
        assertEquals("at 1.0 s: " + words, FaultWords.of("at 1.0 s: " + fault));
    }

    @Test
    void aLongPlanShowsTheNearestFaults() throws IOException {
        Entry.Reproduction many = read("\"plan\":[\"a\",\"b\"],\"failed\":1,\"nearest\":[\"b\"]");
        assertEquals(List.of("b"), many.shown());
        assertEquals("2 in the scenario; these were nearest to the violation", many.remark());
    }

    @Test
    void aFailureThatNeedsNoFaultSaysSo() throws IOException {
        assertEquals(
                "none: it first failed before any fault, though a counterexample may be from later",
                read("\"plan\":[],\"failed\":0").remark());
        assertEquals(
                "none: it fails without any fault",
                read("\"plan\":[],\"failed\":1").remark());
        assertEquals(
                "not needed: it also failed without any fault",
                read("\"plan\":[\"a\"],\"failed\":1,\"withoutFaults\":true").remark());
    }

    private Entry.Reproduction read(String fields) throws IOException {
        Files.writeString(
                Files.createDirectories(search.resolve("journals")).resolve("a.jsonl"), """
                {"finding":{"key":"k","description":"d","sentence":"s","counterexample":[],"run":"r","afterMillis":1,\
                "reproduction":{"scenario":"r/finding.yaml","command":"c","replays":1,%s}}}
                """.formatted(fields));
        return SearchRecord.read(List.of(search))
                .findings()
                .iterator()
                .next()
                .finding()
                .reproduction();
    }
}
