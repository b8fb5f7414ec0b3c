package dev.minos.scenario.internal.reuse;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;

/**
 * Gives a scenario keys that no earlier scenario used, so its history starts from an empty store. Deleting the old keys
 * would not do: an indeterminate write of an earlier scenario may take effect at any later time.
 */
record PrefixedClient(SystemClient client, String prefix) implements SystemClient {
    @Override
    public Reply execute(Request request) {
        return client.execute(prefixed(request));
    }

    private Request prefixed(Request request) {
        if (request instanceof Request.Read read) {
            return new Request.Read(prefix + read.key(), read.mode());
        }
        if (request instanceof Request.Write write) {
            return new Request.Write(prefix + write.key(), write.value());
        }
        if (request instanceof Request.Cas cas) {
            return new Request.Cas(prefix + cas.key(), cas.expected(), cas.value());
        }
        if (request instanceof Request.Delete delete) {
            return new Request.Delete(prefix + delete.key());
        }
        throw new IllegalArgumentException("a shared cluster takes register operations only, not " + request);
    }

    @Override
    public void close() {
        client.close();
    }
}
