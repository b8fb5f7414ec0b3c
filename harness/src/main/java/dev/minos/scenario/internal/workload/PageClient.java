package dev.minos.scenario.internal.workload;

import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A client that writes keys, deletes them, or asks for pages of them; see {@link PageWorkload}. */
final class PageClient implements WorkloadClients.Client {
    private final WorkloadRun run;
    private final ClientSession session;
    private final int limit;
    private int written;

    PageClient(WorkloadRun run, ClientSession session, int limit) {
        this.run = run;
        this.session = session;
        this.limit = limit;
    }

    @Override
    public Reply perform(OperationKind kind) {
        int key = session.random().nextInt(run.workload().keys());
        String mode = kind.mode();
        if (mode != null) {
            Request.Page page = page(key, mode);
            return session.record(ClientSession.Invocation.of(page), () -> session.send(page), PageClient::shown);
        }
        Request request = kind.verb() == OperationKind.Verb.DELETE
                ? new Request.Delete(PageWorkload.key(key))
                : new Request.Write(PageWorkload.key(key), session.number() + "-" + ++written);
        return session.execute(request);
    }

    /** Of the prefix of a key or of all keys, from the begin or behind that key. */
    private Request.Page page(int key, String mode) {
        String prefix = session.random().nextBoolean() ? PageWorkload.prefix(key) + "." : "p";
        String after = session.random().nextBoolean() ? PageWorkload.key(key) : null;
        return new Request.Page(prefix, after, 1 + session.random().nextInt(limit), mode);
    }

    /** What a page showed, as a history names it. */
    static @Nullable Object shown(Reply reply) {
        Reply.Page page = reply.page();
        if (page == null) {
            return null;
        }
        List<Object> keys = new ArrayList<>();
        page.items().forEach(item -> keys.add(List.of(item.key(), item.value(), item.version())));
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("more", page.more());
        shown.put("keys", keys);
        return shown;
    }
}
