package dev.minos.fault.internal.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.fault.internal.namespace.Inside;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What each fault leaves on the disk when it strikes at a held step. */
@Timeout(120)
@TakesLong
class CrashPointsIT {
    private static final String REPLACES = "printf old > a; sync a .; printf newer > b; sync b; mv b a || touch failed;"
            + " sync a; printf 12345678 >> a; sync .; touch done; exec sleep 600";
    private static final String RENAME = "rename a following create b";
    private static final String APPEND = "write a following fsync a";

    @Test
    void eachFaultLeavesTheStateOfItsStep() throws Exception {
        assumeTrue(VolatileDisk.obstacle() == null, VolatileDisk.obstacle());
        Inside.run(Strikes.class);
    }

    public static final class Strikes implements Inside.Body {
        @Override
        public void run() throws Exception {
            assertEquals(Map.of("a", "old", "b", "newer"), left(REPLACES, RENAME, "kill n1"));
            assertEquals(Map.of("a", "old"), left(REPLACES, "fsync b following write b", "unsync-drop n1"));
            assertEquals(Map.of("a", "newer"), left(REPLACES, APPEND, "unsync-drop n1"));
            assertEquals(Map.of("a", "old"), left(REPLACES, APPEND, "unsync-drop n1 strict"));
            assertEquals(
                    Map.of("a", "newer"), left(REPLACES, "create done following fsync .", "unsync-drop n1 strict"));
            String torn = left(REPLACES, APPEND, "torn-write n1").getOrDefault("a", "");
            assertTrue(torn.matches("newer\\d{1,7}\0*"), torn);
            assertEquals(
                    Map.of("a", "old12345678", "b", "newer", "failed", "", "done", ""),
                    left(REPLACES, RENAME, "disk-error n1 once"));

            String moves = "mkdir x y; printf v > x/a; sync x/a x .; mv x/a y; sync x; touch done; exec sleep 600";
            assertEquals(Map.of("y/a", "v"), left(moves, "create done following fsync .", "unsync-drop n1 strict"));

            String overwrites = "printf old > a; sync a; printf new 1<> a; exec sleep 600";
            assertEquals(Map.of("a", "old"), left(overwrites, APPEND, "kill n1"));
            assertTrue(left(overwrites, APPEND, "torn-write n1")
                    .getOrDefault("a", "")
                    .matches("old|new"));
        }
    }

    private static Map<String, String> left(String script, String step, String fault) throws Exception {
        try (OneNode node = new OneNode(script)) {
            AtomicBoolean isReached = new AtomicBoolean();
            Effect effect = Fault.parse(fault).on(node);
            node.disk.steps().listen(seen -> {
                boolean holds = seen.step().text().equals(step) && isReached.compareAndSet(false, true);
                return () -> holds;
            });
            node.process("n1").start();
            Await.until(step, isReached::get);
            effect.install();
            assertTrue(effect.installed().proven());
            assertEquals(step, effect.installed().facts().get("step"));
            Await.until(
                    "the end",
                    () -> !node.process("n1").isAlive()
                            || Files.exists(node.data().resolve("done")));
            Map<String, String> files = new TreeMap<>();
            try (var paths = Files.walk(node.data())) {
                for (Path file : paths.filter(Files::isRegularFile).toList()) {
                    files.put(node.data().relativize(file).toString(), Files.readString(file));
                }
            }
            return files;
        }
    }
}
