package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Locks with fencing tokens: lock {@code l7} protects register {@code r7}.
 *
 * <p>The guarantees for each lock: an {@code acquire} that begins after another has ended gets a greater token, and no
 * two get the same; a lock that has not been released is not granted to another client before it expires; and a write
 * (a {@code cas} of the register, whose values begin with the token) that begins after another was accepted is not
 * accepted with a smaller token. Two clients that both believe they hold the lock violate none of them.
 *
 * <p>The time of a lock begins when its request was sent at the earliest, and is over when the next owner got its
 * response at the latest; so the two recorded times must be further apart than the time to live, whatever happened in
 * between. A small margin allows for clock drift.
 */
public final class FencingPromise {
    /** The name of this guarantee. */
    public static final String FENCING = "fencing";

    public static final String ACQUIRE = "acquire";
    public static final String RELEASE = "release";
    public static final String FENCED = "fenced";
    public static final String LOCK = "l";
    public static final String REGISTER = "r";

    private static final int LEAST_OWNERS = 2;

    private FencingPromise() {}

    /** Checks the reads of one mode of the protected registers, as ordinary registers. */
    public static Verdict register(History history, String mode, CheckOptions options) {
        History registers = history.select(
                i -> history.f(i).equals(Operation.CAS) || history.f(i).equals(Operation.READ));
        return ReadsPromise.judge(registers, mode, options);
    }

    /** Checks the tokens, times and writes of every lock. */
    public static CheckResult check(History history) {
        Map<String, Lock> locks = locks(history);
        if (locks.values().stream().allMatch(lock -> lock.owners.size() < LEAST_OWNERS)) {
            return CheckResult.of(Findings.nothing("no lock changed owner"));
        }
        Findings findings = new Findings(FENCING);
        locks.forEach((number, lock) -> lock.judge(LOCK + number, findings));
        return findings.result();
    }

    /**
     * Returns a sentence on how often two clients both believed they held a lock, and how often a token protected the
     * register.
     */
    public static String remark(History history) {
        Map<String, Lock> locks = locks(history);
        int overlaps = locks.values().stream().mapToInt(Lock::overlaps).sum();
        int fenced = locks.values().stream().mapToInt(lock -> lock.fenced).sum();
        List<Operation> owners =
                locks.values().stream().flatMap(lock -> lock.owners.stream()).toList();
        boolean timed = owners.isEmpty() || owners.stream().anyMatch(owner -> ttlNanos(owner) > 0);
        return String.format(
                Locale.ROOT,
                "%d times a client continued after another had acquired its lock; fencing" + " rejected %d writes.%s",
                overlaps,
                fenced,
                timed ? "" : " Lock durations were not checked, because the clocks may differ.");
    }

