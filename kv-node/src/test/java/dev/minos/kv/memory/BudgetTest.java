package dev.minos.kv.memory;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class BudgetTest {
    private static final Duration LONG = Duration.ofHours(1);

    @Test
    void anAmountAboveTheCapacityIsGrantedAlone() {
        Budget budget = new Budget(10, LONG);
        Share all = requireNonNull(budget.tryTake(25));
        assertNull(budget.tryTake(1));
        all.close();
        all.close();
        assertNotNull(budget.tryTake(6));
        assertNotNull(budget.tryTake(4));
        assertNull(budget.tryTake(1));
    }

    @Test
    void waitersAreServedInOrderOfArrival() {
        Budget budget = new Budget(10, LONG);
        Share first = requireNonNull(budget.tryTake(8));
        CompletableFuture<Share> large = budget.take(7, LONG);
        CompletableFuture<Share> small = budget.take(2, LONG);
        assertNull(budget.tryTake(1));
        assertFalse(small.isDone());
        first.shrinkTo(3);
        assertTrue(large.isDone());
        assertFalse(small.isDone());
        first.close();
        assertTrue(small.isDone());
    }

    @Test
    void aWaiterThatGivesUpMakesWayForTheNext() throws Exception {
        Budget budget = new Budget(10, LONG);
        assertNotNull(budget.tryTake(8));
        CompletableFuture<Share> impatient = budget.take(7, Duration.ZERO);
        CompletableFuture<Share> next = budget.take(2, LONG);
        assertInstanceOf(
                TimeoutException.class,
                assertThrows(ExecutionException.class, impatient::get).getCause());
        assertEquals(2, next.get().bytes());
    }

    @Test
    void onlyAsManyStalledClientsAreDisconnectedAsWaitersNeed() throws Exception {
        Budget budget = new Budget(12, Duration.ZERO);
        List<String> disconnected = new CopyOnWriteArrayList<>();
        Share working = requireNonNull(budget.tryTake(4));
        working.awaitsClient(() -> disconnected.add("working"));
        working.awaitsServer();
        for (int i = 0; i < 2; i++) {
            requireNonNull(budget.tryTake(4)).awaitsClient(() -> disconnected.add("stalled"));
        }
        assertEquals(3, budget.take(3, LONG).get().bytes());
        assertEquals(List.of("stalled"), disconnected);
    }
}
