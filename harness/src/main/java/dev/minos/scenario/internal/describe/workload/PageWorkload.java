package dev.minos.scenario.internal.describe.workload;

import dev.minos.checker.CheckResult;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.promise.PagePromise;
import dev.minos.scenario.internal.describe.state.RangeState;
import dev.minos.system.Capability;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Locale;

/**
 * Pages of keys by prefix, in every mode, while the keys are written and deleted.
 *
 * <p>The keys are {@code p0.00}, {@code p0.01} … {@code p1.00} …, {@value #TO_A_PREFIX} to a prefix. A {@code page} asks
 * for one prefix or for all, from the begin or behind some key, and shows {@code limit} keys at most; it is recorded with
 * what it asked for and what it showed ({@link PagePromise}). Judged are the pages of each mode, of which each must show
 * what was certainly there and nothing that was certainly not; and, as {@code page}, the form of all of them, also of
 * those that may be old.
 */
public final class PageWorkload implements WorkloadProvider, Range.Declared {
    private static final int TO_A_PREFIX = 10;
    private static final String LIMIT = "limit";

    @Override
    public List<Range> ranges() {
        return List.of(
                new Range("keys", 1, 40, 500),
                new Range(LIMIT, 1, 15, SetWorkload.LARGEST),
                new Range("delete", 0, 20, 70));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        int limit = settings.number(LIMIT, 1, 20);
        if (limit > SetWorkload.LARGEST) {
            throw settings.mistake(
                    LIMIT,
                    "'limit' is " + limit + ", but a range scan returns at most " + SetWorkload.LARGEST + " keys.");
        }
        return new WorkloadDefinition("pages", "Range scans that must be ordered snapshots of the keys.")
                .generator(List.of("write"), List.of("delete", "MODE-read"))
                .clients(run -> session -> client(run, session, limit))
                .state((history, workload) -> RangeState.of(history))
                .checker(
                        "return every existing key, no absent key and no stale value",
                        (history, context) ->
                                CheckResult.of(PagePromise.presence(history, context.mode(), context.options())))
                .guarantee(
                        PagePromise.PAGE,
                        "is an ordered snapshot, with no duplicate key and no key outside the requested range",
                        (history, context) -> PagePromise.checkShape(history))
                .paddedValues()
                .freshKeys()
                .needs(Capability.RANGE)
                .setting(LIMIT, limit);
    }

    private static WorkloadClients.Client client(WorkloadRun run, ClientSession session, int limit) {
        Generator generator = new Generator(session.number());
        return operation -> {
            int key = session.random().nextInt(run.workload().keys());
            String mode = operation.mode();
            if (mode == null) {
                return session.execute(generator.next(operation, key(key)));
            }
            String prefix = session.random().nextBoolean() ? prefix(key) + "." : "p";
            String after = session.random().nextBoolean() ? key(key) : null;
            Request page = new Request.Page(prefix, after, 1 + session.random().nextInt(limit), mode);
            return session.record(ClientSession.Invocation.of(page), () -> session.send(page), RangeState::shown);
        };
    }

    private static String prefix(int key) {
        return "p" + key / TO_A_PREFIX;
    }

    private static String key(int key) {
        return String.format(Locale.ROOT, "%s.%02d", prefix(key), key % TO_A_PREFIX);
    }
}
