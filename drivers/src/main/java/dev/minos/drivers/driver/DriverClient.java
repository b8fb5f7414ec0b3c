package dev.minos.drivers.driver;

import dev.minos.drivers.preflight.Exchange;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Sends;
import java.io.IOException;
import java.util.function.Supplier;

/** A client that can also show the preflight what it sent and received. */
public interface DriverClient extends SystemClient {
    /** The outcome of a request. The exchange is formatted only if the preflight asks for it. */
    record Completion(Reply reply, Supplier<Exchange> exchange) {
        public static Completion of(Exchange exchange) {
            return new Completion(exchange.reply(), () -> exchange);
        }

        /** Returns a definite failure for a request that never left the client. */
        public static Completion notSent(Request request, String node, String location, IOException why) {
            return failed(request, node, location, Sends.notSent(String.valueOf(why.getMessage())));
        }

        /** Returns a definite failure with exactly this error, for a request that was not sent. */
        public static Completion failed(Request request, String node, String location, String error) {
            Exchange.Response none = Exchange.Response.none(error);
            return of(new Exchange(request, node, location, "nothing", none, null, Reply.fail(error, null)));
        }

        /** Returns the outcome of a request that the file does not describe, and that was therefore not sent. */
        public static Completion unsupported(Request request, String node) {
            return of(Exchange.unsupported(request, node));
        }
    }

    Completion attempt(Request request);

    default Exchange exchange(Request request) {
        return attempt(request).exchange().get();
    }

    @Override
    default Reply execute(Request request) {
        return attempt(request).reply();
    }
}
