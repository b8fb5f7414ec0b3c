package dev.minos.scenario.internal.execute.reuse;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.history.Outcome;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.state.LossProof;
import dev.minos.scenario.internal.execute.client.ClientContext;
import dev.minos.scenario.internal.execute.client.ClientLog;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.scenario.internal.execute.data.PaddedValues;
import dev.minos.scenario.internal.judge.mode.ValueText;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.ValueSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keys that earlier episodes left on a cluster, which each later episode reads again. An instance belongs to one
 * thread.
 *
 * <p>A key is settled by a linearizable read after its episode's clients have stopped. No later episode uses the key,
 * so every later linearizable read must return the same value, or that of an indeterminate request of its episode.
 * Nothing is claimed of a store without a linearizable mode, and an episode that tolerates loss unsettles all keys.
 */
final class SettledKeys {
    /** Keys that an episode settles. The next one rereads these, and as many older ones. */
    private static final int PER_EPISODE = 6;

    /** An episode of write-once keys settles so many, and one that restarts nodes rereads so many older ones. */
    private static final int LASTING = 30;

    private final List<Settled> settled = new ArrayList<>();

    /**
     * @param read the linearizable read of the key as it is stored
     * @param changes what its episode wrote, and what indeterminate requests may still store
     */
    private record Settled(
            String episode,
            String key,
            Request read,
            @Nullable Object value,
            ChangedKeys.Key changes,
            ValueSize size) {
        boolean allows(@Nullable Object other) {
            return Objects.equals(value, other) || changes.pending.contains(other);
        }

        String sentence(String reader, @Nullable Object other) {
            String what = other == null ? "was lost" : value == null ? "came back after its deletion" : "changed";
            return "a key of an earlier episode " + what + ": " + facts(reader, other);
        }

        String facts(String reader, @Nullable Object other) {
            return key
                    + (key.equals(read.key()) ? "" : " (stored as " + read.key() + ")") + " had " + text(value)
                    + " at the end of " + episode + " and has not been written since, but " + reader + " returns "
                    + text(other);
        }
    }

    /** Rereads a sample of the settled keys and, if they are right, settles some of this episode's. */
    Rereads check(SystemUnderTest system, ClientContext run, Scenario episode, KeySpace keys, ChangedKeys changed)
            throws InterruptedException {
        String mode = linearizableMode(run.workload(), episode);
        if (mode == null) {
            settled.clear();
            return Rereads.NONE;
        }
        Reader reader = new Reader(system, run, null);
        Random random = new Random(episode.seedOr(0) + keys.number());
        boolean restarts = episode.faults().stream()
                .anyMatch(fault -> FaultKind.of(fault).impact().restartsNodes());
        List<Settled> sample = sample(restarts ? LASTING : PER_EPISODE, random);
        Rereads found = reread(reader, sample);
        if (!found.equals(Rereads.NONE)) {
            return found;
        }
        List<Settled> unread = new ArrayList<>();
        boolean writesOnce = "1".equals(episode.workload().kind().settings().get(Data.WRITES_PER_KEY));
        for (ChangedKeys.Key key : changed.sample(writesOnce ? LASTING : PER_EPISODE, random)) {
            unread.add(new Settled(
                    episode.name(),
                    key.name,
                    keys.stored(read(key, mode)),
                    null,
                    key,
                    episode.workload().kind().valueSize()));
        }
        // These reads become the truth for later episodes, so this episode's check must see them.
        boolean isChecked = ReusePolicy.hasPlainRegisters(episode)
                && run.workload().readModes().contains(mode);
        Reader settling = new Reader(system, run, isChecked ? run.closingLog() : null);
        for (String node : system.members()) {
            settling.read(node, List.copyOf(unread), null, (key, reply) -> {
                settled.add(new Settled(key.episode, key.key, key.read, value(reply), key.changes, key.size));
                return unread.remove(key);
            });
        }
        return Rereads.NONE;
    }

    /**
     * Returns a linearizable read mode, or null if the system has none or the episode does not require that
     * acknowledged writes survive.
     */
    private static @Nullable String linearizableMode(Workload workload, Scenario episode) {
        boolean showsViolation = LossProof.isIntended(episode, workload);
        // These modes decide for a mode that the episode does not use, such as beside a set that may lose elements.
        List<String> checked = workload.modes().stream()
                .filter(mode -> workload.role(mode) != ReadMode.Role.NODE_LOCAL)
                .toList();
        boolean isStrict = !checked.isEmpty()
                && checked.stream().allMatch(mode -> episode.expected(mode).isStrict());
        return workload.systemModes().stream()
                .filter(mode -> !showsViolation && mode.guarantee().impliesLinearizability())
                .map(ReadMode::name)
                .filter(mode ->
                        workload.modes().contains(mode) ? episode.expected(mode).isStrict() : isStrict)
                .min(Comparator.comparing(mode -> !workload.modes().contains(mode)))
                .orElse(null);
    }

    private List<Settled> sample(int count, Random random) {
        int recent = Math.max(0, settled.size() - PER_EPISODE);
        List<Settled> older = new ArrayList<>(settled.subList(0, recent));
        Collections.shuffle(older, random);
        return Stream.concat(older.stream().limit(count), settled.stream().skip(recent))
                .toList();
    }

