package dev.minos.scenario.internal.workload;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.promise.PagePromise;
import dev.minos.system.Capability;
import dev.minos.system.Request;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Pages of keys by prefix, in every mode, while the keys are written and deleted.
 *
 * <p>The keys are {@code p0.00}, {@code p0.01} … {@code p1.00} …, {@value #TO_A_PREFIX} to a prefix. A {@code page} asks
 * for one prefix or for all, from the begin or behind some key, and shows {@code limit} keys at most; it is recorded with
 * what it asked for and what it showed ({@link PagePromise}). Judged are the pages of each mode, of which each must show
 * what was certainly there and nothing that was certainly not; and, as {@code page}, the form of all of them, also of
 * those that may be old.
 *
 * @param limit the most keys that clients ask for at once
 */
public record PageWorkload(int limit) implements WorkloadKind {
    public static final int USUAL_LIMIT = 20;
    static final int TO_A_PREFIX = 10;

    private static final String LIMIT = "limit";

    public PageWorkload {
        if (limit < 1 || limit > SetWorkload.LARGEST) {
            throw new IllegalArgumentException(
                    "the limit of a range scan must be between 1 and " + SetWorkload.LARGEST);
        }
    }

    public PageWorkload() {
        this(USUAL_LIMIT);
    }

    @Override
    public String word() {
        return "pages";
    }

    @Override
    public String description() {
        return "Range scans that must be ordered snapshots of the keys.";
    }

    @Override
    public Set<String> operations() {
        return Set.of("write", "delete");
    }

    @Override
    public boolean writes(String operation) {
        return operation.equals("write");
    }

    @Override
    public Set<Capability> needs() {
        return Set.of(Capability.RANGE);
    }

    @Override
    public Set<String> promises() {
        return Set.of(PagePromise.PAGE);
    }

    @Override
    public ModeResult.Word good(String mode) {
        return ModeResult.Word.KEPT;
    }

    @Override
    public String claim(String mode) {
        return mode.equals(PagePromise.PAGE)
                ? "is an ordered snapshot, with no duplicate key and no key outside the requested range"
                : "return every existing key, no absent key and no stale value";
    }

    @Override
    public String need() {
        return "range scans by prefix";
    }

    @Override
    public WorkloadKind with(YamlMap workload) {
        int given = workload.number(LIMIT, 1, USUAL_LIMIT);
        if (given > SetWorkload.LARGEST) {
            throw workload.mistake(
                    LIMIT,
                    "'limit' is " + given + ", but a range scan returns at most " + SetWorkload.LARGEST + " keys.");
        }
        return new PageWorkload(given);
    }

    @Override
    public Map<String, String> settings() {
        return Map.of(LIMIT, String.valueOf(limit));
    }

    @Override
    public boolean needsOneLog() {
        return true;
    }

    @Override
    public WorkloadClients clients(WorkloadRun run) {
        Set<String> prefixes = new TreeSet<>();
        IntStream.range(0, run.workload().keys()).forEach(key -> prefixes.add(prefix(key)));
        return new WorkloadClients() {
            @Override
            public Client client(ClientSession session) {
                return new PageClient(run, session, limit);
            }

            @Override
            public List<String> finish(ClientSession session) throws InterruptedException {
                return new FinalPages(run, List.copyOf(prefixes), PageWorkload::entry, PageClient::shown).read(session);
            }
        };
    }

    private static ClientSession.Invocation entry(String prefix, String mode) {
        return ClientSession.Invocation.of(new Request.Page(prefix + ".", null, SetWorkload.LARGEST, mode));
    }

    static String prefix(int key) {
        return "p" + key / TO_A_PREFIX;
    }

    static String key(int key) {
        return String.format(Locale.ROOT, "%s.%02d", prefix(key), key % TO_A_PREFIX);
    }

    @Override
    public CheckResult check(History history, CheckContext context) {
        return context.mode().equals(PagePromise.PAGE)
                ? PagePromise.checkShape(history)
                : CheckResult.of(PagePromise.presence(history, context.mode(), context.options()));
    }
}
