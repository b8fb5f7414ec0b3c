package dev.minos.bugs.client;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.testbed.minos.MinosClient;
import java.io.IOException;

/** Clients that read a key by scanning all keys, page by page, until they find it. */
public final class Paging extends Manner {
    private static final int KEYS = 7;

    @Override
    SystemClient client(MinosClient usual, long seed) {
        return new Asking(usual) {
            @Override
            Reply read(Request.Read read) throws IOException {
                String after = null;
                while (true) {
                    Reply reply = page("k", after, KEYS, read.mode());
                    Reply.Page page = reply.page();
                    if (page == null) {
                        return reply;
                    }
                    String last = "";
                    for (Reply.Item item : page.items()) {
                        last = item.key();
                        if (last.equals(read.key())) {
                            return Reply.ok(item.value(), item.version(), reply.node());
                        }
                    }
                    // Every key is on one page only, and so was, or was not, at one moment.
                    if (!page.more() || last.compareTo(read.key()) > 0) {
                        return Reply.ok(null, -1, reply.node());
                    }
                    after = last;
                }
            }
        };
    }
}