    /** Asks again for keys that no node has returned, but never after a wrong value. */
    private static Rereads reread(Reader reader, List<Settled> sample) throws InterruptedException {
        List<Settled> unread = new ArrayList<>(sample);
        List<Note> violations = new ArrayList<>();
        String withheld = reader.run.settle(() -> {
            Stream.ofNullable(reader.firstWrong(List.copyOf(unread), null, (key, reply) -> unread.remove(key)))
                    .forEach(violations::add);
            if (unread.isEmpty() || !violations.isEmpty()) {
                return null;
            }
            Settled first = unread.get(0);
            // A key that always fails must not hide those behind it.
            Collections.rotate(unread, -1);
            return "no node returns " + first.key + ", which the earlier episode " + first.episode + " wrote";
        });
        return new Rereads(
                violations,
                violations.isEmpty() ? lagging(reader, sample, violations) : List.of(),
                Stream.ofNullable(withheld).toList());
    }

    /**
     * Reads settled keys at the replicas, and returns a clause about those that still lag. Replicas are read under the
     * same condition, and have the same time, as in the final reads.
     *
     * @param violations gets a value that no lag explains
     */
    private static List<String> lagging(Reader reader, List<Settled> sample, List<Note> violations)
            throws InterruptedException {
        List<Settled> plain =
                sample.stream().filter(key -> key.read instanceof Request.Read).toList();
        for (String local : reader.run.replicaModes()) {
            BiConsumer<Settled, Reply> unlessLag = (key, reply) -> {
                Object value = value(reply);
                boolean mayLag = !reader.run.guarantee(local).impliesLinearizability()
                        && (value == null || key.changes.written.contains(value));
                if (!mayLag && !key.allows(value) && violations.isEmpty()) {
                    violations.add(changed(key.sentence("a " + local + " read", value)));
                }
            };
            String wrong = reader.run.settle(() -> {
                Note first = reader.firstWrong(plain, local, unlessLag);
                return first == null ? null : first.sentence();
            });
            if (wrong != null && violations.isEmpty()) {
                return List.of(
                        wrong + ", even after " + reader.run.settleWithin().toSeconds() + " s");
            }
        }
        return List.of();
    }

    private static Note changed(String sentence) {
        return Effect.STORE_FAILED.of(Clause.Kind.CHANGED_KEY.saying(sentence));
    }

    private static Request read(ChangedKeys.Key key, String mode) {
        Transaction.Kind kind = key.readKind;
        return kind == null
                ? new Request.Read(key.name, mode)
                : new Transaction(List.of(new Transaction.Step(kind, key.name, 0)), mode);
    }

    private static @Nullable Object value(Reply reply) {
        Object value = reply.data() instanceof List<?> steps && steps.size() == 1 ? steps.get(0) : reply.result();
        return value instanceof List<?> elements && elements.isEmpty() ? null : value;
    }

    private static String text(@Nullable Object value) {
        return value == null ? "no value" : ValueText.of(value);
    }

    /** Reads keys as they are stored. A read that fails proves nothing: some stores serve them only at the leader. */
    private record Reader(
            SystemUnderTest system,
            ClientContext run,
            @Nullable ClientLog log) {
        /** @param local a node-local mode; null for the linearizable one */
        @Nullable
        Note firstWrong(List<Settled> keys, @Nullable String local, BiConsumer<Settled, Reply> onReturned) {
            List<Note> wrong = new ArrayList<>();
            for (String node : system.members()) {
                read(node, keys, local, (key, reply) -> {
                    onReturned.accept(key, reply);
                    if (!key.allows(value(reply))) {
                        String mode = local == null ? key.read.mode() : local;
                        String reader = "a " + mode + " read at " + node;
                        wrong.add(
                                local == null && wrong.isEmpty() && wasStale(key, value(reply))
                                        ? changed("a key of an earlier episode was stale in " + mode + " reads: "
                                                        + key.facts(reader, value(reply)))
                                                .withSymptom(mode + Note.STALE_READ)
                                        : changed(key.sentence(reader, value(reply))));
                    }
                    return wrong.isEmpty();
                });
            }
            return wrong.isEmpty() ? null : wrong.get(0);
        }

        /** Reads a key again after a wrong value. That was only stale if it is an old one, and a node has the right one. */
        private boolean wasStale(Settled key, @Nullable Object wrong) {
            List<@Nullable Object> values = new ArrayList<>();
            if (wrong == null || key.changes.written.contains(wrong)) {
                system.members()
                        .forEach(node -> read(node, List.of(key), null, (same, reply) -> values.add(value(reply))));
            }
            return values.contains(key.value);
        }

        /**
         * Reads keys at a node while {@code onOk} is true, and until a read fails, since each failure may take a whole
         * timeout.
         */
        void read(String node, List<Settled> keys, @Nullable String local, BiPredicate<Settled, Reply> onOk) {
            if (keys.isEmpty()) {
                return;
            }
            try (SystemClient connection = system.client(node, run.workload().timeout())) {
                for (Settled key : keys) {
                    SystemClient client = PaddedValues.of(connection, key.size);
                    Request read = local == null ? key.read : new Request.Read(key.read.key(), local);
                    Reply reply = log == null || key.key.startsWith(ClientContext.PROBE_PREFIX)
                            ? run.otherReads().execute(read, node, client)
                            : log.record(
                                    new Request.Read(key.key, String.valueOf(read.mode())),
                                    node,
                                    () -> client.execute(read));
                    if (run.isInterrupted() || reply.outcome() != Outcome.OK || !onOk.test(key, reply)) {
                        return;
                    }
                }
            }
        }
    }
}
