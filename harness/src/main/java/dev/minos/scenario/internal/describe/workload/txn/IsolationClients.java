package dev.minos.scenario.internal.describe.workload.txn;

import dev.minos.checker.txn.TransactionModel;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.Transaction;
import dev.minos.system.Transaction.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The clients of {@code list-append} and {@code rw-register}. The class is thread-safe. */
final class IsolationClients implements WorkloadClients {

    private final boolean ofLists;
    private final int maxSteps;
    private final Map<String, KeyPool> pools = new LinkedHashMap<>();

    IsolationClients(WorkloadRun run, TransactionModel model, int maxSteps, int writesPerKey) {
        this.ofLists = model == TransactionModel.LIST_APPEND;
        this.maxSteps = maxSteps;
        AtomicLong next = new AtomicLong();
        for (String mode : run.workload().readModes()) {
            pools.put(
                    mode,
                    new KeyPool(
                            () -> "k" + next.getAndIncrement(), run.workload().keys(), writesPerKey));
        }
    }

    @Override
    public Client client(ClientSession session) {
        return operation -> perform(session, Objects.requireNonNull(operation.mode()));
    }

    private Reply perform(ClientSession session, String mode) {
        KeyPool pool = Objects.requireNonNull(pools.get(mode));
        String retired = pool.takeRetired();
        if (retired != null) {
            // If this fails, the final reads make up for it.
            return execute(session, new Transaction(List.of(read(retired)), mode));
        }
        List<Step> steps = randomSteps(pool, session.random());
        Reply reply = execute(session, new Transaction(steps, mode));
        steps.stream().filter(step -> !step.isRead()).forEach(step -> pool.completed(step.key(), reply.outcome()));
        return reply;
    }

    private List<Step> randomSteps(KeyPool pool, SplittableRandom random) {
        // Random steps rarely read several keys and write none. But only such a transaction is served by a replica or a
        // read-only path, and shows in which order writes to different keys appear there.
        if (random.nextInt(4) == 0) {
            return pool.pickDistinct(maxSteps, random).stream().map(this::read).toList();
        }
        List<Step> steps = new ArrayList<>();
        for (int left = 1 + random.nextInt(maxSteps); left > 0; left--) {
            if (random.nextBoolean()) {
                steps.add(read(pool.pick(random)));
                continue;
            }
            KeyPool.Write write = pool.write(random);
            String key = write.key();
            if (!ofLists && steps.stream().noneMatch(step -> step.key().equals(key))) {
                steps.add(read(key));
            }
            steps.add(ofLists ? Step.append(key, write.value()) : Step.write(key, write.value()));
        }
        return steps;
    }

    private Step read(String key) {
        return ofLists ? Step.readList(key) : Step.read(key);
    }

    private static Reply execute(ClientSession session, Transaction transaction) {
        return session.record(
                ClientSession.Invocation.of(transaction),
                () -> session.send(transaction),
                reply -> withReads(transaction, reply));
    }

    static Object withReads(Transaction transaction, Reply reply) {
        List<?> results = Transactions.results(transaction, reply);
        List<List<@Nullable Object>> steps = transaction.argument();
        for (int i = 0; i < steps.size(); i++) {
            if (transaction.steps().get(i).isRead()) {
                steps.get(i).set(2, results.get(i));
            }
        }
        return steps;
    }
}
