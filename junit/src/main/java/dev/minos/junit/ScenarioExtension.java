package dev.minos.junit;

import dev.minos.junit.internal.HostLibraries;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.internal.describe.Timing;
import dev.minos.scenario.internal.explain.ViolationText;
import dev.minos.system.internal.host.Means;
import dev.minos.testbed.Testbed;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Runs the scenario of a {@link MinosTest} and says what its verdict means for the test. Stateless. */
final class ScenarioExtension implements BeforeTestExecutionCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ScenarioExtension.class);
    private static final String RESULT = "result";
    private static final long MOST_SEEDS = 1_000_000_000L;

    @Override
    public void beforeTestExecution(ExtensionContext context) throws IOException, InterruptedException {
        MinosTest wanted = AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), MinosTest.class)
                .orElseThrow(() -> new IllegalStateException("only for tests with @MinosTest"));
        Scenario scenario = adjusted(loaded(wanted), wanted);
        String obstacle = Means.obstacle(scenario.needs());
        if (obstacle != null) {
            String why = "The faults of " + scenario.name() + " cannot be injected here: " + obstacle + ".";
            throw wanted.skipIfUnavailable()
                    ? new TestAbortedException(why)
                    : new IllegalStateException(why + " To skip the test instead, set skipIfUnavailable = true.");
        }
        // A test that is to be repeated names its seed, or its file does; another one shall not test the same for ever.
        long seed = wanted.seed() == 0
                ? scenario.seedOr(ThreadLocalRandom.current().nextLong(1, MOST_SEEDS))
                : wanted.seed();
        PrintWriter told = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        told.println("scenario " + scenario.name() + ", seed " + seed);
        String command = "@MinosTest " + context.getRequiredTestClass().getName() + "."
                + context.getRequiredTestMethod().getName();
        RunResult result =
                Testbed.run(scenario.withSeed(null), wanted.system(), seed, Path.of(wanted.out()), told, command);
        told.println(result.sentence());
        // What comes after the test may look at it, however it ends.
        context.getStore(NAMESPACE).put(RESULT, result);
        judge(result, seed);
    }

    private static Scenario loaded(MinosTest wanted) throws IOException {
        try {
            HostLibraries.require(ScenarioExtension.class.getClassLoader(), wanted.system());
            return Testbed.scenario(wanted.scenario(), wanted.system());
        } catch (LinkageError e) {
            throw HostLibraries.incompatible(e);
        }
    }

    private static Scenario adjusted(Scenario scenario, MinosTest wanted) {
        Scenario adjusted = wanted.nodes() == 0 ? scenario : scenario.withNodes(wanted.nodes());
        if (wanted.clients() != 0) {
            adjusted = adjusted.withClients(wanted.clients());
        }
        if (!wanted.time().isEmpty()) {
            Duration time = YamlMap.parseDuration(wanted.time());
            if (time == null || time.isZero()) {
                throw new IllegalArgumentException(
                        "time is '" + wanted.time() + "', expected a time such as 30s or 5m.");
            }
            adjusted = adjusted.withTime(time);
        }
        if (adjusted.timing().time().equals(Timing.ENDLESS)) {
            throw new IllegalArgumentException(scenario.name() + " runs until it is stopped: set a time.");
        }
        return adjusted;
    }

    /** Returns when the run went as expected. */
    static void judge(RunResult result, long seed) throws IOException {
        if (result.conclusion() == Conclusion.FAILED) {
            throw new IOException(result.sentence() + " " + where(result, seed));
        }
        if (result.conclusion() != Conclusion.EXPECTED) {
            List<String> lines = new ArrayList<>();
            String word = result.conclusion() == Conclusion.UNKNOWN ? "unknown, which is not a pass" : "violated";
            lines.add(result.scenario().name() + " is " + word + ": " + result.sentence());
            result.modes().stream()
                    .filter(mode -> !mode.met() && !mode.anomalies().isEmpty())
                    .forEach(mode -> lines.addAll(ViolationText.below(result, mode)));
            lines.addAll(ViolationText.ofCluster(result.directory()));
            lines.add(where(result, seed));
            throw new AssertionFailedError(String.join(System.lineSeparator(), lines));
        }
    }

    private static String where(RunResult result, long seed) {
        return "Seed " + seed + "; report: "
                + result.directory().resolve("report.html").toAbsolutePath();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RunResult.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Object result = context.getStore(NAMESPACE).get(RESULT);
        if (result == null) {
            throw new ParameterResolutionException("the result is not available until the scenario has run");
        }
        return result;
    }
}
