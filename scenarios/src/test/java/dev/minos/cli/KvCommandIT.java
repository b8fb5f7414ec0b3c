package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.JvmUnderTest;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Compare;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.Level;
import dev.minos.kv.client.Txn;
import dev.minos.kv.client.Write;
import dev.minos.system.Rig;
import dev.minos.testbed.minos.MinosSystem;
import dev.minos.testing.Await;
import dev.minos.testing.RefusingPort;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code minos kv} against one real node, which the tests share under different keys. */
final class KvCommandIT {
    @TempDir
    static Path directory;

    private static MinosSystem system;
    private static KvClient client;

    @BeforeAll
    static void start() throws Exception {
        system = new MinosSystem(1, directory, Map.of(), 7, Rig.plain(), JvmUnderTest.build());
        system.start(Duration.ofSeconds(90));
        client = KvClient.connect(system.address("n1"));
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        system.close();
    }

    /** The exit code, a blank, and what was printed on either stream. */
    private static String kv(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        int command = all.indexOf("--");
        all.add(command < 0 ? all.size() : command, "--endpoint=" + system.address("n1"));
        return withoutNode(all.toArray());
    }

    private static String withoutNode(Object... words) {
        List<String> all = new ArrayList<>(List.of("kv"));
        Arrays.stream(words).map(String::valueOf).forEach(all::add);
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        int code = Main.execute(both, both, all.toArray(String[]::new));
        return code + " " + text.toString().replaceAll("version \\d+", "version N");
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text.replace('\'', '"'))
                .toString();
    }

    private static void assertMatches(String pattern, String said) {
        assertTrue(said.matches(pattern), said);
    }

    @Test
    void keysAreWrittenComparedAndListed() {
        client.write(Write.put(Bytes.of("s/bytes"), Bytes.of(new byte[] {-1, 0})));
        String mismatch = "1 minos: Not applied: the key holds 'other', version N.\n";

        assertMatches(
                "0 \\{\"done\":true,\"version\":\\d+,\"existed\":false}\n",
                kv("put", "s/text", "value", "--ttl", "1h", "--json"));
        assertEquals("0 version N\n", kv("cas", "s/text", "value", "other"));
        assertEquals(mismatch, kv("cas", "s/text", "value", "other"));
        assertEquals(mismatch, kv("put", "s/text", "more", "--if-absent"));
        assertEquals("0 s/bytes\tbase64:/wA=\ns/text\tother\n", kv("list", "s/", "--level", "default"));
        assertEquals("1 minos: The key 'none' is absent.\n", kv("get", "none"));
    }

    @Test
    void aWatchResumesAfterAVersion() {
        String first = kv("put", "w/1", "x", "--json").replaceAll("(?s).*\"version\":(\\d+).*", "$1");

        assertEquals("0 version N\n", kv("put", "w/1", "y"));
        assertEquals("0 removed\n", kv("delete", "w/1"));
        assertEquals("0 put\tw/1\ty\ndelete\tw/1\n", kv("watch", "w", "--count", "2", "--after", first));

        String json = kv("watch", "w", "--count", "1", "--after", first, "--json");
        assertMatches("0 .*\"cursor\":\"(\\d+\\.0:\\w{8})\",\"bookmark\":\"\\1@.+\"}\n", json);
        String bookmark = json.replaceAll("(?s).*\"bookmark\":\"([^\"]+).*", "$1");
        assertEquals("0 delete\tw/1\n", kv("watch", "w", "--count", "1", "--after", bookmark));
        assertMatches("[1-9].*a different cluster.*\n", kv("watch", "w", "--count", "1", "--after", first + "@other"));
    }

    @Test
    void aLockGivesItsCommandATokenAndReturnsItsExitCode() {
        assertEquals("7 ", kv("lock", "name", "--", "sh", "-c", "test -n \"$MINOS_LOCK_TOKEN\" && exit 7"));
    }

    @Test
    void aWrongLevelAndAnUnreachableNodeHaveTheirExitCodes() {
        assertEquals(
                "64 minos: --level: unknown level 'strong': expected consistent, default or stale.\n",
                kv("get", "a", "--level", "strong"));
        assertMatches(
                "3 minos: Reading a timed out; .*\n",
                withoutNode("get", "a", "--endpoint", "127.0.0.1:1", "--timeout", "300ms"));
    }

    @Test
    void eachOutcomeOfBackupAndRestoreHasItsExitCodeAndOneSentence() throws IOException {
        Path file = directory.resolve("saved.backup");
        assertMatches("0 ID +ROLE +STATE +HTTP +RAFT +VERSION\nn1 +voter +leader +\\S+ +\\S+ +\\S+\n", kv("members"));
        assertEquals("0 version N\n", kv("put", "k", "v"));
        assertMatches("0 saved .*: \\d+ bytes from n1, checksum \\p{XDigit}{64}\n", kv("backup", file.toString()));
        assertMatches(
                "3 minos: .*: no such file or directory.\n",
                kv("backup", directory.resolve("absent/b").toString()));

        Path data = directory.resolve("restored");
        byte[] whole = Files.readAllBytes(file);
        Path cut = Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 1));
        assertMatches(
                "65 minos: The file .* is truncated .*\n", withoutNode("restore", cut, "--id=n1", "--data", data));
        assertMatches("65 minos: .* no such file .*\n", withoutNode("restore", data, "--id=n1", "--data", data));
        assertMatches("(?s)64 minos: Node id 'n 1'.*", withoutNode("restore", file, "--id=n 1", "--data", data));
        assertFalse(Files.exists(data));

        assertMatches("(?s)0 restored the backup of .*", withoutNode("restore", file, "--id=n1", "--data", data));
        assertMatches("(?s)64 minos: .* is not empty.*", withoutNode("restore", file, "--id=n1", "--data", data));
    }

    @Test
    void aStaleBackupWarnsWhenItIsTakenAndWhenItIsRestored() {
        String file = directory.resolve("stale.backup").toString();
        String warning = "minos: This backup is possibly stale: .*may lack acknowledged writes.*\n";
        client.put("k", "v");

        assertMatches("0 saved .*\n" + warning, kv("backup", file, "--level=stale"));
        assertMatches(
                "0 \\{.*\"possiblyStale\":true}\n" + warning,
                withoutNode("restore", file, "--id=n1", "--json", "--data", directory.resolve("rescued")));
        assertMatches("0 \\{.*\"possiblyStale\":false}\n", kv("backup", file, "--json"));
        assertMatches("64 minos: --level: unknown level 'old'.*\n", kv("backup", file, "--level=old"));
    }

    @Test
    void aBackupThatNoNodeSendsPointsToTheStaleOne() throws IOException {
        try (RefusingPort nobody = new RefusingPort()) {
            assertMatches(
                    "3 minos: No node sent a backup in time.*--level stale.*\n",
                    withoutNode(
                            "backup",
                            directory.resolve("none"),
                            "--timeout=1ms",
                            "--endpoint=127.0.0.1:" + nobody.address().getPort()));
        }
    }

    @Test
    void importingAListingMakesNoKeyPermanent() throws IOException {
        client.write(Write.put("l/ttl", "v").expiringAfter(Duration.ofHours(1)));
        client.write(Write.put("l/leased", "v").withLease(client.grantLease(Duration.ofHours(1), null)));
        String file = file(
                "listing.jsonl", kv("list", "l/", "--json", "--level=stale").substring(2));
        client.deletePrefix("l/");

        assertMatches("0 imported 1, skipped 1 leased\nminos: .*minos kv backup.*\n", kv("import", file));

        assertEquals(Optional.empty(), client.get("l/leased"));
        assertTrue(client.get("l/ttl").orElseThrow().expires() != null);
    }

    @Test
    void aTransactionReportsItsBranchAndAMistakeItsLine() throws IOException {
        String txn = file("txn.json", """
                {'compare':[{'key':'t','absent':true}],
                 'success':[{'op':'put','key':'t','value':'1'}],
                 'failure':[{'op':'get','key':'t'}]}""");
        String wrong = file("wrong.json", "{'success':[\n{'op':'put','key':'t','vaule':'1'}]}");

        assertEquals("0 succeeded, version N\nput\tt\tcreated\n", kv("txn", txn));
        assertEquals("1 failed, version N\nget\tt\tversion N\t1\n", kv("txn", txn));
        assertEquals("65 minos: " + wrong + ":2: unknown field \"vaule\". Did you mean 'value'?\n", kv("txn", wrong));
    }

    @Test
    void anEmptyPrefixDeletesNothing() {
        client.put("p/1", "a");
        client.put("p/2", "b");

        assertEquals("64 minos: The prefix is empty; to remove every key, use --all.\n", kv("delete", "--prefix", ""));
        assertTrue(kv("delete", "--prefix", "p/", "--if-value", "a").startsWith("64 "));
        assertEquals("0 removed 2 keys\n", kv("delete", "--prefix", "p/"));
    }

    @Test
    void aLeaseTakesItsKeysAlong() {
        String lease = kv("lease", "grant", "1h").substring(2).strip();

        assertEquals("0 version N\n", kv("put", "l/1", "a", "--lease", lease));
        assertEquals("0 extended by 3600000 ms\n", kv("lease", "keep-alive", lease, "--once"));
        assertTrue(kv("lease", "show", lease).endsWith("\nl/1\n"));
        assertEquals("0 revoked\n", kv("lease", "revoke", lease));
        assertEquals(Optional.empty(), client.get("l/1"));
        assertTrue(kv("lease", "keep-alive", lease).startsWith("1 "));
        assertTrue(kv("put", "l/1", "a", "--lease", lease).startsWith("1 minos: The lease has expired"));
    }

    @Test
    void whatIsExportedIsImported() throws IOException {
        Bytes binary = Bytes.of(new byte[] {'x', '/', -1, 0});
        client.write(Write.put(binary, binary));
        client.write(Write.put("x/ttl", "two\nlines").expiringAfter(Duration.ofHours(1)));
        String exported = kv("export", "x/").substring(2);
        client.write(Write.put("x/leased", "v").withLease(client.grantLease(Duration.ofHours(1), null)));
        assertEquals(
                "0 " + exported + "minos: Keys skipped because they are attached to a lease: 1.\n", kv("export", "x/"));
        client.deletePrefix("x/");
        String more =
                "{'key':'x/old','value':'','expires':'2001-01-01T00:00:00Z'}\r\n\r\n{'key':'x/2','value':'a'}\n{'key':'x/2','value':'b'}";
        String file = file("keys.jsonl", "\uFEFF" + exported + more);

        assertEquals("0 imported 4, skipped 1 expired\n", kv("import", file));

        assertEquals(binary, client.get(binary, Level.CONSISTENT).orElseThrow().value());
        Entry ttl = client.get("x/ttl").orElseThrow();
        assertTrue(ttl.value().text().equals("two\nlines") && ttl.expires() != null, ttl.toString());
        assertEquals("b", client.get("x/2").orElseThrow().value().text());
        assertEquals("0 imported 0, kept 4 existing, skipped 1 expired\n", kv("import", file, "--if-absent"));
    }

    @Test
    void flagsSurviveAnExportAndAnImport() throws IOException {
        client.write(Write.put("flagged", "v").withFlags(-1));
        String exported = "{\"key\":\"flagged\",\"value\":\"v\",\"flags\":\"18446744073709551615\"}\n";
        assertEquals("0 " + exported, kv("export", "flagged"));
        client.delete("flagged");

        assertEquals("0 imported 1\n", kv("import", file("flags.jsonl", exported)));

        assertEquals(-1, client.get("flagged").orElseThrow().flags());
        assertMatches(
                "65 .*flags.* must be a number.*\n",
                kv("import", file("bad.jsonl", "{'key':'k','value':'','flags':'-1'}")));
    }

    @Test
    void aDamagedFileImportsNothing() throws IOException {
        String file = file("cut.jsonl", "{'key':'d/1','value':'a'}\n{'key':'d/2','val");

        String said = kv("import", file);

        assertTrue(said.startsWith("65 minos: " + file + ":2: "), said);
        assertEquals(Optional.empty(), client.get("d/1"));
    }

    /** The smaller sizes exceed the node's limits, the larger ones those of any node. */
    @ParameterizedTest
    @CsvSource({"5000,1", "70000,1", "3,1048577", "3,2500000", "3,4000000"})
    void anOversizedKeyOrValueImportsNothing(int keyBytes, int valueBytes) throws IOException {
        String file = file(
                "large.jsonl",
                "{'key':'o/1','value':'a'}\n{'key':'" + "k".repeat(keyBytes) + "','value':'" + "v".repeat(valueBytes)
                        + "'}\n");

        assertMatches("65 minos: .*large.jsonl:2: .* Nothing was imported.\n", kv("import", file));
        assertEquals(Optional.empty(), client.get("o/1"));
    }

    @Test
    void connectionOptionsMayPrecedeTheSubcommand() {
        String address = system.address("n1");
        client.put("before", "v");

        assertEquals("0 v\n", withoutNode("--endpoint", address, "get", "before"));
        assertMatches("0 \\d+\n", withoutNode("--endpoint", address, "lease", "grant", "1s"));
        assertMatches("0 \\d+\n", withoutNode("lease", "--endpoint", address, "grant", "1s"));
        assertEquals("0 v\n", withoutNode("--endpoint=n99", "get", "before", "--endpoint", address));
        assertMatches("64 minos: --timeout is 'x'.*\n", withoutNode("--timeout=x", "get", "a", "--endpoint", address));
    }

    /** One child has lost its parent, and one its environment. */
    @ParameterizedTest
    @CsvSource({"lock,held-lock,''", "elect,held-seat,me"})
    void theTokenGuardsTransactionsAndTheCommandDiesWithItsHolder(String command, String name, String value)
            throws Exception {
        Path pids = directory.resolve(name + ".pids");
        String script = file(name + ".sh", """
                trap : TERM
                (sleep 600 & echo $! >>$1)
                env -i sleep 600 & echo $! >>$1
                echo $$ >>$1
                echo running $MINOS_LOCK_TOKEN$MINOS_LEADER_TOKEN.
                wait
                """);
        Shell shell = new Shell(directory);
        Path output = shell.newOutput();
        Process holder = shell.begin(
                "exec ./minos kv --endpoint %s %s --ttl 6s %s %s -- sh %s %s"
                        .formatted(system.address("n1"), command, name, value, script, pids),
                output);
        List<ProcessHandle> started = new ArrayList<>();
        try {
            shell.await(holder, output, "running ");
            Files.readAllLines(pids)
                    .forEach(pid ->
                            started.add(ProcessHandle.of(Long.parseLong(pid)).orElseThrow()));
            long token = Long.parseLong(Files.readString(output).replaceAll("(?s).*running (\\d+)\\..*", "$1"));
            Txn guarded = Txn.when(Compare.version(name, token));
            long lease = client.get(name).orElseThrow().lease();
            Instant first = client.leaseInfo(lease).orElseThrow().expires();
            Await.until(
                    "a renewal",
                    () -> client.leaseInfo(lease).orElseThrow().expires().isAfter(first));
            assertTrue(client.txn(guarded).succeeded());

            holder.destroyForcibly();
            Await.until("the command to be killed", () -> started.stream().noneMatch(KvCommandIT::runs));
            client.revokeLease(lease);
            assertFalse(client.txn(guarded).succeeded());
        } finally {
            holder.destroyForcibly();
            started.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** The command ignores SIGTERM. The paused process is the holder or the node. */
    @TakesLong
    @ParameterizedTest
    @CsvSource({"lock,paused-holder,'',true", "elect,paused-node,me,false"})
    void theCommandIsDeadBeforeItsLeaseCanExpire(String command, String name, String value, boolean pausesHolder)
            throws Exception {
        Path beats = directory.resolve(name + ".beats");
        String script = file(name + ".sh", """
                trap 'echo terminated' TERM
                date +%s%3N >$1
                echo running $$.
                while :; do date +%s%3N >>$1; sleep 0.02; done
                """);
        Shell shell = new Shell(directory);
        Path output = shell.newOutput();
        Process holder = shell.begin(
                "exec ./minos kv --endpoint %s %s --ttl 6s %s %s -- sh %s %s"
                        .formatted(system.address("n1"), command, name, value, script, beats),
                output);
        try {
            shell.await(holder, output, "running ");
            ProcessHandle running = ProcessHandle.of(
                            Long.parseLong(Files.readString(output).replaceAll("(?s).*running (\\d+)\\..*", "$1")))
                    .orElseThrow();
            long lease = client.get(name).orElseThrow().lease();
            // Just after a renewal, so that no other one comes before the pause.
            Instant first = client.leaseInfo(lease).orElseThrow().expires();
            Await.until(
                    "a renewal",
                    () -> client.leaseInfo(lease).orElseThrow().expires().isAfter(first));
            Instant expires = client.leaseInfo(lease).orElseThrow().expires();
            if (pausesHolder) {
                signal("STOP", holder.pid());
            } else {
                system.process("n1").pause();
            }
            try {
                Await.until("the command to be killed", () -> !runs(running));
            } finally {
                if (pausesHolder) {
                    signal("CONT", holder.pid());
                } else {
                    system.process("n1").resume();
                }
            }

            List<String> times = Files.readAllLines(beats);
            Instant last = Instant.ofEpochMilli(Long.parseLong(times.get(times.size() - 1)));
            assertTrue(last.isBefore(expires), "the command ran at " + last + ", the lease lasted until " + expires);
            assertTrue(holder.waitFor(1, TimeUnit.MINUTES));
            assertEquals(2, holder.exitValue());
            assertEquals(!pausesHolder, Files.readString(output).contains("terminated"));
        } finally {
            holder.destroyForcibly();
        }
    }

    private static void signal(String name, long pid) throws Exception {
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid)
                        .start()
                        .waitFor());
    }

    /** An orphan stays a zombie where nobody reaps it; a zombie has no command. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    @Test
    void aLockIsHeldUntilTheBackgroundJobsOfItsCommandHaveEnded() {
        Path done = directory.resolve("done");

        // The job starts another and exits.
        String jobs = "(sleep 0.3; (sleep 0.5; touch " + done + ") &) >/dev/null 2>&1 & exit 7";
        assertEquals("7 ", kv("lock", "start", "--", "sh", "-c", jobs));

        assertTrue(Files.exists(done));
    }

    @Test
    void aLeaderThatIsStoppedResigns() throws Exception {
        Shell shell = new Shell(directory);
        Path output = shell.newOutput();
        String elect = "./minos kv elect --endpoint " + system.address("n1") + " --ttl 1h boss ";
        Process first = shell.begin("exec " + elect + "one", output);
        try {
            shell.await(first, output, "elected, token ");
            assertTrue(kv("elect", "boss").startsWith("0 one\ttoken "));
            assertEquals("1 minos: Another candidate leads 'boss'.\n", kv("elect", "boss", "two", "--wait", "100ms"));
            // A candidate that is stopped leaves the queue, or the last one below would wait for an hour.
            Process waiting = shell.begin("exec " + elect + "waiting", shell.newOutput());
            try {
                Await.until("its ticket", () -> kv("list", ".queue").contains("boss"));
            } finally {
                waiting.destroy();
            }
            assertTrue(waiting.waitFor(1, TimeUnit.MINUTES));
            assertFalse(kv("list", ".queue").contains("boss"));
            first.destroy();
            assertTrue(first.waitFor(1, TimeUnit.MINUTES));
        } finally {
            first.destroyForcibly();
        }

        assertEquals("1 minos: 'boss' has no leader.\n", kv("elect", "boss"));
        String said = kv(
                "elect", "--ttl", "1h", "boss", "two", "--", "sh", "-c", "test -n \"$MINOS_LEADER_TOKEN\" && exit 7");
        assertTrue(said.startsWith("7 "), said);
    }
}
