package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpResponse;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What survives an outage, a full disk and a large delete. */
final class OutageIT {
    @TempDir
    Path directory;

    @Test
    @TakesLong
    void afterAnOutageALeaseCanBeRenewedAndAnAbandonedOneEnds() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            String renewed = grant(cluster);
            String abandoned = grant(cluster);
            cluster.acknowledged("PUT", "/key/short?ttl=6s", "v");
            Instant over = Instant.now().plusSeconds(6);
            cluster.stop("n1");
            cluster.await("the time to live to pass", () -> Instant.now().isAfter(over));
            cluster.launch("n1");

            cluster.await(
                    "the key to expire", () -> cluster.get("n1", "/key/short").statusCode() == 404);
            cluster.await("the abandoned lease to end", () -> {
                assertEquals(200, cluster.send("n1", "PUT", renewed, null).statusCode());
                return cluster.get("n1", abandoned).statusCode() == 404;
            });
        }
    }

    private static String grant(TestCluster cluster) {
        String body = cluster.acknowledged("POST", "/lease?ttl=6s", "").body();
        return "/lease/" + body.replaceFirst("(?s).*\"lease\":(\\d+).*", "$1");
    }

    @Test
    void aSnapshotOnAFullDiskIsRefusedAndWorksOnceThereIsRoom() throws Exception {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=40m", "tmpfs", directory.toString()), "needs to mount a tmpfs");
        try (TestCluster cluster = TestCluster.embedded(directory, 1)) {
            cluster.put("k", "1");
            Path ballast = directory.resolve("ballast");
            assertThrows(IOException.class, () -> {
                try (OutputStream out = Files.newOutputStream(ballast)) {
                    out.write(new byte[40 << 20]);
                }
            });

            HttpResponse<String> refused = cluster.send("n1", "POST", "/snapshot", null);
            assertEquals(507, refused.statusCode());
            assertTrue(refused.body().contains("disk_full"), refused.body());
            assertTrue(cluster.get("n1", "/backup").body().contains("disk is full"));

            Files.delete(ballast);
            cluster.put("k", "2");
            assertEquals(200, cluster.send("n1", "POST", "/snapshot", null).statusCode());
        } finally {
            run("umount", "--lazy", directory.toString());
        }
    }

    @Test
    @TakesLong
    void aNodeThatStopsOnAFullDiskSaysSo() throws Exception {
        assumeTrue(
                run(
                        "mount",
                        "-t",
                        "tmpfs",
                        "-o",
                        "size=40m",
                        "tmpfs",
                        Files.createDirectory(directory.resolve("n1")).toString()),
                "needs to mount a tmpfs");
        try (TestCluster cluster = TestCluster.processes(directory, 1)) {
            assertThrows(IOException.class, () -> {
                for (int i = 0; i < 1000; i++) {
                    cluster.send("n1", "PUT", "/key/k", "x".repeat(1_000_000));
                }
            });
            assertEquals(70, cluster.awaitExit("n1"));
            assertTrue(cluster.log("n1").contains("of space left"), cluster.log("n1"));
        } finally {
            run("umount", "--lazy", directory.resolve("n1").toString());
        }
    }

    /** Each amount of space lets another write fail. Exit code 65 would tell systemd and the operator that the data is lost. */
    @ParameterizedTest
    @TakesLong
    @ValueSource(ints = {0, 4, 8, 12, 16})
    void aFirstStartOnAFullDiskSaysSoAndWorksOnceThereIsRoom(int freeKibibytes) throws Exception {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=40m", "tmpfs", directory.toString()), "needs to mount a tmpfs");
        try (TestCluster cluster = TestCluster.prepare(directory, 1)) {
            int usable = (int) Files.getFileStore(directory).getUsableSpace();
            Path ballast = Files.write(directory.resolve("ballast"), new byte[usable - (freeKibibytes << 10)]);
            cluster.launch("n1");
            assertEquals(70, cluster.awaitExit("n1"), () -> cluster.output("n1"));
            assertTrue(cluster.output("n1").contains("of space left"), cluster.output("n1"));
            assertFalse(cluster.output("n1").contains("Exception"), cluster.output("n1"));

            Files.delete(ballast);
            cluster.start().put("k", "1");
        } finally {
            run("umount", "--lazy", directory.toString());
        }
    }

    @Test
    @TakesLong
    void aRestartOnAFullDiskBlamesOnlyTheDisk() throws Exception {
        Path disk = Files.createDirectory(directory.resolve("n1"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=40m", "tmpfs", disk.toString()), "needs to mount a tmpfs");
        try (TestCluster cluster = TestCluster.processes(directory, 1)) {
            cluster.put("k", "1");
            cluster.stop("n1");
            int usable = (int) Files.getFileStore(disk).getUsableSpace();
            Path ballast = Files.write(disk.resolve("ballast"), new byte[usable]);
            cluster.launch("n1");
            assertEquals(70, cluster.awaitExit("n1"), () -> cluster.log("n1"));
            assertTrue(cluster.log("n1").contains("only 0 KiB of space left"), cluster.log("n1"));
            assertFalse(cluster.log("n1").contains("NFS"), cluster.log("n1"));

            Files.delete(ballast);
            cluster.start().awaitStale("n1", "k", "1");
        } finally {
            run("umount", "--lazy", disk.toString());
        }
    }

    @Test
    @TakesLong
    void deletedValuesLeaveADiskThatHasNoRoomForACompaction() throws Exception {
        Path disk = Files.createDirectory(directory.resolve("n1"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=500m", "tmpfs", disk.toString()), "needs to mount a tmpfs");
        try (TestCluster cluster = TestCluster.embedded(directory, 1, "--watch-history=10")) {
            Random random = new Random(1);
            byte[] value = new byte[750_000];
            for (int i = 0; i < 60; i++) {
                random.nextBytes(value);
                cluster.put((i < 15 ? "kept/" : "old/") + i, Base64.getEncoder().encodeToString(value));
            }
            assertEquals(200, cluster.send("n1", "POST", "/snapshot", "").statusCode());
            FileStore space = Files.getFileStore(disk);
            long usedBytes = settledUse(cluster, space);
            assertTrue(run("mount", "-o", "remount,size=" + (usedBytes + (8 << 20)), disk.toString()));

            cluster.acknowledged("DELETE", "/key?prefix=old/", "");
            cluster.await("the space", () -> space.getTotalSpace() - space.getUsableSpace() < 55 << 20);
            cluster.put("after", "1");
        } finally {
            run("umount", "--lazy", disk.toString());
        }
    }

    /** A compaction that the writes have started may still need room, or free some. */
    private static long settledUse(TestCluster cluster, FileStore space) {
        long[] bytesAndNanos = {-1, 0};
        cluster.await("the use of the disk to settle", () -> {
            long used = space.getTotalSpace() - space.getUsableSpace();
            if (used != bytesAndNanos[0]) {
                bytesAndNanos[0] = used;
                bytesAndNanos[1] = System.nanoTime();
            }
            return System.nanoTime() - bytesAndNanos[1] > TimeUnit.SECONDS.toNanos(2);
        });
        return bytesAndNanos[0];
    }

    private static boolean run(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    @Test
    void aLargePrefixDeleteEndsOnlyTheWatchesOnItsKeys() throws Exception {
        try (TestCluster cluster = TestCluster.embedded(directory, 1, "--watch-history", "20")) {
            for (int batch = 0; batch < 2; batch++) {
                StringBuilder body = new StringBuilder();
                for (int i = 0; i < 1000; i++) {
                    body.append(i == 0 ? "{" : ",").append("\"p/" + batch + "/" + i + "\":\"v\"");
                }
                cluster.acknowledged("POST", "/key", body + "}");
            }
            String after = "&after=" + cluster.applied("n1");
            BlockingQueue<String> same = cluster.watch("n1", "?prefix=p/1" + after);
            BlockingQueue<String> other = cluster.watch("n1", "?prefix=q/" + after);

            cluster.put("q/before", "v");
            assertTrue(
                    cluster.acknowledged("DELETE", "/key?prefix=p/", "").body().contains("\"deleted\":2000"));
            cluster.put("q/after", "v");

            assertTrue(next(same).matches(".*(compacted|refused 410).*"));
            for (BlockingQueue<String> watch : List.of(other, cluster.watch("n1", "?prefix=q/" + after))) {
                assertTrue(next(watch).contains("q/before"));
                assertTrue(next(watch).contains("q/after"));
            }
        }
    }

    private static String next(BlockingQueue<String> watch) throws InterruptedException {
        return String.valueOf(watch.poll(30, TimeUnit.SECONDS));
    }
}
