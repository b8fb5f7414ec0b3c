package dev.minos.drivers.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Outcome;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of create, range, locks and watches against a store in memory whose description has one mistake. */
final class FurtherRequestsTest {
    private static final class Target implements ProbeTarget, Preflight.Time {
        private final String mistake;
        private final TreeMap<String, Reply.Item> data = new TreeMap<>();
        private final List<EventStream.Told> log = new ArrayList<>();
        private long nanos;

        Target(String mistake) {
            this.mistake = mistake;
        }

        @Override
        public Exchange send(String node, Request request) {
            Reply reply = reply(request, data.get(request.key()));
            Exchange.Rule rule = new Exchange.Rule("f.yaml:2", "{}", reply.outcome() == Outcome.OK ? "ok" : "mismatch");
            return new Exchange(request, node, "f.yaml:1", "sent", Exchange.Response.of("received"), rule, reply);
        }

        private Reply reply(Request request, Reply.@Nullable Item old) {
            Reply refused = Reply.mismatch(null, -1, null);
            if (request instanceof Request.Write write) {
                return change(write.key(), write.value());
            } else if (request instanceof Request.Delete) {
                return change(request.key(), null);
            } else if (request instanceof Request.Cas create) {
                return old == null || has("create overwrites") ? change(create.key(), create.value()) : refused;
            } else if (request instanceof Request.Acquire lock) {
                Reply reply = old == null || has("lock overwrites") ? change(lock.key(), lock.owner()) : refused;
                return has("constant token") && reply.outcome() == Outcome.OK ? Reply.ok(null, 1, null) : reply;
            } else if (request instanceof Request.Release release) {
                long token = has("constant token") ? 1 : old == null ? -1 : old.version();
                return token == release.version() || has("any token") ? change(release.key(), null) : refused;
            } else if (request instanceof Request.Page page) {
                return scan(page);
            }
            return Reply.ok(old == null ? null : old.value(), -1, null);
        }

        private Reply scan(Request.Page page) {
            List<Reply.Item> items = data
                    .tailMap(Objects.requireNonNullElse(page.after(), page.key()), has("inclusive start"))
                    .values()
                    .stream()
                    .filter(item -> item.key().startsWith(page.key()) || has("no end"))
                    .map(item -> has("version per key") ? new Reply.Item(item.key(), item.value(), 1) : item)
                    .toList();
            boolean more = items.size() > page.limit();
            return Reply.page(
                    new Reply.Page(more ? items.subList(0, page.limit()) : items, more && !has("never more")),
                    log.size(),
                    null);
        }

        private Reply change(String key, @Nullable String value) {
            long version = log.size() + 1L;
            data.compute(key, (same, old) -> value == null ? null : new Reply.Item(key, value, version));
            String kind = value == null && !has("no deletes") ? "delete" : "put";
            log.add(new EventStream.Told(kind, key, value, version, Long.toString(version)));
            return Reply.ok(null, version, null);
        }

        @Override
        public EventStream watch(String node, String prefix, String cursor, Duration patience) {
            Iterator<EventStream.Told> events = log.stream()
                    .skip(Long.parseLong(cursor) - (has("repeats the cursor") ? 1 : 0))
                    .filter(told -> told.key().startsWith(prefix) && !has("silent"))
                    .iterator();
            return new EventStream() {
                @Override
                public @Nullable Told next(Duration unused) {
                    return events.hasNext() ? events.next() : null;
                }

                @Override
                public void close() {}
            };
        }

        private boolean has(String name) {
            return mistake.equals(name);
        }

        @Override
        public List<String> nodes() {
            return List.of("n1");
        }

        @Override
        public List<ReadMode> modes() {
            return List.of(new ReadMode("strong", Guarantee.LINEARIZABLE, ReadMode.Role.STRONGEST));
        }

        @Override
        public boolean creates() {
            return true;
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of(Capability.DELETE, Capability.RANGE, Capability.TTL, Capability.WATCH);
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

    @Test
    void aCorrectDescriptionPassesQuicklyAndLeavesNoKey() throws DescriptionMismatchException {
        Target target = new Target("none");
        List<String> warnings = new ArrayList<>();

        assertTrue(Preflight.run(target, warnings::add, target));
        assertEquals(List.of(), warnings);
        assertEquals(Map.of(), target.data);
        assertEquals(Duration.ofMillis(100), Duration.ofNanos(target.nanos));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "create overwrites | The creation of a key that exists must mean 'mismatch'",
                "inclusive start | The strong range scan must return",
                "no end | The strong range scan must return",
                "never more | and more. Check its bounds",
                "version per key | These must be positions in one log",
                "lock overwrites | The acquire of a lock that is held must mean 'mismatch'",
                "any token | A release with another token freed the lock",
                "constant token | The tokens of a lock must increase",
                "repeats the cursor | in place of the put of",
                "no deletes | in place of the delete of",
                "silent | The watch did not deliver the put of"
            })
    void eachMistakeIsNamed(String mistake, String sentence) {
        Target target = new Target(mistake);
        String message = String.valueOf(
                assertThrows(DescriptionMismatchException.class, () -> Preflight.run(target, text -> {}, target))
                        .getMessage());

        assertTrue(message.startsWith("f.yaml:") && message.contains(sentence), message);
    }
}
