package dev.minos.drivers.preflight;

import dev.minos.history.Outcome;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks every kind of step in every mode, one transaction at a time. Modes and steps to which the client answers
 * {@link dev.minos.system.Reply#unsupported} are skipped. Isolation is left to the scenarios.
 */
record TransactionCheck(Session session, String mode) {
    private static final Duration LAG_PATIENCE = Duration.ofSeconds(3);

    static void run(Session session, List<String> modes) throws DescriptionMismatchException {
        for (String mode : modes) {
            TransactionCheck check = new TransactionCheck(session, mode);
            session.require(() -> check.attempt(check::numbers));
            session.require(() -> check.attempt(check::lists));
            session.require(() -> check.attempt(check::sums));
        }
    }

    /** Ends an attempt: with a finding, or without one if the file does not describe its steps. */
    private static final class Ended extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient @Nullable Finding finding;

        Ended(@Nullable Finding finding) {
            super(null, null, false, false);
            this.finding = finding;
        }
    }

    private interface Script {
        void run(String key, String other) throws Ended;
    }

    private @Nullable Finding attempt(Script script) {
        try {
            script.run(session.freshKey(), session.freshKey());
            return null;
        } catch (Ended ended) {
            return ended.finding;
        }
    }

    private void numbers(String key, String other) throws Ended {
        List<Step> reads = List.of(Step.read(key), Step.read(other));
        Exchange first = commit(Step.read(other), Step.write(key, 11));
        requireAbsent(first);
        await(first, reads, values(null, null), values(11L, null));
        Exchange second = commit(Step.write(other, 22), Step.write(key, 33));
        await(second, reads, values(11L, null), values(33L, 22L));
    }

    private void lists(String key, String other) throws Ended {
        List<Step> reads = List.of(Step.readList(key), Step.readList(other));
        Exchange first = commit(Step.readList(other), Step.append(key, 22), Step.append(key, 11));
        requireAbsent(first);
        await(first, reads, values(null, null), values(List.of(22L, 11L), null));
        Exchange second = commit(Step.append(other, 44), Step.append(key, 33));
        await(second, reads, values(List.of(22L, 11L), null), values(List.of(22L, 11L, 33L), List.of(44L)));
    }

    private void sums(String key, String other) throws Ended {
        List<Step> reads = List.of(Step.read(key), Step.read(other));
        await(commit(Step.add(key, 30)), reads, values(null, null), values(30L, null));
        await(commit(Step.add(key, -8), Step.add(other, 8)), reads, values(30L, null), values(22L, 8L));
        Exchange overdraft = send(List.of(Step.add(other, 23), Step.add(key, -23)));
        if (overdraft.isOk()) {
            throw new Ended(Finding.ofRequest("A transaction whose 'add' gives a negative sum must abort.", overdraft));
        }
        Exchange read = send(reads);
        if (overdraft.reply().outcome() == Outcome.FAIL && values(22L, 31L).equals(results(read))) {
            throw new Ended(Finding.ofRequest(
                            "The transaction was classified as failed, but its first step took effect. Check that the"
                                    + " store can roll it back.",
                            overdraft)
                    .shownBy(read));
        }
    }

    private Exchange send(List<Step> steps) throws Ended {
        Exchange exchange = session.send(session.home(), new Transaction(steps, mode));
        if (exchange.reply().isUnsupported()) {
            throw new Ended(null);
        }
        return exchange;
    }

    /** It is never sent again, since it may have committed; the next attempt has fresh keys and another node. */
    private Exchange commit(Step... steps) throws Ended {
        Exchange exchange = send(List.of(steps));
        if (!exchange.isOk()) {
            session.leaveHome();
            throw new Ended(Finding.ofRequest(
                    "A " + exchange.name() + " on fresh keys did not commit. Check its steps, and the node's log.",
                    exchange));
        }
        if (results(exchange).size() != steps.length) {
            throw new Ended(Finding.ofRequest("The result must have one entry for each step.", exchange));
        }
        return exchange;
    }

    private static void requireAbsent(Exchange exchange) throws Ended {
        if (results(exchange).get(0) != null) {
            throw new Ended(Finding.ofRequest(
                    "The read of a key that was never written must return nothing. Check how it passes the key.",
                    exchange));
        }
    }

    /** Waits while the keys have their earlier values, since a mode may lag. */
    private void await(Exchange change, List<Step> reads, List<?> before, List<?> after) throws Ended {
        long since = session.now();
        Exchange read = send(reads);
        while (!after.equals(results(read))) {
            if (!isOnItsWay(results(read), before, after) || session.hasPassed(since, LAG_PATIENCE)) {
                throw new Ended(Finding.ofRequest(
                                "After this " + change.name() + ", the reads must return " + after
                                        + ". Check the steps that write and read.",
                                change)
                        .shownBy(read));
            }
            session.pause();
            read = send(reads);
        }
    }

    private static boolean isOnItsWay(List<?> seen, List<?> before, List<?> after) {
        return seen.size() == after.size()
                && IntStream.range(0, seen.size())
                        .allMatch(i -> values(before.get(i), after.get(i)).contains(seen.get(i)));
    }

    /** With null for an empty list; empty unless the transaction committed. */
    private static List<@Nullable Object> results(Exchange exchange) {
        List<@Nullable Object> results = new ArrayList<>();
        if (exchange.isOk() && exchange.reply().data() instanceof List<?> entries) {
            entries.forEach(entry -> results.add(List.of().equals(entry) ? null : entry));
        }
        return results;
    }

    private static List<@Nullable Object> values(@Nullable Object first, @Nullable Object second) {
        return Arrays.asList(first, second);
    }
}
