package dev.minos.kv.support;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A warning that is logged at most every ten seconds, however often its cause recurs. Any thread. */
public final class RareWarning {
    private static final long PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final Logger log;
    private final String message;
    private final AtomicLong nextNanos = new AtomicLong(System.nanoTime());

    public RareWarning(Class<?> source, String message) {
        this.log = LoggerFactory.getLogger(source);
        this.message = message;
    }

    public void log(String reason) {
        long next = nextNanos.get();
        long now = System.nanoTime();
        if (now - next >= 0 && nextNanos.compareAndSet(next, now + PAUSE_NANOS)) {
            log.atWarn().addKeyValue("reason", reason).log(message);
        }
    }
}
