package dev.minos.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a test that first runs a scenario, as {@code minos run} does. The run's verdict decides what follows:
 * <ul>
 *   <li>as expected: the statements of the test follow, which may inspect the {@link dev.minos.scenario.RunResult} that
 *     they take as a parameter;
 *   <li>violated: the test fails with the anomalies, their evidence and the path of the report;
 *   <li>unknown (the run tested too little): the test fails, too; it is never green;
 *   <li>the machine cannot inject the scenario's faults: the test fails, unless it has {@link #skipIfUnavailable};
 *   <li>the testbed itself failed: the test ends with that exception, an error and no failure.
 * </ul>
 *
 * <p>JUnit's {@code @Timeout} applies only to the statements of the test; a scenario has its own time limits.
 *
 * <p>These tests never run in parallel with each other, because two clusters at once would compete for processors.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Test
@ResourceLock("dev.minos.machine")
@ExtendWith(ScenarioExtension.class)
public @interface MinosTest {
    /** The name of a built-in scenario ({@code minos list scenarios}), or the path of a file that ends with {@code .yaml}. */
    String scenario();

    /** The random seed. With 0 the file's seed applies, or else a random one, which a failure reports. */
    long seed() default 0;

    /** The duration of the fault phase, such as {@code 10s}, in place of the scenario's own time. */
    String time() default "";

    /** The number of nodes; 0 keeps the scenario's. */
    int nodes() default 0;

    /** The number of clients; 0 keeps the scenario's. */
    int clients() default 0;

    /**
     * The system under test, as {@code minos run --system} takes it: Minos' own nodes, the file that describes a store,
     * or the name of a {@link dev.minos.system.SystemFactory} of yours.
     */
    String system() default "minos";

    /**
     * True if the test is skipped where its faults cannot be injected. By default it fails, since it has tested
     * nothing.
     */
    boolean skipIfUnavailable() default false;

    /** The directory that keeps the run's history, logs and report. */
    String out() default "target/minos-runs";
}
