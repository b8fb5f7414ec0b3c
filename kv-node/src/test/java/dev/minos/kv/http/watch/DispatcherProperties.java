package dev.minos.kv.http.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.read.AppliedIndex;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Command;
import dev.minos.kv.store.Event.Cursor;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.Store;
import dev.minos.kv.store.StoreLimits;
import dev.minos.kv.store.StoreMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/** The model is a list of all changes, which each client filters. Other threads act before and after any read of the store. */
final class DispatcherProperties {
    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void everyWatchGetsItsChangesOnceAndInOrder(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        Dispatcher.Bounds bounds = new Dispatcher.Bounds(
                random.nextInt(1, 20), random.nextInt(4), random.nextInt(1, 6), random.nextInt(1, 8));
        simulate(bounds, List.of(10, 60, 10_000).get(random.nextInt(3)), node -> {
            node.meanwhile = () -> {
                if (random.nextInt(6) == 0) {
                    node.act(random);
                }
            };
            IntStream.range(0, 600).forEach(step -> node.act(random));
            node.drain();
        });
    }

    @Example
    void laggingWatchesShareAScanAndDoNotDelayALiveOne() throws IOException {
        simulate(new Dispatcher.Bounds(10, 1, 4, 10), 10_000, node -> {
            List<String> keys =
                    IntStream.range(1000, 1500).mapToObj(String::valueOf).toList();
            node.put(keys);
            node.applied.advance(node.index);
            keys.forEach(key -> node.watch(key, Cursor.endOf(0)));
            Node.Client live = node.watch("live", Cursor.endOf(node.index));
            node.put(List.of("live"));
            node.applied.advance(node.index);
            while (!live.isAwake) {
                node.runTask();
            }
            assertEquals(2, node.reads, "one slice of each scan");
            node.drain();
            assertTrue(node.reads < 560, node.reads + " reads for 50 slices and 501 changes");
        });
    }

    @Example
    void aClosedGroupEndsAllWaits() throws IOException {
        simulate(new Dispatcher.Bounds(1, 1, 1, 1), 10, node -> {
            Node.Client client = node.watch("", Cursor.endOf(0));
            CompletableFuture<Void> sessions = node.dispatcher.next(null, false);
            node.applied.close();
            IntStream.range(0, 10).forEach(step -> node.runTask());
            assertTrue(sessions.isDone() && node.tasks.isEmpty());
            assertThrows(IllegalStateException.class, client::receive);
        });
    }

    private static void simulate(Dispatcher.Bounds bounds, int history, Consumer<Node> test) throws IOException {
        Path directory = Files.createTempDirectory("minos-dispatcher");
        try (StoreMemory memory = StoreMemory.of(StoreMemory.LEAST_BYTES);
                Store store = Store.open(directory, new StoreLimits(history, 1 << 20, 1), memory)) {
            test.accept(new Node(store, bounds, history));
        } finally {
            FileUtils.deleteFully(directory);
        }
    }

    /** @param isGap whether it is a prefix delete of more keys than the history holds */
    private record Changed(Cursor cursor, String key, boolean isGap) {
        boolean concerns(String prefix) {
            return key.startsWith(prefix) || (isGap && prefix.startsWith(key));
        }
    }

    private static final class Node implements Dispatcher.Reader {
        final AppliedIndex applied = new AppliedIndex();
        final Queue<Runnable> tasks = new ArrayDeque<>();
        final List<Changed> changes = new ArrayList<>();
        final Set<String> keys = new TreeSet<>();
        final List<Client> clients = new ArrayList<>();
        final List<Runnable> finalChecks = new ArrayList<>();
        final Store store;
        final Dispatcher dispatcher;
        final int history;
        Runnable meanwhile = () -> {};
        int index;
        int reads;

        Node(Store store, Dispatcher.Bounds bounds, int history) {
            this.store = store;
            this.history = history;
            this.dispatcher = new Dispatcher(
                    new Dispatcher.Source(applied::current, applied::await, this), bounds, tasks::add, tasks::add);
            applied.advance(0);
        }

        @Override
        public <T> @Nullable T read(Function<Store, @Nullable T> reader) {
            reads++;
            meanwhile.run();
            T result = reader.apply(store);
            meanwhile.run();
            return result;
        }

