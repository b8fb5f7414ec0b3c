package dev.minos.drivers.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Kind;
import dev.minos.system.Transaction.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransactionCheckTest {
    private enum Flaw {
        NONE,
        ONLY_LISTS,
        ONLY_AT_LAST_NODE,
        LOSES_FIRST_COMMITS,
        IGNORES_KEY,
        PREPENDS,
        NEVER_OVERWRITES,
        OVERDRAWS,
        NO_ROLLBACK,
        WEAK_MODE_FAILS
    }

    @Test
    void triesEveryKindOfStepInAFileWithoutRegisters() throws Exception {
        assertEquals(EnumSet.allOf(Kind.class), passed(Flaw.NONE).committed);
    }

    @Test
    void skipsStepsThatTheFileDoesNotDescribe() throws Exception {
        assertEquals(Set.of(Kind.APPEND, Kind.READ_LIST), passed(Flaw.ONLY_LISTS).committed);
    }

    @Test
    void findsTheNodeThatServes() throws Exception {
        assertEquals(EnumSet.allOf(Kind.class), passed(Flaw.ONLY_AT_LAST_NODE).committed);
    }

    @Test
    void leavesOccasionalLossesToTheScenarios() throws Exception {
        assertEquals(EnumSet.allOf(Kind.class), passed(Flaw.LOSES_FIRST_COMMITS).committed);
    }

    @Test
    void namesEachMistakeWithItsLine() {
        Map.of(
                        Flaw.IGNORES_KEY, "never written must return nothing",
                        Flaw.PREPENDS, "the reads must return [[22, 11], null]",
                        Flaw.NEVER_OVERWRITES, "the reads must return [33, 22]",
                        Flaw.OVERDRAWS, "negative sum must abort",
                        Flaw.NO_ROLLBACK, "its first step took effect",
                        Flaw.WEAK_MODE_FAILS, "A weak transaction on fresh keys did not commit")
                .forEach((flaw, sentence) -> {
                    String message = String.valueOf(assertThrows(DescriptionMismatchException.class, () -> passed(flaw))
                            .getMessage());
                    assertTrue(message.startsWith("mine.yaml:7: ") && message.contains(sentence), message);
                });
    }

    private static Store passed(Flaw flaw) throws DescriptionMismatchException {
        Store store = new Store(flaw);
        List<String> warnings = new ArrayList<>();
        assertTrue(Preflight.run(store, warnings::add, store));
        assertEquals(List.of(), warnings);
        return store;
    }

    /** Keeps a number as a list of one. */
    private static final class Store implements ProbeTarget, Preflight.Time {
        private final Flaw flaw;
        private final Set<Kind> committed = EnumSet.noneOf(Kind.class);
        private Map<String, List<Long>> data = new HashMap<>();
        private int commits;
        private long nanos;

        Store(Flaw flaw) {
            this.flaw = flaw;
        }

        @Override
        public Exchange send(String node, Request request) {
            if (!(request instanceof Transaction transaction)
                    || (flaw == Flaw.ONLY_LISTS && !transaction.steps().stream().allMatch(Store::isOfLists))) {
                return Exchange.unsupported(request, node);
            }
            boolean refuses = (flaw == Flaw.ONLY_AT_LAST_NODE && !node.equals("n3"))
                    || (flaw == Flaw.WEAK_MODE_FAILS && transaction.mode().equals("weak"));
            Reply reply = refuses ? Reply.fail("refused", node) : run(transaction);
            return new Exchange(request, node, "mine.yaml:7", "steps", Exchange.Response.of("done"), null, reply);
        }

        private static boolean isOfLists(Step step) {
            return step.kind() == Kind.APPEND || step.kind() == Kind.READ_LIST;
        }

        private Reply run(Transaction transaction) {
            Map<String, List<Long>> next = flaw == Flaw.NO_ROLLBACK ? data : new HashMap<>(data);
            List<Object> results = new ArrayList<>();
            for (Step step : transaction.steps()) {
                String key = flaw == Flaw.IGNORES_KEY ? "" : step.key();
                List<Long> list = new ArrayList<>(next.getOrDefault(key, List.of()));
                Long number = list.isEmpty() ? null : list.get(0);
                results.add(step.kind() == Kind.READ ? number : step.isRead() ? list : null);
                long sum = (number == null ? 0 : number) + step.value();
                if (step.kind() == Kind.ADD && sum < 0 && flaw != Flaw.OVERDRAWS) {
                    return Reply.mismatch(null, -1, null);
                }
                if (step.kind() == Kind.APPEND) {
                    list.add(flaw == Flaw.PREPENDS ? 0 : list.size(), step.value());
                    next.put(key, list);
                } else if (!step.isRead() && (number == null || flaw != Flaw.NEVER_OVERWRITES)) {
                    next.put(key, List.of(step.kind() == Kind.ADD ? sum : step.value()));
                }
            }
            if (flaw != Flaw.LOSES_FIRST_COMMITS || !transaction.changes() || ++commits > 2) {
                data = next;
            }
            transaction.steps().forEach(step -> committed.add(step.kind()));
            return Reply.data(results, null);
        }

        @Override
        public List<String> nodes() {
            return List.of("n1", "n2", "n3");
        }

        @Override
        public List<ReadMode> modes() {
            return List.of(
                    new ReadMode("strong", Guarantee.SERIALIZABLE, ReadMode.Role.STRONGEST),
                    new ReadMode("weak", Guarantee.READ_COMMITTED, ReadMode.Role.OTHER));
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of(Capability.TRANSACTIONS);
        }

        @Override
        public boolean isAborted() {
            return false;
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void pause(Duration duration) {
            nanos += duration.toNanos();
        }
    }
}