    private static Map<String, Lock> locks(History history) {
        Map<String, Lock> locks = new TreeMap<>();
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.operation(i);
            String key = String.valueOf(operation.key());
            if (!key.isEmpty()) {
                locks.computeIfAbsent(key.substring(1), unused -> new Lock()).add(operation);
            }
        }
        return locks;
    }

    /** What became of one lock, and of what it protects. */
    private static final class Lock {
        /** The acquires that succeeded, in any order. */
        private final List<Operation> owners = new ArrayList<>();
        /** The writes that were accepted. */
        private final List<Operation> writes = new ArrayList<>();
        /** The releases that may have happened, by token. */
        private final Map<Long, Operation> releases = new HashMap<>();
        /** The position of each owner's last request, by token. */
        private final Map<Long, Integer> lastActs = new HashMap<>();

        private int fenced;

        void add(Operation operation) {
            boolean ok = operation.outcome() == Outcome.OK;
            long acting = operation.f().equals(Operation.CAS)
                    ? written(operation)
                    : operation.argument() instanceof Long token ? token : -1;
            lastActs.merge(acting, operation.invoked(), Math::max);
            fenced += operation.f().equals(FENCED) ? 1 : 0;
            switch (operation.f()) {
                case ACQUIRE -> {
                    if (ok) {
                        owners.add(operation);
                    }
                }
                case RELEASE -> {
                    if (operation.outcome() != Outcome.FAIL && operation.argument() instanceof Long token) {
                        releases.put(token, operation);
                    }
                }
                case Operation.CAS -> {
                    if (ok) {
                        writes.add(operation);
                    }
                }
                default -> {
                    // Reads, and writes that never reached the store.
                }
            }
        }

        void judge(String name, Findings findings) {
            int size = owners.size() + writes.size();
            Regress tokens = regress(owners, FencingPromise::token, Order.GROWING);
            if (tokens != null) {
                findings.bad(
                        name,
                        size,
                        "token-regression",
                        "Process " + tokens.later().process() + " acquired the lock " + name + " with token "
                                + token(tokens.later()) + " although process "
                                + tokens.earlier().process() + " had acquired it with token " + token(tokens.earlier())
                                + (tokens.apart() ? " before" : " at the same time"),
                        tokens.roles("got token ", FencingPromise::token));
                return;
            }
            Regress writing = regress(writes, FencingPromise::written, Order.NOT_FALLING);
            if (writing != null) {
                findings.bad(
                        name,
                        size,
                        "stale-token-write",
                        "A write with token " + written(writing.later()) + " by process "
                                + writing.later().process() + " was accepted after one with token "
                                + written(writing.earlier()) + " by process "
                                + writing.earlier().process(),
                        writing.roles("wrote with token ", FencingPromise::written));
                return;
            }
            if (!isGivenTooEarly(name, size, findings)) {
                findings.good(name, size);
            }
        }

        private List<Operation> inOrderOfTokens() {
            List<Operation> inOrder = new ArrayList<>(owners);
            inOrder.sort(Comparator.comparingLong(FencingPromise::token));
            return inOrder;
        }

        /** Returns how many owners still sent requests when the next one held the lock. */
        int overlaps() {
            List<Operation> inOrder = inOrderOfTokens();
            int overlaps = 0;
            for (int i = 1; i < inOrder.size(); i++) {
                int lastAct = lastActs.getOrDefault(token(inOrder.get(i - 1)), -1);
                overlaps += lastAct > inOrder.get(i).completed() ? 1 : 0;
            }
            return overlaps;
        }

        private boolean isGivenTooEarly(String name, int size, Findings findings) {
            List<Operation> inOrder = inOrderOfTokens();
            for (int i = 1; i < inOrder.size(); i++) {
                Operation owner = inOrder.get(i - 1);
                Operation next = inOrder.get(i);
                Operation release = releases.get(token(owner));
                boolean released = release != null && release.invoked() < next.completed();
                long ttl = ttlNanos(owner);
                long passed = next.completedNanos() - owner.invokedNanos();
                if (!released && ttl > 0 && passed < ttl - tolerance(ttl)) {
                    findings.bad(
                            name,
                            size,
                            "overlapping-leases",
                            String.format(
                                    Locale.ROOT,
                                    "Process %d acquired the lock %s for %d ms (token %d) and did not release it; %d"
                                            + " ms after its request was sent, process %d also held it (token %d)",
                                    owner.process(),
                                    name,
                                    TimeUnit.NANOSECONDS.toMillis(ttl),
                                    token(owner),
                                    TimeUnit.NANOSECONDS.toMillis(passed),
                                    next.process(),
                                    token(next)),
                            Findings.roles(owner, "held the lock", next, "acquired it too early"));
                    return true;
                }
            }
            return false;
        }
    }

    private enum Order {
        GROWING,
        NOT_FALLING
    }

    /** Two operations of which the later one has a number that it must not have. */
    private record Regress(Operation earlier, Operation later) {
        boolean apart() {
            return earlier.completed() < later.invoked();
        }

        Map<Operation, String> roles(String words, ToLongFunction<Operation> number) {
            return Findings.roles(
                    earlier, words + number.applyAsLong(earlier), later, words + number.applyAsLong(later));
        }
    }

    /**
     * Returns the first operation whose number is not behind that of all that had ended before it began, or null if
     * none is.
     */
    private static @Nullable Regress regress(
            List<Operation> operations, ToLongFunction<Operation> number, Order order) {
        List<Operation> byBegin = new ArrayList<>(operations);
        byBegin.sort(Comparator.comparingInt(Operation::invoked));
        List<Operation> byEnd = new ArrayList<>(operations);
        byEnd.sort(Comparator.comparingInt(Operation::completed));
        Map<Long, Operation> seen = new HashMap<>();
        Operation greatest = null;
        int ended = 0;
        for (Operation operation : byBegin) {
            for (; byEnd.get(ended).completed() < operation.invoked(); ended++) {
                Operation other = byEnd.get(ended);
                if (greatest == null || number.applyAsLong(other) > number.applyAsLong(greatest)) {
                    greatest = other;
                }
            }
            long own = number.applyAsLong(operation);
            if (greatest != null && own < number.applyAsLong(greatest)) {
                return new Regress(greatest, operation);
            }
            Operation same = order == Order.GROWING ? seen.put(own, operation) : null;
            if (same != null) {
                return new Regress(same, operation);
            }
        }
        return null;
    }

    private static long token(Operation acquire) {
        return acquire.result() instanceof Long token ? token : -1;
    }

    /** Returns the token in the value that a write left behind. */
    private static long written(Operation cas) {
        String value = String.valueOf(cas.argument());
        int colon = value.indexOf(':');
        return colon < 0 ? -1 : Long.parseLong(value.substring(0, colon));
    }

    /** Returns how long the lock had to last, or 0 if that is not known. */
    private static long ttlNanos(Operation acquire) {
        return acquire.argument() instanceof List<?> asked && asked.size() > 1 && asked.get(1) instanceof Long millis
                ? TimeUnit.MILLISECONDS.toNanos(millis)
                : 0;
    }

    private static long tolerance(long ttlNanos) {
        return TimeUnit.MILLISECONDS.toNanos(20) + ttlNanos / 50;
    }
}