        void act(Random random) {
            int choice = random.nextInt(100);
            if (choice < 10) {
                put(Stream.generate(() -> key(random, 1, 6))
                        .limit(random.nextInt(1, 9))
                        .distinct()
                        .toList());
            } else if (choice < 12) {
                deletePrefix(key(random, 1, 4));
            } else if (choice < 20) {
                applied.advance(index);
            } else if (choice < 23) {
                int at = random.nextInt(random.nextBoolean() ? 0 : Math.max(0, index - 3), index + 3);
                watch(key(random, 0, 5), random.nextBoolean() ? Cursor.endOf(at) : new Cursor(at, random.nextInt(4)));
            } else if (choice < 25) {
                query(key(random, 1, 6), random.nextBoolean());
            } else if (choice < 65 || clients.isEmpty()) {
                runTask();
            } else {
                clients.get(random.nextInt(clients.size())).receive();
            }
        }

        private static String key(Random random, int shortest, int tooLong) {
            return Integer.toBinaryString(random.nextInt(32, 64)).substring(1, 1 + random.nextInt(shortest, tooLong));
        }

        void put(List<String> written) {
            List<Change> puts = written.stream()
                    .map(key -> Change.put(key.getBytes(UTF_8), new byte[1]))
                    .toList();
            apply(new Command.Write(puts, List.of(), null), written);
            keys.addAll(written);
        }

        private void deletePrefix(String prefix) {
            List<String> deleted =
                    keys.stream().filter(key -> key.startsWith(prefix)).toList();
            deleted.forEach(keys::remove);
            boolean isGap = deleted.size() > history;
            apply(new Command.DeletePrefix(prefix.getBytes(UTF_8), null), isGap ? List.of() : deleted);
            if (isGap) {
                changes.add(new Changed(new Cursor(index, 0), prefix, true));
            }
        }

        /** As on a node, the store holds an entry before the applied index says so. */
        private void apply(Command command, List<String> changed) {
            applied.advance(index);
            store.apply(new Position(1, ++index), command);
            for (int i = 0; i < changed.size(); i++) {
                changes.add(new Changed(new Cursor(index, i), changed.get(i), false));
            }
        }

        Client watch(String prefix, Cursor after) {
            Client client = new Client(prefix, after);
            clients.add(client);
            return client;
        }

        private void query(String key, boolean isPrefix) {
            CompletableFuture<Void> woken = dispatcher.next(key.getBytes(UTF_8), isPrefix);
            int seen = changes.size();
            finalChecks.add(() -> assertTrue(woken.isDone()
                    || changes.stream()
                            .skip(seen)
                            .noneMatch(change -> isPrefix
                                    ? change.concerns(key)
                                    : change.key().equals(key))));
        }

        void runTask() {
            if (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }

        void drain() {
            meanwhile = () -> {};
            applied.advance(index);
            for (int step = 0; !tasks.isEmpty() || clients.stream().anyMatch(client -> client.isAwake); step++) {
                assertTrue(step < 1_000_000, "the backlog does not drain");
                runTask();
                List.copyOf(clients).forEach(Client::receive);
            }
            for (Client client : clients) {
                assertEquals(List.of(), client.owed().toList());
                assertFalse(client.subscription.isLagging());
                assertTrue(client.subscription.position().compareTo(Cursor.endOf(index)) >= 0);
            }
            finalChecks.forEach(Runnable::run);
        }

        private final class Client {
            final String prefix;
            final Dispatcher.Subscription subscription;
            Cursor last;
            boolean isAwake;
            boolean isReading;

            Client(String prefix, Cursor after) {
                this.prefix = prefix;
                this.last = after;
                this.subscription = dispatcher.subscribe(prefix.getBytes(UTF_8), after, () -> isAwake = true);
            }

            Stream<Changed> owed() {
                return changes.stream()
                        .filter(change -> change.cursor().compareTo(last) > 0 && change.concerns(prefix));
            }

            void receive() {
                Cursor position = subscription.position();
                assertTrue(position.compareTo(last) >= 0, "a client that resumed here would repeat a change");
                if (!isAwake || isReading) {
                    return;
                }
                assertTrue(owed().allMatch(change -> change.cursor().compareTo(position) > 0), "or would lose one");
                isReading = true;
                Dispatcher.Batch batch = subscription.read();
                if (batch == null) {
                    // The store knows only the prefix that the keys of a forgotten entry shared.
                    assertTrue(position.compareTo(Cursor.endOf(store.forgottenUpTo())) < 0
                            || owed().findFirst().orElseThrow().isGap());
                    subscription.close();
                    clients.remove(this);
                    return;
                }
                assertEquals(
                        owed().filter(change -> change.cursor().compareTo(batch.upTo()) <= 0)
                                .toList(),
                        batch.events().stream()
                                .map(event -> new Changed(event.cursor(), new String(event.key(), UTF_8), false))
                                .toList());
                last = batch.upTo();
                subscription.advance(batch);
                isAwake = subscription.isReady();
                isReading = false;
            }
        }
    }
}
