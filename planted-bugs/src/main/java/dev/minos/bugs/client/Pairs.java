package dev.minos.bugs.client;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.testbed.minos.MinosClient;
import java.io.IOException;
import java.util.List;

/**
 * Clients that keep each register in two keys, which are written by one batch and read by one page. Halves that differ
 * are read as a value that was never written.
 */
public final class Pairs extends Manner {
    @Override
    SystemClient client(MinosClient usual, long seed) {
        return new Asking(usual) {
            @Override
            Reply write(Request.Write write) throws IOException {
                String value = '"' + write.value() + '"';
                String body = "{\"" + write.key() + ".a\":" + value + ",\"" + write.key() + ".b\":" + value + "}";
                return MinosClient.reply(write, change("POST", "/key", body, "Content-Type", "application/json"));
            }

            @Override
            Reply read(Request.Read read) throws IOException {
                Reply reply = page(read.key() + ".", null, 2, read.mode());
                Reply.Page page = reply.page();
                if (page == null) {
                    return reply;
                }
                List<String> halves =
                        page.items().stream().map(Reply.Item::value).toList();
                if (halves.isEmpty()) {
                    return Reply.ok(null, -1, reply.node());
                }
                boolean whole = halves.size() == 2 && halves.get(0).equals(halves.get(1));
                return Reply.ok(whole ? halves.get(0) : String.join("/", halves), -1, reply.node());
            }

            @Override
            Reply delete(Request.Delete delete) {
                return Reply.fail("no batch deletes", null);
            }

            @Override
            Reply cas(Request.Cas cas) {
                return Reply.fail("no batch compares", null);
            }
        };
    }
}
