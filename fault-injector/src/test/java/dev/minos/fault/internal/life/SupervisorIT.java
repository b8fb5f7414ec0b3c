package dev.minos.fault.internal.life;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.FaultLog;
import dev.minos.fault.Injection;
import dev.minos.fault.Injector;
import dev.minos.fault.ShellCluster;
import dev.minos.fault.internal.life.ExitRule.Verdict;
import dev.minos.fault.internal.life.ProcessEvent.Kind;
import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SupervisorIT {
    private Path root;
    private ShellCluster cluster;
    private Supervisor supervisor;
    private FaultLog log;
    private Injector injector;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        root = directory;
        cluster = ShellCluster.start(root, 3);
        await(() -> cluster.nodes().stream().allMatch(cluster::isUp));
        supervisor = new Supervisor(cluster);
        supervisor.start(new Supervisor.Store(cluster::nodes, 2, Set.of("torn-write"), Duration.ZERO), root::resolve);
        log = FaultLog.create(root.resolve("faults.jsonl"), System::nanoTime);
        injector = new Injector(cluster, log, 1, supervisor);
    }

    @AfterEach
    void stop() throws IOException {
        supervisor.close();
        log.close();
        cluster.close();
    }

    @Test
    void aNodeThatGivesUpAmidAPartitionMustStartAfterIt() throws IOException {
        Injection partition = injector.inject(Fault.parse("cut all>all"));
        cluster.breakNode("n1");
        cluster.breakNode("n2");
        injector.inject(Fault.parse("kill n1,n2")).close();
        await(() -> exits("n1").contains(Verdict.EXCUSED) && exits("n2").contains(Verdict.EXCUSED));
        Files.delete(root.resolve("n1/broken"));
        partition.close();
        await(() -> cluster.isUp("n1") && exits("n2").contains(Verdict.CRASH));
        assertFalse(exits("n1").contains(Verdict.CRASH));
    }

    @ParameterizedTest
    @CsvSource({"slow all>all 10ms", "partition n3", "kill n3"})
    void aNodeThatReachesAQuorumMustNotGiveUp(String fault) throws IOException {
        injector.inject(Fault.parse(fault));
        cluster.breakNode("n1");
        injector.inject(Fault.parse("kill n1")).close();
        await(() -> exits("n1").size() > 1);
        assertEquals(List.of(Verdict.REQUESTED, Verdict.CRASH), exits("n1"));
    }

    @Test
    void onlyTheNodeThatMetAnErrorIsRestartedAndNotWhileItIsHeld() {
        Injection hold = injector.inject(Fault.parse("pause n3"));
        for (String node : List.of("n3", "n2", "n1")) {
            cluster.process(node)
                    .lives()
                    .expose("disk-full", node.equals("n2") ? () -> 0 : System::nanoTime)
                    .close();
            ProcessHandle.of(cluster.process(node).pid()).orElseThrow().destroyForcibly();
            await(() -> !exits(node).isEmpty());
        }
        await(() -> cluster.isUp("n1"));
        supervisor.catchUp();
        assertFalse(cluster.process("n3").isAlive());
        hold.close();
        await(() -> cluster.isUp("n3"));
        assertEquals(List.of(Verdict.CRASH), exits("n2"));
        assertFalse(cluster.process("n2").isAlive());
    }

    @Test
    void aFaultThatWasGivenUpAllowsItsLinesToo() {
        assertFalse(injector.inject(Fault.parse("torn-write n1")).isInstalled());
        assertEquals(List.of(Kind.STARTED, Kind.FAULT_HERE, Kind.HEALED), kinds("n1"));
        assertEquals(List.of(Kind.STARTED, Kind.FAULT_ELSEWHERE, Kind.HEALED), kinds("n2"));
    }

    @Test
    void aClusterThatHasMissedItsDeadlineIsNotAwaitedAgain() throws Exception {
        supervisor.allow(Duration.ofMillis(100));
        Files.delete(root.resolve("n1/up"));
        Files.createDirectory(root.resolve("n1/up"));
        Injection other = injector.inject(Fault.parse("slow n2 10ms"));
        injector.inject(Fault.parse("kill n1")).close();
        assertFalse(supervisor.deadline().isMissed(), "another fault may be the reason");
        other.close();
        injector.inject(Fault.parse("kill n1")).close();
        assertTrue(supervisor.deadline().isMissed());
        AtomicInteger looks = new AtomicInteger();
        assertFalse(supervisor.deadline().await(Fault.parse("kill n1").on(cluster), () -> looks.incrementAndGet() > 1));
    }

    private List<Kind> kinds(String node) {
        return supervisor.logs().events(node).stream().map(ProcessEvent::kind).toList();
    }

    private List<Verdict> exits(String node) {
        return ExitRule.ofExits(supervisor.logs().events(node)).values().stream()
                .map(ExitRule.Judgement::verdict)
                .toList();
    }

    private static void await(BooleanSupplier condition) {
        assertTrue(Waiting.until(condition, Duration.ofSeconds(30)));
    }
}
