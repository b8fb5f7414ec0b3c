package dev.minos.bugs.client;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.testbed.minos.MinosClient;
import java.io.IOException;
import java.util.Objects;

/** Clients that compare and set by reading the key with its version and writing with {@code If-Match}. */
public final class ByVersion extends Manner {
    @Override
    SystemClient client(MinosClient usual, long seed) {
        return new Asking(usual) {
            @Override
            Reply cas(Request.Cas cas) throws IOException {
                Reply found = readFirst(cas);
                if (found.error() != null) {
                    return found;
                }
                if (found.value() == null || !Objects.equals(found.value(), cas.expected())) {
                    return Reply.mismatch(new Reply.Actual(found.value()), found.version(), found.node());
                }
                return MinosClient.reply(
                        cas,
                        change("PUT", "/key/" + cas.key(), cas.value(), "If-Match", '"' + "" + found.version() + '"'));
            }

            /** Nothing has been changed yet, whatever goes wrong. */
            private Reply readFirst(Request.Cas cas) {
                try {
                    return read(new Request.Read(cas.key(), "consistent"));
                } catch (IOException e) {
                    return Reply.fail(e.getClass().getSimpleName(), null);
                }
            }
        };
    }
}
