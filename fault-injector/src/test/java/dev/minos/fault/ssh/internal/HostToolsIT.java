package dev.minos.fault.ssh.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.FakeClock;
import dev.minos.fault.internal.clock.ClockReader;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.fault.internal.support.Tools;
import dev.minos.fault.ssh.FakeDates;
import dev.minos.fault.ssh.Hosts;
import dev.minos.fault.ssh.SshConnection;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts differ in their keys, their {@code date} and their kernel. One real sshd, with fakes of those programs. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set by start
@TakesLong
class HostToolsIT {
    private static final Trouble DUPLICATE = new Trouble.Packets(Trouble.Mishap.DUPLICATE, 2_000);
    private static final Trouble LOSE = new Trouble.Packets(Trouble.Mishap.LOSE, 2_000);
    private static final String REFUSAL = "Error: netem: cannot mix duplicating netems with other netems in tree.";

    /** A tc whose kernel has every queue, and refuses a second netem in a tree if either of them duplicates. */
    private static final String STRICT_TC = """
            tree=$0.tree
            case "$*" in
              *" root "*) : >"$tree" ;;
              *"class add"*) echo 'Warning: sch_htb: quantum of class is big.' >&2 ;;
              *netem*)
                echo "$*" >>"$tree"
                if [ "$(wc -l <"$tree")" -gt 1 ] && grep -q duplicate "$tree"; then echo '%s' >&2; exit 2; fi ;;
            esac
            """.formatted(REFUSAL);

    private Path directory;
    private Hosts hosts;
    private SshConnection ssh;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        String obstacle = Hosts.obstacle();
        assumeTrue(obstacle == null, obstacle);
        directory = temporary;
        hosts = Hosts.start(directory, 1);
        ssh = SshConnection.open(hosts.host(1));
    }

    @AfterEach
    void removeFakes() throws IOException {
        hosts.removeFakes();
    }

    @AfterAll
    void stop() throws IOException {
        try (Hosts closedLast = hosts;
                SshConnection closedFirst = ssh) {
            // Either is null if the tests were skipped.
        }
    }

    @Test
    void theEd25519KeysOfHostAndUserAreHandledByBouncyCastle() throws IOException {
        assertTrue(Files.readString(directory.resolve("known_hosts")).contains(" ssh-ed25519 "));
        assertEquals("root", ssh.run("id -un"));
        assertEquals(
                "BouncyCastleEdDSASupport",
                SecurityUtils.getEdDSASupport().orElseThrow().getClass().getSimpleName());
    }

    /** With Bouncy Castle present, the SSH library gives it PEM files as well. */
    @ParameterizedTest
    @ValueSource(strings = {"-t ecdsa", "-t ecdsa -m PKCS8", "-t rsa -b 2048 -m PEM"})
    void otherKindsOfKeysLogIn(String kind) throws IOException {
        String name = "key" + kind.replace(" ", "");
        Tools.run(List.of("sh", "-c", "ssh-keygen -q -N '' " + kind + " -f \"$0\"", directory + "/" + name));
        Files.writeString(
                directory.resolve("key.pub"),
                Files.readString(directory.resolve(name + ".pub")),
                StandardOpenOption.APPEND);

        try (SshConnection other = SshConnection.open(hosts.host(1, name, "known_hosts"))) {
            assertEquals("root", other.run("id -un"));
        }
    }

    @Test
    void theDateOfUutilsReadsAFakedClock() throws IOException {
        hosts.fake("date", FakeDates.UUTILS);
        removeEveryReaderButDate();

        assertReadsAnHourAhead();
    }

    @Test
    void anotherProgramStandsInForADateThatCannot() throws IOException {
        assumeTrue(ssh.execute("python3 -c 1 || perl -MTime::HiRes -e 1").code() == 0, "needs python3 or perl");
        for (String date : List.of(FakeDates.WITHOUT_NANOSECONDS, FakeDates.STATIC)) {
            hosts.fake("date", date);

            assertReadsAnHourAhead();
        }
    }

    @Test
    void clocksAreUnavailableWhereNoProgramCanReadThem() throws IOException {
        assumeTrue(FakeClock.obstacle() == null, FakeClock.obstacle());
        hosts.fake("date", FakeDates.WITHOUT_NANOSECONDS);
        removeEveryReaderButDate();

        String reason = "host n1: " + ClockReader.NONE_WORKS;
        assertEquals(reason, HostClock.obstacle(ssh));
        assertEquals(
                reason,
                assertThrows(IOException.class, () -> HostClock.at(ssh, directory + "/clock"))
                        .getMessage());
    }

    private void removeEveryReaderButDate() throws IOException {
        for (String program : List.of("busybox", "perl", "python3")) {
            hosts.fake(program, FakeDates.MISSING);
        }
    }

    private void assertReadsAnHourAhead() throws IOException {
        assumeTrue(FakeClock.obstacle() == null, FakeClock.obstacle());
        Path file = directory.resolve("clock");
        HostClock machine = HostClock.open(ssh, file.toString());
        Map<String, String> environment = FakeClock.at(file).environment();
        Files.writeString(file, "+3600\n");

        long before = System.currentTimeMillis();
        FakeClock.Reading reading = machine.read(environment);
        long after = System.currentTimeMillis();

        long seen = reading.seen() - Duration.ofHours(1).toMillis();
        List<Long> times = List.of(before, reading.before(), seen, reading.after(), after);
        assertEquals(times.stream().sorted().toList(), times);
    }

    @Test
    void duplicateIsUnavailableWhereTheKernelRefusesToMixNetems() throws IOException {
        hosts.fake("tc", STRICT_TC);
        Shaper shaper = Shaper.of(Shell.of(ssh), cluster(3));

        String reason = shaper.obstacle(DUPLICATE);
        assertNotNull(reason);
        assertTrue(reason.startsWith("host n1: the kernel refuses a duplicating netem"), reason);
        assertTrue(reason.contains("(tc: " + REFUSAL + ")"), reason);
        assertNull(shaper.obstacle(LOSE));
        assertNull(shaper.obstacle(new Trouble.Throttle(1_000)));
    }

    @Test
    void duplicateIsAvailableWithOnePeerOrAKernelThatMixes() throws IOException {
        hosts.fake("tc", STRICT_TC);
        assertNull(Shaper.of(Shell.of(ssh), cluster(2)).obstacle(DUPLICATE));

        hosts.fake("tc", "exit 0\n");
        assertNull(Shaper.of(Shell.of(ssh), cluster(3)).obstacle(DUPLICATE));
    }

    @Test
    void aKernelWithoutNetemIsNotBlamedForMixing() throws IOException {
        hosts.fake("tc", "case \"$*\" in *netem*) exit 2 ;; esac\n");

        String reason = Shaper.of(Shell.of(ssh), cluster(3)).obstacle(DUPLICATE);
        assertTrue(String.valueOf(reason).contains("modprobe sch_netem"), reason);
    }

    /** Only their number matters: nothing is sent to them. */
    private List<InetAddress> cluster(int nodes) {
        return Collections.nCopies(nodes, ssh.host().address());
    }
}
