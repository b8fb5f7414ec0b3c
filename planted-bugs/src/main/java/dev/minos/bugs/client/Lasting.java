package dev.minos.bugs.client;

import dev.minos.drivers.driver.HttpExchange.Answer;
import dev.minos.system.SystemClient;
import dev.minos.testbed.minos.MinosClient;
import java.io.IOException;

/** Clients whose keys expire, though long after the run. */
public final class Lasting extends Manner {
    @Override
    SystemClient client(MinosClient usual, long seed) {
        return new Asking(usual) {
            @Override
            Answer change(String method, String path, String body, String... headers) throws IOException {
                String lasting = method.equals("PUT") ? path + (path.contains("?") ? "&" : "?") + "ttl=1h" : path;
                return super.change(method, lasting, body, headers);
            }
        };
    }
}
