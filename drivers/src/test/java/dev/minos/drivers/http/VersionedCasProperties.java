package dev.minos.drivers.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Doubt;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Verdict;
import dev.minos.drivers.DrivenSystem;
import dev.minos.drivers.driver.DescribedTarget;
import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.StoreAccess;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.http.VersionedStore.Shape;
import dev.minos.drivers.http.VersionedStore.Versions;
import dev.minos.drivers.preflight.DescriptionMismatchException;
import dev.minos.drivers.preflight.Preflight;
import dev.minos.history.Outcome;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.described.SystemDescription;
import dev.minos.system.described.SystemFile;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.time.Duration;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

/** The HTTP driver's CAS by version, from the system file to the verdict. */
final class VersionedCasProperties {
    private static final int MAX_OPERATIONS = 1000;

    @Provide
    Arbitrary<Shape> shapes() {
        Arbitrary<Boolean> either = Arbitraries.of(true, false);
        return Combinators.combine(Arbitraries.of(Versions.class), either, either, either)
                .as(Shape::new);
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void aCorrectStoreIsNeverAccused(@ForAll("shapes") Shape shape, @ForAll long seed) throws IOException {
        try (VersionedStore store = new VersionedStore(shape, seed);
                DriverClient client = client(store.file())) {
            int successes = 0;
            int mismatches = 0;
            for (int i = 0; successes < 6 || mismatches < 6; i++) {
                assertTrue(i < MAX_OPERATIONS, "too few operations were decided");
                Reply reply = client.execute(store.invoke());
                store.complete(reply);
                successes += reply.outcome() == Outcome.OK ? 1 : 0;
                mismatches += Reply.MISMATCH.equals(reply.error()) ? 1 : 0;
            }
            assertInstanceOf(Verdict.Linearizable.class, verdict(store));
        }
    }

    @Property(tries = 24)
    void aStoreThatIgnoresTheConditionIsCaught(@ForAll("shapes") Shape shape) throws IOException {
        try (VersionedStore store = new VersionedStore(shape, 1);
                DriverClient client = client(store.file().replace("If-Match", "Ignored"))) {
            for (int i = 0; i == 0 || !(verdict(store) instanceof Verdict.Violated); i++) {
                assertTrue(i < MAX_OPERATIONS, "no violation was found");
                store.complete(client.execute(store.invoke()));
            }
        }
    }

    @Property(tries = 24)
    void aCorrectFilePassesThePreflight(@ForAll("shapes") Shape shape) throws IOException {
        try (VersionedStore store = new VersionedStore(shape, 1)) {
            assertTrue(preflight(store.file()));
        }
    }

    @Example
    void aVersionThatIsAlwaysRejectedIsNoMismatch() throws IOException {
        try (VersionedStore store = new VersionedStore(new Shape(Versions.INDEX, true, true, false), 1);
                DriverClient client = client(store.file().replace("{version}", "old-{version}"))) {
            assertEquals(Outcome.OK, client.execute(new Request.Write("k", "a")).outcome());
            Reply reply = client.execute(new Request.Cas("k", "a", "b"));
            assertEquals(Outcome.FAIL, reply.outcome());
            assertFalse(reply.decided());
        }
    }

    @Example
    void thePreflightFindsMistakesInTheFile() throws IOException {
        assertMistake("If-Match", "If-Mach", "how the request passes {version}");
        assertMistake("status: 412", "status: 409", "outdated version must mean 'mismatch'");
        assertMistake("mismatch, value: /value", "mismatch, value: /valeu", "has nothing at the rule's 'value'");
        assertMistake("header:ETag", "header:E-Tag", "the read returned no version");
        assertMistake("#delete", "delete", "versions recur after a delete");
    }

    @Example
    void aFileWhoseReadHasNoVersionIsRejected() throws IOException {
        try (VersionedStore store = new VersionedStore(new Shape(Versions.INDEX, true, true, false), 1)) {
            String file = store.file().replace(", version: 'header:ETag'", "");
            Exception mistake = assertThrows(FileMistakeException.class, () -> SystemFile.parse("mine.yaml", file));
            assertTrue(mistake.toString().contains("rule of the read at mine.yaml:10"), mistake::toString);
        }
    }

    private static void assertMistake(String right, String wrong, String shown) throws IOException {
        try (VersionedStore store = new VersionedStore(new Shape(Versions.PER_KEY, true, true, true), 1)) {
            String file = store.file().replace(right, wrong);
            String message = String.valueOf(assertThrows(DescriptionMismatchException.class, () -> preflight(file))
                    .getMessage());
            assertTrue(message.startsWith("mine.yaml:") && message.contains(shown), message);
        }
    }

    /** A run is checked in this way, because Minos knows what its own client's errors mean. */
    private static Verdict verdict(VersionedStore store) {
        return Linearizability.check(store.history(), CheckOptions.defaults().ignoring(Doubt.Kind.ofReading()));
    }

    private static StoreAccess access(SystemDescription description) {
        Endpoints nodes = new Endpoints(description.endpoints(), "http", VersionedStore.PREFIX);
        return description.access(description.driver().connect(nodes), nodes, client -> client);
    }

    private static DriverClient client(String file) {
        return access(SystemFile.parse("mine.yaml", file))
                .connector()
                .client("n1", Duration.ofSeconds(30), new UnexplainedTally());
    }

    private static boolean preflight(String file) throws DescriptionMismatchException {
        SystemDescription description = SystemFile.parse("mine.yaml", file);
        Preflight.Time time = new Preflight.Time() {
            private long now;

            @Override
            public long nanos() {
                return now;
            }

            @Override
            public void pause(Duration duration) {
                now += Duration.ofSeconds(1).toNanos();
            }
        };
        return new DescribedTarget(access(description), new DrivenSystem(description), () -> false)
                .preflight(warning -> fail(warning), time);
    }
}
