package dev.minos.fault.internal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Disk;
import dev.minos.fault.internal.language.DiskTrouble;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is asked of a disk elsewhere reaches the disk there, and its answer comes back. */
class RemoteDiskTest {
    private static final Disk.Loss LOSS = new Disk.Loss(1, 2, 3, null, false);
    private static final Disk.Loss TORN = new Disk.Loss(4, 5, 6, "a log, of bytes 0 to 8192", true);
    private static final Disk.Look LOOK = new Disk.Look(0, 5, 28, Duration.ofNanos(1_234_567));
    private static final Map<String, Object> ANSWERS = Map.of(
            "powerFailure",
            LOSS,
            "tornPowerFailure",
            TORN,
            "look",
            LOOK,
            "isUsed",
            true,
            "holdFsync",
            true,
            "showsOnlyWhatIsDurable",
            false,
            "counters",
            "12 requests, 3 refused");

    private final List<String> asked = new ArrayList<>();
    private final Disk there = (Disk) Proxy.newProxyInstance(
            Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                asked.add(method.getName() + (arguments == null ? "" : " " + Arrays.toString(arguments)));
                if (method.getName().equals("sync")) {
                    throw new IOException("no space\nis left");
                }
                return ANSWERS.get(method.getName());
            });
    private final RemoteDisk disk = new RemoteDisk(Path.of("data"), new RemoteDisk.Line() {
        @Override
        public String ask(String line, Duration patience) {
            return DiskServer.answer(there, line);
        }

        @Override
        public void close() {
            asked.add("line closed");
        }
    });

    @Test
    void questionsAndAnswersArriveAsTheyWere() throws IOException {
        assertEquals(LOSS, disk.powerFailure());
        assertEquals(TORN, disk.tornPowerFailure(-7));
        assertEquals(LOOK, disk.look());
        assertTrue(disk.isUsed());
        assertTrue(disk.holdFsync("raft/** log", Duration.ofSeconds(2)));
        assertEquals(false, disk.showsOnlyWhatIsDurable());
        assertEquals("12 requests, 3 refused", disk.counters());
        disk.releaseFsync();
        disk.close();
        assertEquals(
                List.of(
                        "powerFailure",
                        "tornPowerFailure [-7]",
                        "look",
                        "isUsed",
                        "holdFsync [raft/** log, PT0.2S]",
                        "showsOnlyWhatIsDurable",
                        "counters",
                        "releaseFsync",
                        "close",
                        "line closed"),
                asked);
    }

    @Test
    void everyTroubleArrives() throws IOException {
        List<DiskTrouble> troubles = List.of(
                new DiskTrouble.Full(),
                new DiskTrouble.SlowFsync(Duration.ofMillis(250)),
                new DiskTrouble.Faulty(List.of(DiskTrouble.Operation.FSYNC), "raft/**", 20));
        for (DiskTrouble trouble : troubles) {
            disk.impose(trouble);
            assertEquals(List.of(trouble), disk.troubles());
            disk.lift(trouble);
            assertEquals(List.of("impose [" + trouble + "]", "lift [" + trouble + "]"), asked);
            asked.clear();
        }
        assertTrue(disk.troubles().isEmpty());
    }

    @Test
    void whatFailsThereFailsHereInOneSentence() {
        assertEquals(
                "no space is left", assertThrows(IOException.class, disk::sync).getMessage());
        assertEquals("error unknown disk command 'format'", DiskServer.answer(there, "format"));
    }
}
