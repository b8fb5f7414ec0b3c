package dev.minos.fault.internal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.namespace.Inside;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.SkipExecutionHook;

/** Verifying a disk fault changes nothing that a node can observe. */
@AddLifecycleHook(ProbesIT.WithDisks.class)
class ProbesIT {
    public static final class WithDisks implements SkipExecutionHook {
        @Override
        public SkipResult shouldBeSkipped(LifecycleContext context) {
            String obstacle = VolatileDisk.obstacle();
            return obstacle == null ? SkipResult.doNotSkip() : SkipResult.skip(obstacle);
        }
    }

    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void probesChangeNeitherDurableBytesNorErrors(@ForAll long seed) throws Exception {
        Inside.run(WithAndWithoutProbes.class, seed);
    }

    /** The kernel decides how many read requests a call needs, so their counts are compared only around each probe. */
    public static final class WithAndWithoutProbes implements Inside.Body {
        private static final List<String> FILES = List.of("a", "b", "c");
        private static final List<DiskTrouble> TROUBLES = List.of(
                DiskTrouble.parse("disk-error", List.of("read")),
                DiskTrouble.parse("disk-error", List.of("write", "30%")),
                DiskTrouble.parse("disk-error", List.of("fsync", "a", "50%")),
                new DiskTrouble.Full(),
                new DiskTrouble.SlowFsync(Duration.ofMillis(1)));

        @Override
        public void run() throws Exception {
            List<String> plain = observations(false);
            List<String> probed = observations(true);
            for (int i = 0; i < plain.size(); i++) {
                assertEquals(plain.get(i), probed.get(i), "observation " + i);
            }
        }

        private static List<String> observations(boolean probes) throws IOException {
            Random random = new Random(Inside.seed());
            List<String> seen = new ArrayList<>();
            try (OneNode node = new OneNode("true")) {
                VolatileDisk disk = node.disk;
                for (int round = 0; round < 30; round++) {
                    DiskTrouble trouble = TROUBLES.get(random.nextInt(TROUBLES.size()));
                    disk.impose(trouble);
                    for (int i = 0; i < 12; i++) {
                        if (probes && i % 4 == 0) {
                            String before = counts(disk, trouble);
                            disk.look();
                            assertEquals(before, counts(disk, trouble));
                        }
                        seen.add(call(node.data().resolve(FILES.get(random.nextInt(FILES.size()))), random));
                    }
                    seen.add("" + (round % 2 == 0 ? disk.powerFailure() : disk.tornPowerFailure(round)));
                    String before = counts(disk, trouble);
                    assertTrue(!probes || disk.showsOnlyWhatIsDurable());
                    assertEquals(before, counts(disk, trouble));
                    disk.lift(trouble);
                    assertNothingIsCached(disk);
                    if (!trouble.equals(TROUBLES.get(0))) {
                        seen.add(trouble.line() + " hit " + disk.met(trouble));
                    }
                }
                for (String name : FILES) {
                    Path file = node.data().resolve(name);
                    seen.add(Files.exists(file) ? Files.readString(file) : "absent");
                }
                assertACachedFileMeetsAReadError(disk);
                seen.add(disk.counters().replaceAll("[0-9]+ (reads|failed with EIO)", ""));
                seen.add(disk.steps().listen(null).toString());
            }
            return seen;
        }

        private static String counts(VolatileDisk disk, DiskTrouble trouble) {
            return disk.counters() + "; hit " + disk.met(trouble);
        }

        /** A file that is opened under a read error loses its cached pages, so the error is imposed afterwards. */
        private static void assertNothingIsCached(VolatileDisk disk) throws IOException {
            for (String name : FILES) {
                Path file = disk.directory().resolve(name);
                if (Files.exists(file) && Files.size(file) > 0) {
                    try (InputStream opened = Files.newInputStream(file)) {
                        disk.impose(TROUBLES.get(0));
                        assertThrows(IOException.class, opened::read, name + " is cached");
                        disk.lift(TROUBLES.get(0));
                    }
                }
            }
        }

        private static void assertACachedFileMeetsAReadError(VolatileDisk disk) throws IOException {
            Path file = Files.writeString(disk.directory().resolve("cached"), "text");
            assertEquals("text", Files.readString(file));
            disk.impose(TROUBLES.get(0));
            assertThrows(IOException.class, () -> Files.readString(file));
            disk.lift(TROUBLES.get(0));
            assertEquals("text", Files.readString(file));
        }

        /** The files stay within a page, because the order of the kernel's readahead requests varies. */
        private static String call(Path path, Random random) {
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                file.seek(random.nextInt(40));
                switch (random.nextInt(7)) {
                    case 0, 1, 2 -> file.writeBytes("" + random.nextLong());
                    case 3 -> file.getChannel().force(true);
                    case 4 -> file.setLength(file.getFilePointer());
                    default -> {
                        return Files.readString(path);
                    }
                }
                return "ok";
            } catch (IOException e) {
                return e.toString().replace(path.toString(), "");
            }
        }
    }

    @Example
    void aProcessCanEndWhileItsProbeWaitsForItsOwnDisk() throws Exception {
        Inside.run(EndsDuringProbe.class);
    }

    public static final class EndsDuringProbe implements Inside.Body {
        @Override
        public void run() throws Exception {
            // This directory disappears with the process.
            NamespaceTestbed.ownSharedMemory();
            VolatileDisk disk = VolatileDisk.over(Path.of("/dev/shm/data"), Path.of("/dev/shm/store"), 1);
            disk.impose(new DiskTrouble.SlowFsync(Duration.ofMinutes(1)));
            var probe = Executors.newSingleThreadExecutor().submit(disk::look);
            Await.until(
                    "the delayed fsync",
                    () -> Thread.getAllStackTraces().keySet().stream()
                            .anyMatch(thread -> thread.getName().equals("minos-disk-late")));
            Runtime.getRuntime().halt(probe.isDone() ? 1 : 0);
        }
    }
}
