package dev.minos.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Histories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFilesTest {
    private static final String KEYED = "{:process 0, :type :invoke, :f :write, :value [4 1]}\n";
    private static final String PLAIN = "{:process 0, :type :invoke, :f :write, :value 1}\n";
    private static final String LOGGED = "INFO [jepsen worker 0] jepsen.print: 0\t:invoke\t:write\t1\n";

    @TempDir
    Path root;

    @Test
    void aStoreHasOneHistoryForEachRun() throws IOException {
        write("lin-kv/run1/history.edn", KEYED);
        write("lin-kv/run1/history.txt", "0\t:invoke\t:write\t[4 1]\n");
        write("lin-kv/run1/jepsen.log", LOGGED);
        write("lin-kv/run1/independent/4/history.edn", PLAIN);
        write("lin-kv/run1/node-logs/n0.log", LOGGED);
        write("lin-kv/run1/n1/history.txt", "ls -l\n");
        write("lin-kv/run1/n1/events.edn", PLAIN);
        write("register/run2/history.edn", PLAIN);
        write("register/run2/n1/db.log", "[10:00:00] started\n");
        write("register/crashed/jepsen.log", LOGGED);
        write("register/no-setup/jepsen.log", "INFO jepsen.core: Running test\n");
        write("register/no-setup/n1/db.log", LOGGED);
        Files.createSymbolicLink(root.resolve("latest"), root.resolve("lin-kv/run1"));
        write("register/current/history.edn", PLAIN);

        assertEquals(
                List.of("lin-kv/run1/history.edn", "register/crashed/jepsen.log", "register/run2/history.edn"),
                found());
        List<Path> latest = HistoryFiles.in(root.resolve("latest"));
        assertEquals(List.of(root.resolve("latest/history.edn")), latest);
        assertEquals(4L, Histories.read(latest.get(0)).operation(0).key());
    }

    @Test
    void aCopyNamedLatestCountsIfItIsTheOnlyOne() throws IOException {
        write("latest/history.edn", KEYED);
        write("older/history.edn", PLAIN);
        assertEquals(List.of("latest/history.edn", "older/history.edn"), found());
    }

    @Test
    void aStrayLogHidesNoRunBelowIt() throws IOException {
        write("jepsen.log", LOGGED);
        write("store/test/run/history.edn", PLAIN);
        assertEquals(List.of("jepsen.log", "store/test/run/history.edn"), found());
    }

    @Test
    void otherFilesAreChosenByTheirContent() throws IOException {
        write("a.CSV", "process,f,value,start,end\n1,write,1,1,2\n");
        write("b.json", "[{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}]");
        write("c.jsonl", "{\"process\":0,\"f\":\"read\",\"start\":1,\"end\":2}\n");
        write("deps.edn", "{:paths [\"src\"]}\n");
        write("latency.csv", "node,start,end\nn1,1,2\n");
        write("run.json", "{\n\"start\": 1\n}\n");
        write("server.log", "{\"level\":\"info\",\"type\":\"raft\"}\n");
        assertEquals(List.of("a.CSV", "b.json", "c.jsonl"), found());
    }

    @Test
    void aDamagedOrUnusualHistoryIsNotPassedOver() throws IOException {
        write("a.csv", "process,f,key,value,start,ned\n1,write,x,1,1,2\n");
        write("b.jsonl", "{\"process\":0,\"f\":\"read\" \"type\":\"invoke\"}\n");
        write("c.jsonl", "{\"f\":\"read\",\"value\":3,\"start\":1,\"end\":2}\n");
        write("d.edn", PLAIN + "{:process :nemesis, :type :info, :f :audit, :value {:valid? true}}\n");
        write("analysis.edn", "{:op " + PLAIN + " :valid? false}\n");
        assertEquals(List.of("a.csv", "b.jsonl", "c.jsonl", "d.edn"), found());
    }

    @Test
    void anEtcdReportYieldsOneFileToBeNamed() throws IOException {
        String operation = "{\"ClientId\":1,\"Input\":{\"Type\":\"range\"},\"Call\":1,\"Output\":{},\"Return\":2}\n";
        write("client-1/operations.json", operation);
        write("client-2/operations.json", operation);
        assertEquals(List.of("client-1/operations.json"), found());
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private List<String> found() throws IOException {
        return HistoryFiles.in(root).stream()
                .map(file -> root.relativize(file).toString())
                .toList();
    }

    @Test
    void theHistoriesOfWriteModesArePartOfTheirRun(@TempDir Path run) throws IOException {
        String line = "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"key\":\"k\",\"value\":\"1\"}\n";
        Path history = Files.writeString(run.resolve("history.jsonl"), line);
        Files.writeString(Files.createDirectory(run.resolve("write-modes")).resolve("w1.jsonl"), line);
        assertEquals(List.of(history), HistoryFiles.in(run));
    }
}
