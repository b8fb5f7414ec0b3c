package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.workload.access.OneKeySet;
import dev.minos.scenario.internal.describe.workload.access.Retries;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A client of sets; see {@link SetWorkload}. */
final class SetClient implements WorkloadClients.Client {
    private final WorkloadRun run;
    private final ClientSession session;
    private final Retries store;
    private final Map<String, Known> sets = new HashMap<>();
    private final List<String> names;
    /** The access to a set that is the value of one key; null if each element has a key. */
    private final @Nullable OneKeySet oneKey;

    private int added;

    /** How sets are stored. */
    enum Layout {
        KEY_PER_ELEMENT,
        KEY_PER_SET
    }

    /** What this client knows to be in a set. */
    private final class Known {
        /** The elements that this client has seen or added, and has not removed. */
        private final List<String> there = new ArrayList<>();
        /**
         * The elements that the client's last read has shown for the first time. Other clients may still be adding
         * them.
         */
        private final List<String> fresh = new ArrayList<>();

        private final Set<String> ever = new HashSet<>();

        /**
         * Returns whether this client has used up its share of the set. All clients together never fill more than one
         * page, which is how a set is read.
         */
        boolean isFull() {
            int largest = oneKey == null ? SetWorkload.LARGEST : OneKeySet.LARGEST;
            return own().size() >= Math.max(1, largest / run.workload().clients());
        }

        /** Returns the elements that this client has added and not removed. */
        private List<String> own() {
            String prefix = session.number() + "-";
            return there.stream().filter(element -> element.startsWith(prefix)).toList();
        }

        void added(String element) {
            there.add(element);
            ever.add(element);
        }

        void read(List<String> elements) {
            fresh.clear();
            for (String element : elements) {
                if (ever.add(element)) {
                    there.add(element);
                    fresh.add(element);
                }
            }
        }

        /**
         * Takes an element to remove, never the same one twice: one of the client's own if it has too many, and
         * otherwise a fresh one if there is any.
         */
        String take(SplittableRandom random) {
            List<String> seen = fresh.isEmpty() ? there : fresh;
            List<String> from = isFull() ? own() : seen;
            String element = from.get(random.nextInt(from.size()));
            there.remove(element);
            fresh.remove(element);
            return element;
        }
    }

    SetClient(WorkloadRun run, ClientSession session, List<String> names, Layout layout) {
        this.run = run;
        this.session = session;
        this.store = new Retries(run, session);
        this.names = names;
        this.oneKey = layout == Layout.KEY_PER_SET ? new OneKeySet(run, session, store) : null;
    }

    @Override
    public Reply perform(OperationKind kind) {
        String set = names.get(session.random().nextInt(names.size()));
        Known known = sets.computeIfAbsent(set, unused -> new Known());
        String mode = kind.mode();
        if (mode != null) {
            return read(set, mode, known);
        }
        boolean removes = known.isFull() || (kind.is("remove") && !known.there.isEmpty());
        String element = removes ? known.take(session.random()) : session.number() + "-" + ++added;
        ClientSession.Invocation entry = new ClientSession.Invocation(removes ? "remove" : "add", set, element, null);
        Reply reply = session.record(entry, () -> removes ? remove(set, element) : add(set, element), done -> null);
        if (removes ? reply.outcome() == Outcome.FAIL : reply.outcome() != Outcome.FAIL) {
            known.added(element);
        }
        return reply;
    }

    private Reply add(String set, String element) {
        return oneKey == null ? store.once(new Request.Write(key(set, element), element)) : oneKey.add(set, element);
    }

    private Reply remove(String set, String element) {
        return oneKey == null ? store.once(new Request.Delete(key(set, element))) : oneKey.remove(set, element);
    }

    private Reply read(String set, String mode, Known known) {
        if (oneKey != null) {
            Reply reply = session.record(
                    entry(set, mode), () -> session.send(new Request.Read(set, mode)), OneKeySet::elements);
            if (reply.outcome() == Outcome.OK) {
                known.read(OneKeySet.elements(reply));
            }
            return reply;
        }
        Reply reply = session.record(entry(set, mode), () -> whole(session.send(page(set, mode))), SetClient::elements);
        Reply.Page page = reply.page();
        if (page != null && reply.outcome() == Outcome.OK) {
            known.read(page.items().stream().map(Reply.Item::value).toList());
        }
        return reply;
    }

    /** Returns how a read of a whole set is recorded. */
    static ClientSession.Invocation entry(String set, String mode) {
        return new ClientSession.Invocation(Operation.READ, set, null, mode);
    }

    static Request.Page page(String set, String mode) {
        return new Request.Page(key(set, ""), null, SetWorkload.LARGEST, mode);
    }

    private static String key(String set, String element) {
        return set + "." + element;
    }

    /** Returns the reply, or a failure if its page does not show the whole set. */
    static Reply whole(Reply reply) {
        Reply.Page page = reply.page();
        return page != null && page.more() ? Reply.fail("larger than one range scan", reply.node()) : reply;
    }

    /** Returns what a page showed, as a history names it. */
    static @Nullable Object elements(Reply reply) {
        Reply.Page page = reply.page();
        return page == null
                ? null
                : page.items().stream().map(Reply.Item::value).toList();
    }
}
