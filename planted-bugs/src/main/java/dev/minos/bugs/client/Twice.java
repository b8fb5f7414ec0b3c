package dev.minos.bugs.client;

import dev.minos.drivers.driver.HttpExchange.Answer;
import dev.minos.system.SystemClient;
import dev.minos.testbed.minos.MinosClient;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients of a network that delivers twice: every write carries an {@code Idempotency-Key}, and is sent once more some
 * requests later, when its response is no longer awaited. It must take effect once.
 */
public final class Twice extends Manner {
    private final AtomicInteger clients = new AtomicInteger();

    @Override
    SystemClient client(MinosClient usual, long seed) {
        int number = clients.incrementAndGet();
        return new Sending(
                usual, "c" + Long.toUnsignedString(seed) + "-" + number, new SplittableRandom(seed + number));
    }

    private static final class Sending extends Asking {
        /** A node remembers the last 64 writes of a session; with so many sessions it remembers 2048 of this client. */
        private static final int SESSIONS = 32;

        private static final int SOON = 20;
        private static final int LATE = 1000;
        /** A condition did not hold: that is decided once, too. */
        private static final int REFUSED = 412;

        /** A write to be sent again, and after how many writes. */
        private record Late(int due, String method, String path, String body, List<String> headers) {}

        private final String name;
        private final SplittableRandom random;
        private final Queue<Late> late = new ArrayDeque<>();
        private int writes;

        Sending(MinosClient usual, String name, SplittableRandom random) {
            super(usual);
            this.name = name;
            this.random = random;
        }

        @Override
        Answer change(String method, String path, String body, String... headers) throws IOException {
            repeat();
            writes++;
            List<String> all = new ArrayList<>(List.of(headers));
            all.add("Idempotency-Key");
            all.add(name + "-" + writes % SESSIONS + ":" + (writes / SESSIONS + 1));
            int after = 1 + random.nextInt(random.nextInt(3) == 0 ? LATE : SOON);
            Late again = new Late(writes + after, method, path, body, all);
            Answer answer;
            try {
                answer = ask(method, path, body, all.toArray(String[]::new));
            } catch (IOException e) {
                late.add(again);
                throw e;
            }
            // What has certainly failed must not happen later; nobody would send it again, either.
            if (answer.status() / 100 == 2 || answer.status() == REFUSED) {
                late.add(again);
            }
            return answer;
        }

        private void repeat() {
            for (Iterator<Late> each = late.iterator(); each.hasNext(); ) {
                Late one = each.next();
                if (one.due() <= writes) {
                    each.remove();
                    try {
                        ask(one.method(), one.path(), one.body(), one.headers().toArray(String[]::new));
                    } catch (IOException nobodyWaits) {
                        // It was a repetition: what it was to do has been done, or is unknown already.
                    }
                }
            }
        }
    }
}
