package dev.minos.testbed.minos;

import dev.minos.drivers.driver.HttpExchange;
import java.net.InetSocketAddress;
import java.time.Duration;

/** How the testbed connects to Minos' own nodes. Safe for use by many threads. */
interface NodeAccess {
    /** Without TLS and without a token. */
    NodeAccess OPEN = HttpExchange::new;

    HttpExchange exchange(InetSocketAddress address, Duration timeout);
}
