package dev.minos.fault.internal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.namespace.Inside;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** The disk against the kernel's own file system. The calls are made in Python, because Java lacks most of them. */
class FileCallsIT {
    private static void assumePossible() {
        String obstacle = VolatileDisk.obstacle();
        assumeTrue(obstacle == null, String.valueOf(obstacle));
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
    }

    /** Inside a property, a failed assumption only rejects the sample, and jqwik fails a property that has none left. */
    public static final class WherePossible implements SkipExecutionHook {
        @Override
        public SkipResult shouldBeSkipped(LifecycleContext context) {
            try {
                assumePossible();
                String type = Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir")))
                        .type();
                return List.of("ext4", "xfs").contains(type)
                        ? SkipResult.doNotSkip()
                        : SkipResult.skip("the temporary directory is on " + type + ", not ext4 or XFS");
            } catch (TestAbortedException impossible) {
                return SkipResult.skip(String.valueOf(impossible.getMessage()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @AddLifecycleHook(WherePossible.class)
    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void callsActAsOnLinuxAndAPowerFailureUndoesThoseAfterTheLastSync(@ForAll long seed) throws Exception {
        Inside.run(RandomCalls.class, seed);
    }

    public static final class RandomCalls implements Inside.Body {
        @Override
        public void run() throws Exception {
            Random random = new Random(Inside.seed());
            for (boolean isStrict : List.of(false, true)) {
                try (OneNode node = new OneNode("true")) {
                    long seed = random.nextLong();
                    assertEquals("", differences("calls", node, seed));
                    if (isStrict) {
                        node.disk.steps().forgetUnsyncedNames();
                    }
                    node.disk.powerFailure();
                    assertEquals("", differences("state", node, seed));
                    assertTrue(node.disk.showsOnlyWhatIsDurable());
                }
            }
        }

        private static String differences(String command, OneNode node, long seed) throws Exception {
            Path script = Path.of(Objects.requireNonNull(FileCallsIT.class.getResource("file_calls.py"))
                    .toURI());
            return output(
                    "env",
                    "SEES_SYNCFS=" + (node.disk.syncObstacle() == null),
                    "python3",
                    script.toString(),
                    command,
                    node.data().resolveSibling("real").toString(),
                    node.data().resolve("ours").toString(),
                    "" + seed);
        }
    }

    /** It shares a class with the next test, so that they never overlap: sync(2) would clean the pages that must fail. */
    @Test
    @TakesLong
    void theRulesOfFailingCallsHoldOnExt4(@TempDir Path directory) throws Exception {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is missing");
        assumeTrue(Tools.find("mkfs.ext4").isPresent(), "mkfs.ext4 is missing");
        assumeTrue(
                Files.isWritable(Path.of("/dev/loop-control"))
                        && Commands.run(List.of("unshare", "--mount", "true")).code() == 0,
                "mounting a loop device needs root");
        Commands.Result result = Commands.run(
                List.of("unshare", "--mount", "python3", FailingCallsIT.script(), "ext4", "" + directory, "1", "8"));
        assertEquals(0, result.code(), result::complaint);
    }

    @Test
    @TakesLong // sync(2) also waits for the disks of the machine
    void syncAndSyncfsReachTheDiskOfTheirCallerAndNoOther() throws Exception {
        assumePossible();
        Inside.run(WholeDiskSyncs.class);
    }

    public static final class WholeDiskSyncs implements Inside.Body {
        private static final String PROGRAM = """
                exec python3 -c 'import ctypes, mmap, os, threading, time
                file = os.open("file", os.O_RDWR | os.O_CREAT)
                os.write(file, b"aa")
                done, tell = os.pipe()
                if not os.fork():
                    memory = mmap.mmap(file, 2)
                    memory[1:] = b"b"
                    os.write(tell, b".")
                    time.sleep(600)
                os.read(done, 1)
                caller = threading.Thread(target=lambda: %s)
                caller.start()
                caller.join()
                os.write(file, b"c")
                os.mkdir("ready")
                time.sleep(600)'""";

        @Override
        public void run() throws Exception {
            try (OneNode other = new OneNode("true")) {
                output("mkdir", other.data().resolve("unsynced").toString());
                for (String call : List.of("ctypes.CDLL(None).syncfs(file)", "os.system(\"cd / && sync\")")) {
                    try (OneNode node = new OneNode(PROGRAM.formatted(call))) {
                        node.process("n1").start();
                        Await.until("the sync", () -> Files.exists(node.data().resolve("ready")));
                        node.process("n1").kill();
                        node.disk.powerFailure();
                        Path file = node.data().resolve("file");
                        assertEquals(
                                node.disk.syncObstacle() == null ? "ab" : "",
                                Files.exists(file) ? Files.readString(file) : "",
                                call);
                    }
                }
                assertEquals(1, other.disk.powerFailure().directories());
            }
        }
    }

    @Test
    void syncfsActsAsOnLinuxOrTheDiskNamesTheInterception() throws Exception {
        assumePossible();
        Inside.run(InterceptedCalls.class);
    }

    public static final class InterceptedCalls implements Inside.Body {
        /** It writes through a mapping in a bind mount, and prints the errno of syncfs. */
        private static final String PROGRAM = """
                import ctypes, mmap, os, signal, sys
                libc = ctypes.CDLL(None, use_errno=True)
                os.chdir(sys.argv[1] + "/..")
                os.makedirs("bound", exist_ok=True)
                assert libc.mount(b"data", b"bound", None, 4096, None) == 0
                file = os.open("bound/file", os.O_RDWR | os.O_CREAT)
                os.ftruncate(file, 1)
                memory = mmap.mmap(file, 1)
                memory[:] = sys.argv[2].encode()
                interval = float(sys.argv[3])
                signal.signal(signal.SIGALRM, lambda *_: None)
                signal.setitimer(signal.ITIMER_REAL, interval, interval)
                failed = any(libc.syncfs(file) for _ in range(200 if interval else 1))
                signal.setitimer(signal.ITIMER_REAL, 0)
                print(ctypes.get_errno() if failed else 0)""";

        @Override
        public void run() throws Exception {
            try (OneNode node = new OneNode("true")) {
                if (node.disk.syncObstacle() != null) {
                    return;
                }
                DiskTrouble slow = DiskTrouble.parse("slow-fsync", List.of("1ms"));
                DiskTrouble error = DiskTrouble.parse("disk-error", List.of("fsync"));
                node.disk.impose(slow);
                assertEquals("0", errno(node, "a", "0"));
                assertEquals(1, node.disk.met(slow));
                node.disk.lift(slow);
                node.disk.impose(error);
                assertEquals("5", errno(node, "b", "0"));
                assertEquals(1, node.disk.met(error));
                node.disk.lift(error);
                node.disk.powerFailure();
                assertEquals("a", Files.readString(node.data().resolve("file")));

                assertEquals("0", errno(node, "c", "0"));
                node.disk.powerFailure();
                assertEquals("c", Files.readString(node.data().resolve("file")));

                assertEquals("", node.disk.unsupportedCalls());
                if (!errno(node, "d", "0.00005").equals("0")) {
                    Await.until("the remark", () -> node.disk.unsupportedCalls().contains("amid signals"));
                }
            }
        }

        private static String errno(OneNode node, String letter, String secondsBetweenSignals) throws IOException {
            return output(
                    "unshare", "--mount", "python3", "-c", PROGRAM, "" + node.data(), letter, secondsBetweenSignals);
        }
    }

    private static String output(String... command) throws IOException {
        Commands.Result result = Commands.run(List.of(command));
        assertEquals(0, result.code(), result::complaint);
        return result.out();
    }
}
