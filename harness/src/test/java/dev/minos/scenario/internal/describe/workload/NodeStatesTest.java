package dev.minos.scenario.internal.describe.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Recorder;
import dev.minos.scenario.ClientGroup;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.execute.finals.RunContext;
import dev.minos.system.Reply;
import dev.minos.testing.harness.FakeSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeStatesTest {
    private static final Reply.Item ITEM = new Reply.Item("k", "1", 1);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void replicasThatDifferAreTold() throws Exception {
        assertEquals("", difference(List.of(ITEM)));
        String told = difference(List.of());
        assertTrue(told.contains("k is \"1\" on n1 and absent on n3"), told);
    }

    private String difference(List<Reply.Item> third) throws Exception {
        FakeSystem system = FakeSystem.replying(
                3,
                (node, scan) -> Reply.page(new Reply.Page(node.equals("n3") ? third : List.of(ITEM), false), 1, null));
        try (Recorder recorder = Recorder.create(directory.resolve("history.jsonl"), System::nanoTime)) {
            ClientGroup group = new ClientGroup(1, 0, java.util.Map.of(new OperationKind("write", null), 1));
            Workload workload = new Workload(RegisterWorkload.KIND, 1, Duration.ofSeconds(1), List.of(group));
            return String.join(
                    "",
                    new RunContext(workload, system, recorder, new RunState(), Set.of(), Duration.ZERO)
                            .compareReplicas());
        }
    }
}
